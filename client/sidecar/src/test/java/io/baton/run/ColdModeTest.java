package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ForcedStopException;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag(Tier.SLOW)
final class ColdModeTest extends RealGuardTest {
  private static final String IGNORES_TERM = "trap '' TERM; :>started; " + IDLE;

  private void promote(String script, @Nullable Duration stopGrace, int restarts) throws Exception {
    command = new SupervisorFixture(guard, scripts.line(script), null, stopGrace, restarts);
    command.promote();
    scripts.awaitFile("started");
  }

  @Test
  void aDemotionWaitsUntilTheCommandHasStopped() throws Exception {
    promote("trap 'sleep 0.2; echo $BATON_EPOCH >saved; exit' TERM; :>started; " + IDLE, null, 0);

    command.demote();

    assertThat(scripts.lines("saved")).containsExactly("7");
    assertThat(command.exit.isDone()).isFalse();
  }

  @Test
  void aCommandThatExceedsTheStopGraceIsKilledAndTheStopIsForced() throws Exception {
    promote(IGNORES_TERM, Duration.ofMillis(100), 0);

    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aCommandThatFailsWhileItStopsHasNotStoppedCleanly() throws Exception {
    promote("trap 'exit 1' TERM; :>started; " + IDLE, null, 0);

    assertThatThrownBy(command::demote)
        .isInstanceOf(ForcedStopException.class)
        .hasMessage("during its stop, the command exited with status 1");
  }

  @Test
  void theStatusThatAJvmReturnsAfterTheStopSignalIsClean() throws Exception {
    promote("trap 'exit 143' TERM; :>started; " + IDLE, null, 0);

    command.demote();

    assertThat(scripts.processes()).isZero();
  }

  @Test
  void anInterruptKillsTheCommand() throws Exception {
    promote(IGNORES_TERM, null, 0);

    Thread.currentThread().interrupt();

    assertThatThrownBy(command::demote)
        .isInstanceOf(ForcedStopException.class)
        .hasMessage("the command was killed because its time for a graceful stop was up");
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aLeaseThatExpiresDuringTheStopKillsTheCommand() throws Exception {
    promote(IGNORES_TERM, null, 0);
    command.leaseRemaining = Duration.ofMillis(200);
    command.workload.refreshDeadline();

    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aCrashIsRestartedAndThenReportedAsAFailure() throws Exception {
    promote("echo start >>started; exit 3", null, 1);

    until(() -> !command.failures.isEmpty());

    assertThat(command.failures)
        .singleElement()
        .asString()
        .startsWith("the command exited with status 3");
    assertThat(scripts.lines("started")).hasSize(2);
    command.demote();
    command.awaitReady();
  }

  @Test
  void aCommandThatASignalHasStoppedDoesNotDelayItsSuccessor() throws Exception {
    promote(
        "trap ':>saved; exit' TERM; echo $$ >new; mv new started; " + IDLE,
        Duration.ofSeconds(20),
        0);
    int pid = Integer.parseInt(scripts.lines("started").getFirst());
    Signal.STOP.sendTo(pid);
    until(() -> ProcessInfo.of(pid).orElseThrow().stopped());

    command.demote();

    assertThat(scripts.file("saved")).exists();
  }

  @Test
  void aDaemonKeepsWorkingUntilTheDemotionStopsIt() throws Exception {
    String daemon = scripts.daemon("trap \":>reloaded\" WINCH; trap \":>saved; exit\" TERM;");
    promote(daemon + ":>started", null, 0);

    until(() -> {
      command.workload.forward(Signal.WINCH);
      return command.exit.isDone() || Files.exists(scripts.file("reloaded"));
    });
    assertThat(command.exit.isDone()).isFalse();
    command.demote();

    assertThat(scripts.file("saved")).exists();
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aKeyAgentThatIsLeftBehindIsNotTakenForTheService() throws Exception {
    promoteUntilExit(
        "cp /bin/sh ssh-agent; setsid ./ssh-agent -c ':>started; "
            + IDLE
            + "' \"$PWD\" & until [ -e started ]; do sleep 0.01; done");

    until(() -> command.exit.isDone());

    assertThat(scripts.processes()).isZero();
  }

  @Test
  void anExitWithStatusZeroEndsTheSupervisor() throws Exception {
    promoteUntilExit(":>started");

    until(() -> command.exit.isDone());

    assertThat(command.metrics.starts).hasValue(1);
  }

  private void promoteUntilExit(String script) throws Exception {
    command = new SupervisorFixture(guard, scripts.line(script), null, null, 1);
    command.promote();
  }
}
