package io.baton.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.nodes.Node;

class YamlFileTest {
  private static final List<String> KNOWN = List.of("name", "ttl", "checks", "lock-delay");

  private final Mistakes mistakes = new Mistakes();
  private final YamlFile file =
      new YamlFile("f.yaml", mistakes, new Expansion(Map.of("TTL", "5s")));

  private Map<String, YamlFile.Entry> settings(String text) {
    Node root = file.parse(text).orElseThrow(() -> new AssertionError(reportedErrors()));
    return file.settings("the file", root, "", KNOWN);
  }

  private List<String> reportedErrors() {
    InvalidSettingsException exception =
        catchThrowableOfType(InvalidSettingsException.class, mistakes::throwIfAny);
    return exception == null ? List.of() : exception.mistakes();
  }

  @Test
  void omitsASettingThatExpandsToNothing() {
    assertThat(settings("name: ${NAME:-}\nttl: ${TTL:-}\nlock-delay: ''\n"))
        .containsOnlyKeys("ttl", "lock-delay");
    assertThat(settings("name: ${NAME}\n"))
        .as("the error is reported later")
        .containsOnlyKeys("name");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void rejectsAMappingThatMergesItself() {
    assertThat(file.parse("named: &a [&a again, *a]")).isPresent();
    assertThat(file.parse("members: &a\n  <<: *a\n")).isEmpty();
    assertThat(reportedErrors())
        .containsExactly("f.yaml:2:7: alias *a refers to a node that contains it");
  }

  @Test
  void rejectsAnInvalidEscapeSequence() {
    assertThat(file.parse("name: \"a\\U")).isEmpty();
    assertThat(reportedErrors()).singleElement().asString().contains("an invalid escape sequence");
  }

  @Test
  void supportsMergeKeysAndManyAliases() {
    String aliases =
        IntStream.range(0, 200).mapToObj(i -> "  c" + i + ": *c\n").collect(Collectors.joining());

    Node root =
        file.parse("base: &b {ttl: 5s}\nc: &c {tcp: 1}\nmany:\n" + aliases + "g:\n  <<: *b\n")
            .orElseThrow(() -> new AssertionError(reportedErrors()));

    Node group = Objects.requireNonNull(file.entries("the file", root).get("g")).node();
    assertThat(file.settings("g", group, "", KNOWN)).containsOnlyKeys("ttl");
  }

  @Test
  void reportsThePositionOfASyntaxError() {
    assertThat(file.parse("name: a\nttl:5s\nlock-delay: 1s\n")).isEmpty();
    assertThat(reportedErrors()).singleElement().asString().startsWith("f.yaml:2:1: ");
  }

  @Test
  void reportsThePositionOfAControlCharacter() {
    assertThat(file.parse("name: a # \u00c3\u0084\n")).isEmpty();
    assertThat(reportedErrors())
        .containsExactly("f.yaml:1:12: contains a control character (U+0084)");
  }

  @Test
  void countsAnAliasAsTheValuesThatItRefersTo() {
    String text = "- &a [" + "x,".repeat(5_000) + "]\n" + "- *a\n".repeat(2_000);

    assertThat(file.parse(text).isPresent()).isFalse();
    assertThat(reportedErrors())
        .singleElement()
        .asString()
        .startsWith("f.yaml:1000:3: ")
        .contains("more than 5,000,000 keys and values");
  }

  @Test
  void countsAnAliasAsTheTextThatItRefersTo() {
    assertThat(file.parse("- &a " + "x".repeat(50_000) + "\n- *a".repeat(2_000)).isPresent())
        .isFalse();
    assertThat(reportedErrors()).singleElement().asString().contains("characters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"xx", "x "})
  void rejectsAnOverlongValue(String part) {
    assertThat(file.parse("ttl: 1s\nname: " + part.repeat(65_536)).isPresent()).isTrue();
    assertThat(file.parse("ttl: 1s\nname: " + part.repeat(90_000)).isPresent()).isFalse();
    assertThat(reportedErrors())
        .singleElement()
        .asString()
        .startsWith("f.yaml:2:")
        .contains("longer than 131,072 characters");
  }

  @Test
  void rejectsDeepNestingBeforeTheStackOverflows() {
    assertThat(file.parse("[\n".repeat(100) + "]".repeat(100)).isPresent()).isTrue();
    assertThat(file.parse("[\n".repeat(50_000) + "]".repeat(50_000)).isPresent()).isFalse();
    assertThat(reportedErrors())
        .containsExactly("f.yaml:101:1: is nested more than 100 levels deep");
  }

  @Test
  void limitsTheNumberAndLengthOfErrors() {
    for (int i = 0; i < 150; i++) {
      mistakes.add("f.yaml", "'" + "x".repeat(5_000) + "' is wrong");
    }

    assertThat(reportedErrors().size()).isEqualTo(101);
    assertThat(reportedErrors()).endsWith("and 50 more errors");
    assertThat(reportedErrors().get(0)).hasSizeLessThan(1_100).endsWith("' is wrong");
  }
}
