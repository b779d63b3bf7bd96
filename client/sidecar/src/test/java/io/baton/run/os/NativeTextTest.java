package io.baton.run.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class NativeTextTest {
  @Test
  void validUtf8IsDecodedAsText() {
    // The second half of the emoji's surrogate pair lies in the range of the escapes.
    String text = "/srv/Größe \uD83D\uDC80";

    assertThat(NativeText.decode(text.getBytes(UTF_8))).isEqualTo(text);
    assertThat(NativeText.encode(text)).isEqualTo(text.getBytes(UTF_8));
  }

  @Test
  void anyBytesSurviveARoundTrip() {
    Random random = new Random(46);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = new byte[random.nextInt(12)];
      random.nextBytes(bytes);

      assertThat(NativeText.encode(NativeText.decode(bytes))).isEqualTo(bytes);
    }
  }

  @Test
  void emptyStringsAreKeptInAList() {
    assertThat(NativeText.decodeAll("a\0\0b\0".getBytes(UTF_8))).containsExactly("a", "", "b");
  }
}
