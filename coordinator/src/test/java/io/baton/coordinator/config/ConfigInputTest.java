package io.baton.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.files.InvalidSettingsException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests configuration values that come from templates, environment files and Docker Compose. */
class ConfigInputTest {
  private static final String FILE =
      """
      cluster: prod
      node: {id: n1, data-dir: /data}
      coordinators: [{id: n1, api: "localhost:1", http: "localhost:2", raft: "localhost:3"}]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /data       | "${DATA-/data}"          | ${NAME:-default}
          /data       | "-"                      | standard input
          localhost:1 | stack_baton_1:1          | underscore
          localhost:1 | ann:s3cret@localhost:1   | ***@localhost:1
          """)
  void aValueIsRejectedWithItsPositionAndTheCause(String valid, String invalid, String cause) {
    assertThatThrownBy(() -> load(FILE.replace(valid, invalid), Map.of()))
        .hasMessageStartingWith("baton.yaml:")
        .hasMessageContaining(cause);
  }

  @Test
  void theHookCommandKeepsShellSyntax() throws Exception {
    assertThat(
            load(FILE + "on-failover: {command: 'echo ${A-b} {{.State}}'}", Map.of()).effective())
        .anyMatch(line -> line.contains("=echo ${A-b} {{.State}} "));
  }

  @Test
  void aTrailingCarriageReturnIsNotPartOfAVariable() throws Exception {
    assertThat(load(FILE, Map.of("BATON_NODE_DATA_DIR", "/srv\r")).config().node().dataDir())
        .isEqualTo(Path.of("/srv"));
  }

  @Test
  void dataThatAnEarlierVersionStoredUnderANameWithACarriageReturnIsStillUsed() {
    Path root = Path.of("/");
    Path existing = Path.of("/srv\r");

    DataPath path =
        DataPath.of(
            "/srv", false, new DataPath.BaseDirectories(root, root, root, existing::equals));

    assertThat(path.path()).isEqualTo(existing);
    assertThat(path.warning()).contains("carriage return");
  }

  private static ConfigLoader.LoadedConfig load(String text, Map<String, String> environment)
      throws InvalidSettingsException {
    return ConfigLoader.load(TestSources.of(text, environment, Map.of(), "host"));
  }
}
