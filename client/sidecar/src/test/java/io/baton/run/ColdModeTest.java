package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ForcedStopException;
import io.baton.health.MemberWarning;
import io.baton.run.os.Signal;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    assertThat(command.finished).isFalse();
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
        .hasMessage("the command was killed because its graceful stop was interrupted");
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aLeaseThatExpiresDuringTheStopKillsTheCommand() throws Exception {
    promote(IGNORES_TERM, null, 0);
    command.leaseRemaining = Duration.ofMillis(200);
    command.listener.refreshDeadline();

    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aCrashIsRestartedAndThenReportedAsAFailure() throws Exception {
    promote("echo start >>started; exit 3", null, 1);

    until(() -> !command.failures.isEmpty());

    assertThat(command.failures).containsExactly("the command exited with status 3");
    assertThat(scripts.lines("started")).hasSize(2);
    command.demote();
    command.awaitReady();
  }

  @Test
  void aCommandThatFailsAtEveryStartIsReportedUntilTheMemberIsActiveAgain() throws Exception {
    promote("[ -e started ] || { :>started; exit 3; }; " + IDLE, null, 0);
    until(() -> !command.failures.isEmpty());
    command.demote();
    command.awaitReady();

    until(() -> command.warnings.containsKey(MemberWarning.COMMAND_BROKEN));

    command.promote();
    assertThat(command.warnings).isEmpty();
  }

  @Test
  void aCommandThatFailsAfterTheSettleTimeIsNotTakenForBroken() throws Exception {
    command = new SupervisorFixture(guard, "exit 3", null, null, 0);
    command.settleTime = Duration.ZERO;
    command.promote();
    until(() -> !command.failures.isEmpty());
    command.demote();

    assertThat(command.warnings).isEmpty();
  }

  @Test
  void aCrashDuringATrialIsNotRestarted() throws Exception {
    command = new SupervisorFixture(guard, "exit 3", null, null, 1);
    command.onTrial = true;
    command.promote();

    until(() -> !command.failures.isEmpty());

    assertThat(command.metrics.starts).hasValue(1);
  }

  @Test
  void aFailedStartIsForgottenSomeTimeAfterTheLatestOne() throws Exception {
    command = new SupervisorFixture(guard, IDLE, null, null, 0);
    List<Runnable> timers = new ArrayList<>();
    CrashWatch crashes = new CrashWatch(command, timers::add);
    for (int i = 0; i < 2; i++) {
      crashes.activated();
      crashes.gaveUp("exited");
    }

    timers.get(0).run();
    assertThat(command.warnings).containsKey(MemberWarning.COMMAND_BROKEN);
    timers.get(1).run();
    assertThat(command.warnings).isEmpty();
  }

  @Test
  void aCommandThatIsKilledIsNotTakenForBroken() throws Exception {
    promote(":>started; kill -9 $$", null, 0);
    until(() -> !command.failures.isEmpty());
    command.demote();

    assertThat(command.warnings).isEmpty();
  }

  @Test
  void aCommandThatKeepsCrashingIsReportedAlthoughItIsRestarted() throws Exception {
    promote("echo start >>started; exit 3", null, 100);

    until(() -> command.warnings.containsKey(MemberWarning.COMMAND_CRASHING));

    assertThat(scripts.lines("started")).hasSizeGreaterThan(3);
    assertThat(command.failures).isEmpty();
  }

  @Test
  void aDaemonKeepsWorkingUntilTheDemotionStopsIt() throws Exception {
    String daemon = scripts.daemon("trap \":>reloaded\" WINCH; trap \":>saved; exit\" TERM;");
    promote(daemon + ":>started", null, 0);

    until(() -> {
      command.listener.forward(Signal.WINCH);
      return command.finished || Files.exists(scripts.file("reloaded"));
    });
    assertThat(command.finished).isFalse();
    command.demote();

    assertThat(scripts.file("saved")).exists();
    assertThat(scripts.processes()).isZero();
  }

  @Test
  void aKeyAgentThatIsLeftBehindIsNotTakenForTheService() throws Exception {
    promoteWithoutSettleTime(
        "cp /bin/sh ssh-agent; setsid ./ssh-agent -c ':>started; "
            + IDLE
            + "' \"$PWD\" & until [ -e started ]; do sleep 0.01; done");

    until(() -> command.finished);

    assertThat(scripts.processes()).isZero();
  }

  @Test
  void anExitWithStatusZeroEndsTheSupervisor() throws Exception {
    promoteWithoutSettleTime(":>started");

    until(() -> command.finished);

    assertThat(command.metrics.starts).hasValue(1);
  }

  @Test
  void anExitWithStatusZeroWithinTheSettleTimeIsAnErrorAndIsNotRepeated() throws Exception {
    command = new SupervisorFixture(guard, "exit 0", null, null, 3);
    command.settleTime = Duration.ofHours(1);
    command.promote();

    until(() -> command.finished || !command.failures.isEmpty());

    assertThat(command.finished).isFalse();
    assertThat(command.failures).singleElement().asString().contains("within --settle-time");
    assertThat(command.metrics.starts).hasValue(1);
  }

  private void promoteWithoutSettleTime(String script) throws Exception {
    command = new SupervisorFixture(guard, scripts.line(script), null, null, 1);
    command.settleTime = Duration.ZERO;
    command.promote();
  }
}
