package io.baton.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class SavedTextTest {
  private static final String TEXT = "zone: Z\u00fcrich # \u2192 \ud83d\ude00\n";

  @Test
  void decodesUtf8AndUtf16WithOrWithoutAByteOrderMark() {
    assertThat(SavedText.decode(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
    for (Charset charset :
        new Charset[] {
          StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE
        }) {
      assertThat(SavedText.decode(("\ufeff" + TEXT).getBytes(charset))).isEqualTo(TEXT);
    }
    assertThat(SavedText.decode(TEXT.getBytes(StandardCharsets.UTF_16LE))).isEqualTo(TEXT);
    assertThat(SavedText.decode(TEXT.getBytes(StandardCharsets.UTF_16BE))).isEqualTo(TEXT);
  }

  @Test
  void aCharacterInAnotherEncodingKeepsItsPositionAndIsDetected() {
    String read = SavedText.decode("a: \u00fcb".getBytes(Charset.forName("windows-1252")));

    assertThat(read).startsWith("a: ").endsWith("b").hasSize(5);
    assertThat(SavedText.hasInvalidBytes(read)).isTrue();
    assertThat(SavedText.hasInvalidBytes(TEXT)).isFalse();
  }

  @Test
  void normalizesWhitespaceCopiedFromWebPages() {
    assertThat(SavedText.clean("\ufeffttl:\u00a05s\u200b\r\n\u3000x\u001a\r\n"))
        .isEqualTo("ttl: 5s\r\n x");
  }

  @Property(tries = 300)
  void decodesArbitraryBytes(@ForAll @Size(max = 40) byte[] bytes) {
    assertThat(SavedText.decode(bytes)).hasSizeLessThanOrEqualTo(bytes.length);
  }
}
