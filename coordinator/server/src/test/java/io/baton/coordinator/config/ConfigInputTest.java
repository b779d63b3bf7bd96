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
          localhost:1 | stack_baton_1:1          | underscore
          localhost:1 | ann:s3cret@localhost:1   | ***@localhost:1
          """)
  void aValueIsRejectedWithItsPositionAndTheCause(String valid, String invalid, String cause) {
    assertThatThrownBy(() -> load(FILE.replace(valid, invalid), Map.of()))
        .hasMessageStartingWith("baton.yaml:")
        .hasMessageContaining(cause);
  }

  /** The second value spells out what release 0.6.0 made of the first. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup.interval            | 30M                  | 30m                          | minutes or months
          backup.interval            | 1.500h               | 90m                          | ambiguous
          lease.max-ttl              | 1m, 30s              | 90s                          | more than one duration
          lease.default-ttl          | 5s 10s               | 15s                          | more than one duration
          timing.election-timeout    | 300.000ms..1s        | 300ms..1s                    | ambiguous
          advanced.snapshot-interval | 10.000m              | 10m                          | ambiguous
          on-failover.timeout        | 30.000 ms            | 30ms                         | ambiguous
          advanced.segment-size      | 1.500MB              | 1536KB                       | ambiguous
          advanced.snapshot-log-size | 1.500MB              | 1536KB                       | ambiguous
          advanced.disk-floor        | 1.500MB              | 1536KB                       | ambiguous
          advanced.disk-watermark    | 512.000MB            | 512MB                        | ambiguous
          node.data-dir              | ${A-/data}           | ${D:-$}{A-/data}             | form of variable
          node.data-dir              | $HOME/data           | ${D:-$}HOME/data             | form of variable
          node.data-dir              | ${SET:-${B}}         | /srv}                        | nested
          node.data-dir              | ${CRLF}/data         | "/srv\\r/data"                | carriage return
          node.data-dir              | /<no value>          | /${D:-<}no value>            | template
          node.data-dir              | !path /data          | /data                        | YAML tag
          node.data-dir              | null                 | ./null                       | is not set
          node.data-dir              | ~                    | ./~                          | is not set
          node.data-dir              | "-"                  | ./-                          | standard input
          on-failover.command        | echo {{ .Values.a }} | echo ${D:-{}{ .Values.a }}   | template
          """)
  void anAmbiguousValueIsRejectedAndItsFormerMeaningCanBeSpelledOut(
      String key, String value, String meaning, String cause) throws Exception {
    String others = key.equals("node.data-dir") ? FILE.replace(", data-dir: /data", "") : FILE;
    String file = others + "backup.dir: /backups\n" + key + ": ";
    Map<String, String> environment = Map.of("SET", "/srv", "CRLF", "/srv\r");

    assertThatThrownBy(() -> load(file + value, environment))
        .hasMessageStartingWith("baton.yaml:")
        .hasMessageContaining(cause);
    assertThat(load(file + meaning, environment).warnings()).isEmpty();
  }

  @Test
  void anAmbiguousVariableOrFlagIsRejectedByItsName() {
    ConfigSources sources =
        TestSources.of(
            FILE,
            Map.of("BATON_BACKUP_INTERVAL", "30M"),
            Map.of("lease.max-ttl", "30s 30s"),
            "host");

    assertThatThrownBy(() -> ConfigLoader.load(sources))
        .hasMessageContainingAll("flag --lease.max-ttl", "environment BATON_BACKUP_INTERVAL");
  }

  @Test
  void aNullMeansOmittedIfTheKeyHasAnotherValue() throws Exception {
    String file = FILE.replace("n1, data-dir: /data", "null, data-dir: ~").replace("n1", "host");

    ConfigLoader.LoadedConfig loaded =
        load(file + "backup.dir: null", Map.of("BATON_NODE_DATA_DIR", "/data"));

    assertThat(loaded.config()).isEqualTo(load(FILE.replace("n1", "host"), Map.of()).config());
    assertThat(loaded.warnings()).isEmpty();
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
