package io.baton.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.nodes.Node;

class YamlTextTest {
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void aByteOrderMarkSelectsTheEncoding(Charset charset) throws Exception {
    String text = "a: Z\u00fcrich # \u2192\u00a0\ud83d\ude00\r\n";

    assertThat(YamlText.decode("f", ("\ufeff" + text).getBytes(charset))).isEqualTo(text);
  }

  @Test
  void anotherEncodingIsRefusedWithThePositionAndTheFix() {
    assertThatThrownBy(() -> read("a: b\r\n# f\u00fcr".getBytes(ISO_8859_1)))
        .hasMessage("f:2:4: contains a character that is not valid UTF-8: save the file as UTF-8");
    assertThatThrownBy(() -> read("a: b".getBytes(UTF_16LE)))
        .hasMessage("f:1:2: contains a control character (U+0000): save the file as UTF-8");
  }

  @Test
  void aHiddenCharacterIsRefusedWithItsNameAndTheFix() {
    assertThatThrownBy(() -> read("b: c\ra:\u00a0b"))
        .hasMessage(
            "f:2:3: contains U+00A0 (NO-BREAK SPACE): replace it with a plain space, or write"
                + " \\u00a0 in double quotes to keep it");
    assertThatThrownBy(() -> read("a: \u200bb"))
        .hasMessageStartingWith("f:1:4: contains U+200B (ZERO WIDTH SPACE): delete it");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a: \"x #\u3000\"",
        "a: 'x #\u3000'",
        "a: xxx#\u3000",
        "a: |\n  #abcd\u3000",
        "{\"#\": \"\u3000\"}"
      })
  void aHiddenCharacterAfterAHashThatBeginsNoCommentIsRefused(String text) {
    assertThatThrownBy(() -> read("# \ud83d\ude00\ud83d\ude00\ud83d\ude00\n" + text))
        .hasMessageContaining(":8: contains U+3000 (IDEOGRAPHIC SPACE)");
  }

  @Test
  void commentsAndEscapeSequencesMayHaveHiddenCharacters() throws Exception {
    assertThat(read("#\u00a0\na: \"x\\u3000y\" # \u3000\u200b\n")).isEqualTo("x\u3000y");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\u201cx\u201d",
        "Z\u00fcrich \u2013 \u6771\u4eac",
        "\ud83d\udc69\u200d\ud83d\udcbb",
        "\uf7fc\ufffd"
      })
  void otherTextStaysAsItIs(String value) throws Exception {
    assertThat(read("a: '" + value + "'")).isEqualTo(value);
  }

  private static String read(String text) throws InvalidSettingsException {
    return read(text.getBytes(UTF_8));
  }

  /** Returns the value of the key {@code a}. */
  private static String read(byte[] bytes) throws InvalidSettingsException {
    Mistakes mistakes = new Mistakes();
    YamlFile file = new YamlFile("f", mistakes, new Expansion(Map.of()));
    Optional<Node> root = file.parse(YamlText.decode("f", bytes));
    mistakes.throwIfAny();
    Node value = Objects.requireNonNull(file.entries("", root.orElseThrow()).get("a")).node();
    return file.scalar("a", value).orElseThrow().value();
  }
}
