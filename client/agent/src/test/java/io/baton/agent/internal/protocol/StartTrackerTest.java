package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.health.CheckResults;
import io.baton.agent.internal.protocol.health.WorkState;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StartTrackerTest {
  private static final CheckResults PASSED = new CheckResults(null, "", true, true, 0);
  private static final CheckResults REFUSED = failing(Source.PART_OF_WORK, false);
  private static final CheckResults UNAVAILABLE = failing(Source.PART_OF_WORK, true);
  private static final long TEN_MINUTES = 600_000;

  private final CoreScript script = CoreScript.releasing(false);

  @Test
  void aRunningStartFollowsAChangedAllowance() {
    script.joined().receive(script.assignment(hold(30)));
    script.advanceRenewing(20_000);
    script.promoteMillis = 60_000;
    script.receive(script.assignment(hold(30)));

    script.advanceRenewing(39_999);
    assertThat(script.lease(30).cause()).isNull();
    script.advance(1);
    assertThat(script.lease(30).cause()).isEqualTo(Cause.PROMOTION_TIMEOUT);
  }

  @Test
  void aMemberInACrashLoopIsACandidateAgainWithinFourSeconds() {
    script.joined();
    for (long epoch = 30; epoch < 40; epoch++) {
      script.activate(epoch);
      script.core.fail(script.now(), GROUP, "no database");
      script.onPassiveReturns(epoch);
      assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
      script.advanceRenewing(4_000);
      assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    }
  }

  @Test
  void aStartSucceedsByItsCheckAndReportsItsDuration() {
    script.core.requireSettling(script.now(), GROUP, 5_000_000_000L, true);
    launch(REFUSED);
    script.advanceRenewing(20_000);
    assertThat(script.lastReport().started()).isEmpty();
    assertThat(conditions()).containsExactly("WORK STARTING");

    setChecks(PASSED);

    assertSucceeded();
    assertThat(script.lastReport().health().startMillis()).isEqualTo(20_000);
  }

  @Test
  void aStartWhoseCheckNeverPassesFailsAtItsAllowanceAndNamesTheCheck() {
    launch(UNAVAILABLE);

    script.advanceRenewing(30_000);

    assertThat(script.lease(30).cause()).isEqualTo(Cause.PROMOTION_TIMEOUT);
    assertThat(script.lease(30).detail()).isEqualTo("check port: failed");
    assertThat(conditions()).containsExactly("WORK CRASHED");
  }

  @Test
  void aSlowStartThatNobodyCouldReplaceGoesOnUnconfirmed() {
    setNoReplacement(true);
    launch(REFUSED);

    script.advanceRenewing(45_000);
    assertThat(script.lastReport().unconfirmed()).hasSize(1);
    assertThat(conditions()).containsExactly("WORK STARTING");
    setChecks(PASSED);

    assertSucceeded();
  }

  @Test
  void anOverdueStartFailsOnceThereIsAReplacement() {
    setNoReplacement(true);
    launch(REFUSED);
    script.advanceRenewing(45_000);

    setNoReplacement(false);
    script.receive(script.assignment(hold(30)));

    assertThat(script.lease(30).cause()).isEqualTo(Cause.PROMOTION_TIMEOUT);
  }

  @Test
  void afterTenMinutesAProgramThatDoesNotRespondHasCrashed() {
    setNoReplacement(true);
    launch(REFUSED);

    script.advanceRenewing(TEN_MINUTES - 1);
    assertThat(script.lease(30).cause()).isNull();
    script.advance(1);
    assertThat(conditions()).containsExactly("WORK CRASHED");
  }

  @Test
  void afterTenMinutesAProgramThatRespondsWithErrorsIsFailingAndStays() {
    setNoReplacement(true);
    launch(UNAVAILABLE);

    script.advanceRenewing(2 * TEN_MINUTES);
    assertThat(script.lease(30).cause()).isNull();
    assertThat(conditions()).containsExactly("PART_OF_WORK FAILING");
    setChecks(PASSED);

    assertSucceeded();
  }

  @Test
  void progressExtendsTheAllowanceToTenMinutesAtMost() {
    script.joined().receive(script.assignment(hold(30)));
    for (long millis = 0; millis < TEN_MINUTES; millis += 20_000) {
      assertThat(script.lease(30).cause()).isNull();
      script.core.onStartProgress(script.now(), GROUP);
      script.advanceRenewing(20_000);
    }
    assertThat(script.lease(30).cause()).isEqualTo(Cause.PROMOTION_TIMEOUT);
  }

  @ParameterizedTest
  @EnumSource(names = {"CHECK", "PART_OF_WORK"})
  void checksThatFailDuringARestartAreNoVerdictAndTheCrashIsReported(Source source) {
    launch(PASSED);
    script.advanceRenewing(60_000);

    script.core.onRestart(script.now(), GROUP, "killed by signal 9");
    setChecks(failing(source, false));
    script.core.onRelaunched(script.now(), GROUP);
    script.advanceRenewing(29_000);

    assertThat(conditions()).containsExactly("WORK STARTING");
    assertThat(script.lastReport().health().restarts()).isEqualTo(1);
    assertThat(script.lastReport().health().restartDetail()).isEqualTo("killed by signal 9");
    setChecks(PASSED);
    assertSucceeded();
    setChecks(failing(source, false));
    assertThat(conditions()).containsExactly(source + " FAILING");
  }

  @Test
  void aRestartHasTheSameAllowanceAsAFirstStart() {
    launch(PASSED);
    script.core.onRestart(script.now(), GROUP, "exited with 1");

    script.advanceRenewing(29_999);
    assertThat(script.lease(30).cause()).isNull();
    script.advance(1);
    assertThat(script.lease(30).cause()).isEqualTo(Cause.FAILED);
  }

  @Test
  void aSupervisorHearsOfACrashLoopUntilTheWorkHasProvenItself() {
    List<WorkState> heard = new ArrayList<>();
    script.core.watchWork(script.now(), GROUP, heard::add);
    launch(PASSED);
    for (int i = 0; i < 4; i++) {
      script.core.onRestart(script.now(), GROUP, "exited with 1");
      assertThat(heard.getLast().succeeded()).isFalse();
      script.core.onRelaunched(script.now(), GROUP);
      assertThat(heard.getLast().succeeded()).isTrue();
    }

    script.advanceRenewing(59_999);
    assertThat(heard.getLast().record().isLooping()).isTrue();
    script.advance(1);
    assertThat(heard.getLast().record()).isEqualTo(TrackRecord.PROVEN);
  }

  @Test
  void aPauseOutlastsTheMembership() {
    List<WorkState> heard = new ArrayList<>();
    script.core.watchWork(script.now(), GROUP, heard::add);
    script.standing = new Standing(Obstacle.NONE, Standing.Rollout.NONE, false, true, false);
    launch(PASSED);

    script.receive(new InboundMessage.SessionGone(CoreScript.SESSION, ++script.revision, "left"));
    script.onPassiveReturns(30);
    script.advance(TEN_MINUTES);

    assertThat(heard.getLast().succeeded()).isFalse();
    assertThat(heard.getLast().paused()).isTrue();
  }

  @Test
  void aSlotThatFailsAloneIsNotHeldAgainstItsMember() {
    script.joined().activate(30);
    script.receive(script.assignment(hold(30), hold(1, 31)));

    script.core.failSlot(script.now(), GROUP, 1, 31, "corrupt data");

    assertThat(script.lastReport().lapsed()).hasSize(1);
    assertThat(conditions()).isEmpty();
  }

  @Test
  void aFailedCheckOfTheActiveWorkOutlastsItsLeaseUntilTheWorkHasStopped() {
    launch(PASSED);
    setChecks(REFUSED);
    script.receive(script.assignment(CoreScript.stop(30)));

    setChecks(
        new CheckResults(
            new Condition(Source.PART_OF_WORK, Kind.STARTING, ""), "", true, false, 0));
    assertThat(conditions()).containsExactly("PART_OF_WORK FAILING");
    script.onPassiveReturns(30);
    assertThat(conditions()).isEmpty();
  }

  @Test
  void thePauseAfterAFailureChangesNoProbe() {
    launch(PASSED);
    script.core.fail(script.now(), GROUP, "no database");

    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
    assertThat(script.core.status(GROUP).ownFitness()).isEqualTo(Fitness.FIT);
  }

  private static CheckResults failing(Source source, boolean responding) {
    return new CheckResults(
        new Condition(source, Kind.FAILING, "check port: failed"), "", true, responding, 0);
  }

  private void setNoReplacement(boolean value) {
    script.standing = new Standing(Obstacle.NONE, Standing.Rollout.NONE, false, false, value);
  }

  private void launch(CheckResults results) {
    setChecks(results);
    script.joined().activate(30);
  }

  private void setChecks(CheckResults results) {
    script.core.setChecks(script.now(), GROUP, results);
  }

  private List<String> conditions() {
    return script.lastReport().health().conditions().stream()
        .map(each -> each.source() + " " + each.kind())
        .toList();
  }

  private void assertSucceeded() {
    assertThat(script.lastReport().started()).hasSize(1);
    assertThat(script.lastReport().unconfirmed()).isEmpty();
    assertThat(conditions()).isEmpty();
  }
}
