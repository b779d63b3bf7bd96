package io.baton.run.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.files.internal.fitness.Fitness;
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
final class SupervisorCoreTest {
  private final Mode mode;
  private VirtualSupervisor run;

  SupervisorCoreTest(Mode mode) {
    this.mode = mode;
    run = new VirtualSupervisor(mode);
  }

  private void crashEvery(Duration interval, int times) {
    for (int i = 0; i < times; i++) {
      run.end(Kind.CRASHED);
      run.advance(interval);
    }
  }

  @Test
  void aCrashAfterASuccessfulStartIsRestartedAtOnceAndReported() {
    run.active().end(Kind.CRASHED);

    assertThat(run.working).isTrue();
    assertThat(run.member.restarts).singleElement().asString().startsWith("it has ended");
    assertThat(run.member.launches).isOne();
    assertThat(run.member.crashes).isEmpty();
  }

  @Test
  void onlyTheAgentLimitsTheTimeOfARestart() {
    run.active().end(Kind.CRASHED);
    run.member.setSucceeded(false);

    run.advance(Duration.ofMinutes(10));

    assertThat(run.working).isTrue();
    assertThat(run.starts).isEqualTo(2);
  }

  @Test
  void aCrashLoopGivesUpTheLease() {
    run.active();

    crashEvery(Duration.ofSeconds(5), 4);

    assertThat(run.member.restarts).hasSize(3);
    assertThat(run.member.crashes).hasSize(1);
    assertThat(run.working).isFalse();
  }

  @Test
  void aProgramThatHasProvenItselfGetsItsRestartsBack() {
    run.active();
    crashEvery(Duration.ofSeconds(5), 3);
    run.advance(Duration.ofMinutes(1));
    run.member.prove();

    crashEvery(Duration.ofSeconds(5), 3);

    assertThat(run.member.crashes).isEmpty();
  }

  @Test
  void aRestartWindowCountsOnlyTheCrashesWithinIt() {
    run =
        new VirtualSupervisor(
            new Policy(mode, 2, Duration.ofSeconds(30), true, Duration.ZERO, null));
    run.active();

    crashEvery(Duration.ofSeconds(16), 10);
    assertThat(run.member.crashes).isEmpty();

    crashEvery(Duration.ofSeconds(5), 2);
    assertThat(run.member.crashes).hasSize(1);
  }

  @Test
  void aCrashBeforeTheStartHasSucceededGivesUpTheLease() {
    assertThat(run.promote()).isDone();

    run.end(Kind.CRASHED);

    assertThat(run.member.crashes).hasSize(1);
    assertThat(run.member.restarts).isEmpty();
  }

  @Test
  void aKillDuringTheStartIsRestartedUnlessTheRoleCanReturn() {
    assertThat(run.promote()).isDone();
    run.end(Kind.KILLED);
    assertThat(run.working).isTrue();

    run.member.beginTrial();
    run.end(Kind.KILLED);

    assertThat(run.member.crashes).hasSize(1);
  }

  @Test
  void aRestartThatFailsGivesUpTheLease() {
    run.active().blocked.add(Step.ACTIVATE);
    run.end(Kind.CRASHED);

    run.end(Kind.FAILED);

    assertThat(run.member.crashes).singleElement().asString().startsWith("the restart failed");
  }

  @Test
  void aKillAtTheDeadlineIsNoFailure() {
    run.active().end(Kind.LEASE_EXPIRED);

    assertThat(run.member.lapses).hasSize(1);
    assertThat(run.member.crashes).isEmpty();
    assertThat(run.working).isFalse();
  }

  @Test
  void aProgramThatHasCompletedItsWorkEndsTheSupervisor() {
    run.active().end(Kind.COMPLETED);

    assertThat(run.exit).isCompletedWithValue("");
    assertThat(run.member.crashes).isEmpty();
  }

  @Test
  void statusZeroDuringTheFirstStartIsAFailureThatIsNotRepeated() {
    assertThat(run.promote()).isDone();

    run.end(Kind.COMPLETED);
    run.advance(Duration.ofMinutes(1));

    assertThat(run.starts).isOne();
    assertThat(run.member.crashes).hasSize(mode == Mode.API ? 0 : 1);
    assertThat(run.exit)
        .isCompletedWithValueMatching(error -> error.contains("to a daemon") == (mode != Mode.API));
  }

  @Test
  void anExitIsNotJudgedBeforeTheAgentHasHadTheReplyToThePromotion() {
    run.member.setLaunching(true);
    assertThat(run.promote()).isDone();
    assertThat(run.steps).doesNotContain(Step.WATCH);

    run.member.setLaunching(false);
    run.advance(Duration.ZERO);

    assertThat(run.steps).last().isEqualTo(Step.WATCH);
  }

  @Test
  void aProgramThatCompletesJustAsItIsPromotedIsNotStartedAgain() {
    run = new VirtualSupervisor(Mode.API);
    run.driver.post(new Event.Promote(_ -> {}));

    run.end(Kind.COMPLETED);

    assertThat(run.exit).isCompletedWithValue("");
    assertThat(run.starts).isOne();
  }

  @Test
  void nothingIsActivatedOnceAShutdownHasBegun() {
    run.driver.post(new Event.Promote(_ -> {}));

    run.post(new Event.ShutDown(""));

    assertThat(run.exit).isDone();
    assertThat(run.steps).doesNotContain(Step.ACTIVATE);
  }

  @Test
  void statusZeroDuringALaterStartIsAnOrdinaryFailedStart() {
    run.active().end(Kind.CRASHED);
    run.member.setSucceeded(false);

    run.end(Kind.COMPLETED);

    assertThat(run.member.crashes).hasSize(mode == Mode.API ? 0 : 1);
    assertThat(run.exit.isDone()).isEqualTo(mode == Mode.API);
  }

  @Test
  void aHungHolderIsRestartedOnlyAfterAFailoverHasHadItsTime() {
    run.active().post(new Event.Hang("stopped"));
    run.advance(Duration.ofMillis(1_999));
    assertThat(run.starts).isOne();

    run.advance(Duration.ofMillis(1));

    assertThat(run.starts).isEqualTo(2);
    assertThat(run.limit).isEqualTo(Policy.HUNG_STOP_GRACE);
    assertThat(run.member.restarts).singleElement().asString().contains("hung: stopped");
  }

  @Test
  void aProgramThatKeepsHangingIsRestartedForEver() {
    run.active();
    for (int i = 0; i < 10; i++) {
      run.post(new Event.Hang("stopped"));
      run.advance(Duration.ofSeconds(6));
    }

    assertThat(run.starts).isEqualTo(11);
    assertThat(run.member.crashes).isEmpty();
  }

  @Test
  void aHungProgramIsLeftAloneDuringAPause() {
    run.active().member.setPaused(true);
    run.post(new Event.Hang("stopped"));
    run.advance(Duration.ofHours(1));
    assertThat(run.starts).isOne();

    run.member.setPaused(false);
    run.advance(Duration.ZERO);

    assertThat(run.starts).isEqualTo(2);
  }

  @Test
  void aHungProgramIsLeftAloneIfTheOptionsSaySo() {
    run = new VirtualSupervisor(new Policy(mode, 3, null, false, Duration.ZERO, null));
    run.active().post(new Event.Hang("stopped"));

    run.advance(Duration.ofHours(1));

    assertThat(run.starts).isOne();
  }

  @Test
  void aProgramThatRecoversFromAHangIsLeftAlone() {
    run.active().post(new Event.Hang("stopped"));
    run.post(new Event.Hang(""));

    run.advance(Duration.ofHours(1));

    assertThat(run.starts).isOne();
  }

  @Test
  void aHungStandbyIsRestarted() {
    run.post(new Event.Hang("stopped"));

    run.advance(Duration.ofSeconds(2));

    assertThat(run.starts).isEqualTo(run.runsOnStandby() ? 2 : 0);
  }

  @Test
  void aStandbyThatKeepsCrashingIsRetriedAndReportedUntilItHasProvenItself() {
    crashEvery(Duration.ofSeconds(4), 10);

    assertThat(run.steps).filteredOn(Step.STAND_BY::equals).hasSize(11);
    assertThat(Fitness.of(run.member.conditions.values()))
        .isEqualTo(mode == Mode.RECIPE ? Fitness.FIT : Fitness.DOUBTFUL);
    assertThat(run.member.conditions).hasSize(1);
    run.advance(Duration.ofMinutes(1));
    assertThat(run.member.conditions).isEmpty();
  }

  @Test
  void aSuspendedStandbyIsNotRestartedBeforeItIsResumed() {
    crashEvery(Duration.ZERO, 2);
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    run.post(new Event.Suspend(reply::complete));

    run.advance(Duration.ofHours(1));
    assertThat(reply).isCompletedWithValue(Outcome.DONE);
    assertThat(run.steps).last().isEqualTo(Step.IDLE);

    run.post(new Event.Resume());
    assertThat(run.steps).last().isEqualTo(Step.STAND_BY);
  }

  @Test
  void aRoleChangeEndsARequestedRestart() {
    run.active().blocked.add(Step.RESTART);
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    run.post(new Event.Restart(reply::complete));

    assertThat(run.demote(Cause.REVOKED, false)).isDone();

    assertThat(reply.join().kind()).isEqualTo(Kind.FAILED);
    assertThat(run.member.restarts).isEmpty();
  }
}
