package io.baton.jepsen.inprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@code docs/reference/groups.yaml} can be applied unchanged, and that the defaults it
 * documents are the real ones.
 */
final class ApplyGroupsPageTest {
  private static final Path PAGE = Path.of("../../docs/reference/groups.yaml");
  private static final String DOCUMENTED_DEFAULTS =
      "(?m)^ *(max-moves|interval|timeout|rise|fall):.*$";

  @Test
  void aCoordinatorAcceptsTheFileAndUsesTheDocumentedDefaults(@TempDir Path directory)
      throws IOException {
    String[] groups = Files.readString(PAGE).split("(?m)^---$");
    assertThat(groups).hasSize(4);
    Path withoutDefaults = directory.resolve("groups.yaml");
    Files.writeString(
        withoutDefaults,
        "group: orders\n---"
            + groups[1].replaceAll(DOCUMENTED_DEFAULTS, "")
            + "---"
            + groups[2].replaceAll(DOCUMENTED_DEFAULTS, "")
            + "---\ngroup: db\nreplication: synchronous\n");

    try (FrozenClockCoordinator coordinator = new FrozenClockCoordinator()) {
      assertSucceeds(CommandLine.run(coordinator, "apply", "-f", PAGE.toString()));
      assertSucceeds(
          CommandLine.run(coordinator, "group", "diff", "-f", withoutDefaults.toString()));
    }
  }

  private static void assertSucceeds(CommandLine command) {
    assertThat(command.status()).as(command.output()).isZero();
  }
}
