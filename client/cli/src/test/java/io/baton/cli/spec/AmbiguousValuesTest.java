package io.baton.cli.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.files.InvalidSettingsException;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value in a group file is read as its author meant it, or is rejected with its position. */
class AmbiguousValuesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ttl: 30.000 ms                               | write 30000ms or 30ms
          history: 8.760h                              | write 8760h or 8.76h
          checks: {d: {disk: /, min-free: 1.024 MB}}   | write 1024mb or 1.0240mb
          history: 90M                                 | minutes or months
          ttl: 5s 10s                                  | more than one duration
          ttl: 500ms, 2s                               | more than one duration
          zones: ["${A-b}"]                            | ${NAME:-default}
          zones: ["${A:?b}"]                           | ${NAME:-default}
          zones: ["${ZONE:-${B}}"]                     | cannot be nested
          zones: ["${A:-${B}}"]                        | cannot be nested
          zones: [$ZONE]                               | ${NAME:-default}
          zones: [$(ZONE)]                             | ${NAME:-default}
          zones: ["{{ .Values.zone }}"]                | template
          ttl: {{ .Values.ttl }}                       | template
          zones: [<no value>]                          | template
          checks: {c: {command: [a, --b=<no value>]}}  | template
          checks: {c: {command: ["{{ .Values.a }}"]}}  | template
          zones: [!env ZONE]                           | YAML tag
          checks: {c: {command: [test, ! -f, a]}}      | YAML tag
          zones: [${ZONE}]                             | in quotes
          members: {a: {priority: ${P}}}               | in quotes
          zones: ["${CRLF}-1"]                         | carriage return
          ttl: https://ann:s3cret@host/                | https://***@host/
          """)
  void isRejectedWithItsPositionAndTheCause(String line, String cause) {
    assertThatThrownBy(() -> spec(line))
        .hasMessageStartingWith("g.yaml:2:")
        .hasMessageContaining(cause);
  }

  @ParameterizedTest
  @CsvSource({"1.234s, 1234", "30.000s, 30000", "0.250m, 15000", "1.125m, 67500", "5M, 300000"})
  void aDurationWithOnePlausibleMeaningIsAccepted(String text, long millis) throws Exception {
    assertThat(spec("demote-deadline: " + text).getDemoteMillis()).isEqualTo(millis);
  }

  @ParameterizedTest
  @ValueSource(strings = {"${A-b}", "${A:?b}", "$HOME", "{{.State}}", "[ $a != \"<no value>\" ]"})
  void aCommandKeepsTheSyntaxOfOtherPrograms(String argument) throws Exception {
    GroupSpec spec = spec("checks: {c: {command: [sh, '" + argument + "']}}");

    assertThat(spec.getChecks().getChecks(0).getCommand().getArgv(1)).isEqualTo(argument);
  }

  @Test
  void aVariableFromAFileWithWindowsLineEndingsIsReadWithoutThem() throws Exception {
    assertThat(spec("zones: ['${CRLF}']").getPreference().getZonesList()).containsExactly("west");
  }

  @ParameterizedTest
  @ValueSource(strings = {"${A-b}", "${A:-${B}}", "$ZONE", "{{{ .Values.a }}}", "<no value>"})
  void storedTextThatLooksLikeAPlaceholderCanBeExportedAndApplied(String zone) throws Exception {
    String line = "zones: [" + SpecText.quoted(zone) + "]";

    assertThat(spec(line).getPreference().getZonesList()).containsExactly(zone);
  }

  @Test
  void storedTextWithHiddenCharactersCanBeExportedAndApplied() throws Exception {
    String zone = "a\u3000b\u200b";

    assertThat(spec("zones: [" + SpecText.quoted(zone) + "]").getPreference().getZonesList())
        .containsExactly(zone);
  }

  @Test
  void anEnumValueOfANewerVersionIsNotExportedAsTheDefault() {
    GroupSpec newer =
        GroupSpec.newBuilder().setMode(Mode.MODE_ACTIVE_PASSIVE).setReplicationValue(9).build();

    assertThat(SpecText.of("g", newer)).contains("replication: unknown-to-this-version-9");
  }

  private static GroupSpec spec(String line) throws InvalidSettingsException {
    return SpecFile.read("g.yaml", "group: g\n" + line, Map.of("ZONE", "east", "CRLF", "west\r"))
        .get(0)
        .spec();
  }
}
