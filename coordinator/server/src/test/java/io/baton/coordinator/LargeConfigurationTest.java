package io.baton.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.launch.ServerArguments;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests configurations within the limit of 1 MB that have many lines, or a very long one. */
@Tag(Tier.SLOW)
final class LargeConfigurationTest {
  private static final String FILE =
      """
      cluster: prod
      node: {id: n1, data-dir: /data}
      coordinators:
      - {id: n1, api: "localhost:1", http: "localhost:2", raft: "localhost:3"}
      """;

  @ParameterizedTest
  @CsvSource({"'#', 1023, 1000", "'#', 200000, 1", "-, 1, 11000"})
  void aConfigurationWithinTheSizeLimitIsRead(
      String filler, int columns, int lines, @TempDir Path directory) throws Exception {
    Path file = directory.resolve("baton.yaml");
    Files.writeString(file, FILE + (filler.repeat(columns) + "\n").repeat(lines));

    assertThat(Main.load(ServerArguments.parse(List.of("--config=" + file))).config().cluster())
        .isEqualTo("prod");
  }
}
