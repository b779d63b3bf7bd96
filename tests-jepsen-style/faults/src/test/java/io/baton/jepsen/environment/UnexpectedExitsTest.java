package io.baton.jepsen.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnexpectedExitsTest {
  private final UnexpectedExits exits = new UnexpectedExits();

  @TempDir Path directory;
  private Path log;

  @BeforeEach
  void writeLog() throws IOException {
    log = directory.resolve("n1.log");
    Files.writeString(log, "began\nFATAL a Throwable in apply\n");
  }

  @Test
  void reportsAnUnexpectedCoordinatorExitOnce() {
    exits.onCoordinatorExit("n1", 1, log);

    assertThat(exits.drain())
        .containsExactly(
            "n1 exited unexpectedly with code 1; the last line of n1.log is: FATAL a Throwable in"
                + " apply");
    assertThat(exits.drain()).isEmpty();
  }

  @Test
  void aDiskFaultExplainsAnExitUntilItIsRepaired() {
    exits.allowExit("n1");
    exits.onCoordinatorExit("n2", 1, log);
    exits.onCoordinatorExit("n1", 1, log);
    assertThat(exits.drain()).hasSize(1).allMatch(message -> message.startsWith("n2 "));
    assertThat(exits.expectedCount()).isEqualTo(1);

    exits.clearAllowedExits();
    exits.onCoordinatorExit("n1", 1, log);
    assertThat(exits.drain()).hasSize(1);
  }

  @Test
  void aRemovedCoordinatorMustLogItsRemovalAndExitWithOne() throws IOException {
    exits.onRemovalRequested("n1");
    exits.onCoordinatorExit("n1", 1, log);
    assertThat(exits.drain()).hasSize(1);

    Files.writeString(log, "baton: fatal: coordinator n1 was removed from the cluster\n");
    exits.onCoordinatorExit("n1", 134, log);
    assertThat(exits.drain()).hasSize(1);

    exits.onCoordinatorExit("n1", 1, log);
    assertThat(exits.drain()).isEmpty();
  }

  @Test
  void aCoordinatorMustNotClaimARemovalThatNobodyRequested() throws IOException {
    Files.writeString(log, "baton: fatal: coordinator n1 was removed from the cluster\n");

    exits.onCoordinatorExit("n1", 1, log);

    assertThat(exits.drain()).hasSize(1);
  }

  @Test
  void anAgentMayExitNormallyOrHaltItself() {
    exits.onMemberExit("m1", 0, log);
    exits.onMemberExit("m1", 75, log);
    assertThat(exits.drain()).isEmpty();

    exits.onMemberExit("m1", 1, directory.resolve("none"));
    assertThat(exits.drain()).hasSize(1);
  }
}
