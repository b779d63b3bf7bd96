package io.baton.run.guard;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Grant;
import io.baton.run.os.InheritedEnvironment;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag(Tier.SLOW)
final class GuardDeadlineTest {
  private final AtomicReference<Duration> left = new AtomicReference<>(Duration.ofHours(1));
  private final Grant grant = new TestGrant(left::get);
  private ScriptDirectory scripts;
  private GuardClient guard;
  private GuardDeadline deadline;
  private CompletableFuture<ProgramExit> exit;

  @BeforeEach
  void startCommand(@TempDir Path directory) throws Exception {
    scripts = new ScriptDirectory(directory);
    guard =
        new GuardClient(InheritedEnvironment.fromLauncher(), Containment.SUBREAPER, "", line -> {});
    deadline = new GuardDeadline(guard);
    exit = guard.startCommand(scripts.program(IDLE), Duration.ZERO);
  }

  @AfterEach
  void closeGuard() {
    guard.close();
  }

  @Test
  void theCleanupProgramRunsAtARefreshedDeadline() throws Exception {
    assertThat(deadline.begin(grant, scripts.program(":>cleaned"))).isTrue();
    left.set(Duration.ofMillis(50));
    deadline.refresh();

    assertThat(exit.get().reason()).isEqualTo(ProgramExit.Reason.LEASE_EXPIRED);
    scripts.awaitFile("cleaned");
  }

  @Test
  void aGrantThatIsAlreadyLostDoesNotCostTheRunningCommand() throws Exception {
    left.set(Duration.ZERO);

    assertThat(deadline.begin(grant, null)).isFalse();
    assertThat(deadline.enforce()).isFalse();
    assertThat(guard.runCheck(scripts.program("true")).isSuccess()).isTrue();
    assertThat(exit).isNotDone();
  }
}
