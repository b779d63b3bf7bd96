package io.baton.coordinator.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.Main;
import io.baton.coordinator.launch.ServerArguments;
import io.baton.files.InvalidSettingsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no character of a saved file leads a coordinator to another data directory. */
class SavedConfigTest {
  private static final String FILE =
      """
      cluster: prod
      node.id: n1
      node.data-dir: %s
      coordinators: [{id: n1, api: "localhost:1", http: "localhost:2", raft: "localhost:3"}]
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"/srv/a\u3000b\"    | 3:23: contains U+3000 (IDEOGRAPHIC SPACE)",
        "\"/srv/a #\u3000b\"  | 3:25: contains U+3000 (IDEOGRAPHIC SPACE)",
        "/srv/a\u200bb        | 3:22: contains U+200B (ZERO WIDTH SPACE)",
        "/srv/a\u00a0# data   | 3:22: contains U+00A0 (NO-BREAK SPACE)",
        "\u201c/srv/a\u201d   | 3:16: the value is in typographic quotes"
      })
  void aDataDirectoryThatRelease060RewroteIsRefusedWithThePosition(String value, String error)
      throws Exception {
    Path file = Files.writeString(directory.resolve("baton.yaml"), FILE.formatted(value));
    ServerArguments arguments = ServerArguments.parse(List.of("--config", file.toString()));

    assertThatThrownBy(() -> Main.load(arguments))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageStartingWith(file + ":" + error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"my\\u00a0data\"", "'\u201cdata\u201d'"})
  void aDataDirectoryThatKeepsSuchACharacterMustExist(String value) throws Exception {
    Path file = Files.writeString(directory.resolve("baton.yaml"), FILE.formatted(value));
    ServerArguments arguments = ServerArguments.parse(List.of("--config", file.toString()));

    assertThatThrownBy(() -> Main.load(arguments))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageContaining("no directory has that exact name");
  }
}
