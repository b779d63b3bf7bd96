package io.baton.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.files.InvalidSettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the settings shown in docs/reference/logging.md are valid, and that invalid values
 * for them are reported.
 */
final class LogsPageTest {
  private static final Pattern YAML = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);
  private static final String MINIMAL =
      """
      cluster: prod
      node: {id: n1, data-dir: /data}
      coordinators: [{id: n1, api: "127.0.0.1:1", http: "127.0.0.1:2", raft: "127.0.0.1:3"}]
      """;

  @Test
  void loadsTheDocumentedSettingsAndRedactsSecrets() throws IOException, InvalidSettingsException {
    String shown =
        YAML.matcher(Files.readString(Path.of("../../docs/reference/logging.md")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());

    ConfigLoader.LoadedConfig loaded = load(shown);

    assertThat(loaded.config().log().json()).isTrue();
    assertThat(loaded.config().log().levels().text()).isEqualTo("baton=info,raft=info");
    assertThat(loaded.config().hooks().command()).get().asString().contains("$BATON_GROUP");
    assertThat(loaded.config().hooks().authorization()).isEqualTo("Bearer secret");
    assertThat(loaded.effective()).noneMatch(line -> line.matches(".*(secret|example).*"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log: {level: loud}                            | log.level: 'loud' is not one of
          log: {format: xml}                            | log.format: 'xml' is not one of json, text
          on-failover: {url: host/secret}               | on-failover.url: must begin with http
          on-failover: {url: "http://h/a secret"}       | on-failover.url: is not a valid URL
          on-failover: {url: "http://me:secret@h/"}     | on-failover.url: must not contain a user name
          on-failover: {authorization: secret}          | requires on-failover.url
          on-failover: {command: "true", timeout: 2m}   | on-failover.timeout must be between
          """)
  void reportsAnErrorWithItsLocation(String line, String expected) {
    assertThatThrownBy(() -> load(line))
        .isInstanceOfSatisfying(
            InvalidSettingsException.class,
            error ->
                assertThat(error.mistakes())
                    .singleElement()
                    .asString()
                    .contains("baton.yaml:4:", expected)
                    .doesNotContain("secret"));
  }

  private static ConfigLoader.LoadedConfig load(String extraSettings)
      throws InvalidSettingsException {
    return ConfigLoader.load(
        TestSources.of(MINIMAL + extraSettings, Map.of("HOOK_TOKEN", "secret"), Map.of(), "host"));
  }
}
