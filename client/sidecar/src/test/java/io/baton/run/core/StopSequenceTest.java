package io.baton.run.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.run.core.Outcome.Kind;
import io.baton.run.core.Policy.Mode;
import io.baton.run.core.Program.Step;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(Mode.class)
final class StopSequenceTest {
  private final Mode mode;
  private final VirtualSupervisor run;

  StopSequenceTest(Mode mode) {
    this.mode = mode;
    run = new VirtualSupervisor(mode).active();
    run.steps.clear();
  }

  @Test
  void aHandoverIsConfirmedOnlyAfterTheWorkHasStopped() {
    run.blocked.add(Step.DEACTIVATE);
    CompletableFuture<Outcome> reply = run.demote(Cause.SWITCHOVER, false);
    run.advance(Duration.ofHours(1));
    assertThat(reply).isNotDone();
    assertThat(run.armed).isTrue();

    run.complete(Outcome.DONE);

    assertThat(reply).isCompletedWithValue(Outcome.DONE);
    assertThat(run.steps).containsExactly(Step.DEACTIVATE, Step.DISARM, Step.STAND_BY);
  }

  @Test
  void theLingerIsPartOfTheStopGrace() {
    Policy policy = new Policy(mode, 3, null, true, Duration.ofSeconds(2), Duration.ofSeconds(5));
    VirtualSupervisor lingering = new VirtualSupervisor(policy).active();

    CompletableFuture<Outcome> reply = lingering.demote(Cause.SWITCHOVER, false);
    lingering.advance(Duration.ofMillis(1_999));
    assertThat(lingering.working).isTrue();
    lingering.advance(Duration.ofMillis(1));

    assertThat(reply).isCompletedWithValue(Outcome.DONE);
    assertThat(lingering.limit).isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void aLostLeaseKillsWithoutWaitingForTheLoop() {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    run.driver.post(new Event.Demote(Cause.LOST, true, Duration.ZERO, reply::complete));
    assertThat(run.killedAtOnce).isTrue();

    run.advance(Duration.ZERO);

    assertThat(run.steps).containsExactly(Step.KILL, Step.DISARM, Step.STAND_BY);
    assertThat(reply.join().kind()).isEqualTo(mode == Mode.API ? Kind.DONE : Kind.KILLED);
  }

  @Test
  void aForcedStopKillsAndWaitsUntilTheWorkIsGone() {
    run.blocked.add(Step.DEACTIVATE);
    run.blocked.add(Step.KILL);
    CompletableFuture<Outcome> reply = run.demote(Cause.SWITCHOVER, false);

    run.post(new Event.ForceStop());
    run.post(new Event.ForceStop());
    assertThat(reply).isNotDone();
    run.complete(Outcome.DONE);

    assertThat(reply).isDone();
    assertThat(run.steps).containsExactly(Step.DEACTIVATE, Step.KILL, Step.DISARM, Step.STAND_BY);
  }

  @Test
  void aStopThatCannotEvenKillIsNotConfirmedAndLeavesTheGuardArmed() {
    run.blocked.add(Step.DEACTIVATE);
    run.blocked.add(Step.KILL);
    CompletableFuture<Outcome> reply = run.demote(Cause.SWITCHOVER, false);

    run.end(Kind.FAILED);
    run.end(Kind.FAILED);

    assertThat(reply.join().kind()).isEqualTo(Kind.FAILED);
    assertThat(run.armed).isTrue();
    run.blocked.clear();
    assertThat(run.demote(Cause.SWITCHOVER, false)).isCompletedWithValue(Outcome.DONE);
  }

  @Test
  void aHungProgramIsNotAskedForHelp() {
    run.post(new Event.Hang("stopped"));

    assertThat(run.demote(Cause.REVOKED, false)).isDone();

    assertThat(run.steps).startsWith(Step.DEACTIVATE_HUNG, Step.DISARM);
  }

  @Test
  void aStopCancelsARestartThatIsDue() {
    run.end(Kind.CRASHED);
    run.end(Kind.CRASHED);

    assertThat(run.demote(Cause.SWITCHOVER, false)).isDone();
    run.advance(Duration.ofMinutes(1));

    assertThat(run.working).isFalse();
  }

  @Test
  void aShutdownHandsTheLeaseOverAndThenStopsWhatIsLeft() {
    run.post(new Event.ShutDown(""));

    assertThat(run.steps).containsExactly(Step.DEACTIVATE, Step.DISARM, Step.CLOSE);
    assertThat(run.limit).isEqualTo(Duration.ofSeconds(10));
    assertThat(run.exit).isCompletedWithValue("");
    assertThat(run.promote().join().kind()).isEqualTo(Kind.FAILED);
    assertThat(run.running).isFalse();
  }

  @Test
  void aStopForWhichTheClosingAgentHasNotWaitedIsForced() {
    run.blocked.add(Step.DEACTIVATE);
    run.post(new Event.ShutDown(""));

    run.post(new Event.Left());

    assertThat(run.steps).startsWith(Step.DEACTIVATE, Step.KILL, Step.DISARM, Step.CLOSE);
    assertThat(run.exit).isDone();
  }
}
