package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobAttempt.Status;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobCommand.Action;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.job.JobTable;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.internal.fitness.DetailCodes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the rules of run records. */
final class JobsTest {
  private static final String GROUP = "orders";
  private static final String NAME = "Reports/daily";
  private static final long HOUR = 3_600_000;
  private static final long DUE = 100 * HOUR;
  private static final long LATENESS = 60_000;
  private static final JobTiming DELAY = new JobTiming("delay", 0, LATENESS, HOUR);

  private StateFixture cluster = StateFixture.withGroup();
  private long a = cluster.member(GROUP, "a", "a-1", "directory");
  private final long b = cluster.member("b");

  @BeforeEach
  void setClock() {
    cluster.setNextMillis(DUE);
  }

  @Test
  void aSuccessLeavesNoHistoryAndIsNeverRepeated() {
    long revision = cluster.state().revision();
    cluster.accept(claim(a, DUE, 9));
    cluster.accept(claim(a, DUE, 9));
    assertConflict(claim(b, DUE, 9), "running on member a");
    finish(b, Status.FAILED, false);
    finish(a, Status.SUCCEEDED, false);

    assertConflict(claim(b, DUE, 9), "already succeeded");
    assertConflict(claim(b, DUE - 1, 9), "later due time");
    assertThat(job().succeededDueMillis()).isEqualTo(DUE);
    assertThat(job().last().attempts()).isEqualTo(1);
    assertThat(cluster.state().revision()).isEqualTo(revision);
  }

  @Test
  void aFailedRunIsRetriedOnlyWithinItsAttempts() {
    cluster.accept(claim(a, DUE, 0));
    finish(a, Status.FAILED, true);
    assertThat(cluster.event(HistoryEvent.Type.JOB_FAILED).details())
        .isEqualTo(
            Map.of("job", NAME, "due_millis", Long.toString(DUE), "attempt", "1", "reason", "why"));
    assertThat(count()).isEqualTo(new JobTable.Count(1, 0, Map.of(JobState.Problem.FAILED, 1)));

    assertConflict(claim(b, DUE, 0), "attempts");
    cluster.accept(claim(b, DUE, 2));
    assertThat(job().last().attempts()).isEqualTo(2);
    assertThat(count()).isEqualTo(new JobTable.Count(1, 1, Map.of()));
  }

  @Test
  void anAttemptThatNeverStartedIsNotCounted() {
    cluster.accept(claim(a, DUE, 1));
    finish(a, Status.INTERRUPTED, true);
    cluster.accept(claim(b, DUE, 1));
    assertThat(job().last().attempts()).isEqualTo(1);
  }

  @Test
  void everyEndWithoutAResultInterruptsTheRun() {
    cluster.accept(claim(a, DUE, 9));
    assertInterrupts(new LockCommand.Release(a, GROUP, 1, 0));
    cluster.accept(claim(a, DUE, 9));
    assertInterrupts(cluster.expiry(a, GROUP));
    cluster.accept(claim(b, DUE, 9));
    assertInterrupts(new LockCommand.RevokeLock(GROUP, NAME));

    finish(b, Status.SUCCEEDED, false);
    assertThat(job().last().status()).isEqualTo(Status.INTERRUPTED);
    cluster.assertRejected(Code.CONFLICT, "name", claim(cluster.member("c"), DUE, 9));
  }

  @Test
  void aCrashReportInterruptsTheRunSoThatItCanBeRetried() {
    cluster.accept(claim(a, DUE, 2));
    assertInterrupts(new AgentCommand.ReportCrash(cluster.session(a).agent()));
    cluster.accept(claim(b, DUE, 2));
  }

  @Test
  void aDueTimeMayBeAtMostAMinuteAheadOfTheRound() {
    assertConflict(claim(a, cluster.nextMillis() + 60_001, 1), "ahead of the leader's clock");
    assertConflict(request(a, Action.SKIP, DUE + HOUR, 1, null), "ahead of the leader's clock");
    cluster.accept(claim(a, cluster.nextMillis() + 60_000, 1));
  }

  @Test
  void aMissedDueTimeIsReportedOnceAndCanStillBeClaimed() {
    register(hourly(DUE - HOUR));
    Command miss = new JobCommand.MissJob(GROUP, NAME, DUE - HOUR);
    cluster.setNextMillis(DUE + LATENESS);
    cluster.assertRejected(Code.CONFLICT, "", miss);
    cluster.accept(miss);
    assertThat(count().problems()).isEqualTo(Map.of(JobState.Problem.MISSED, 1));
    cluster.assertRejected(Code.CONFLICT, "", miss);

    cluster.accept(claim(a, DUE - HOUR, 1));
    assertThat(count().problems()).isEmpty();
  }

  @Test
  void registeringAgainDoesNotHideADueTime() {
    register(hourly(DUE));
    register(hourly(DUE + HOUR));
    assertThat(job().schedule().nextDueMillis()).isEqualTo(DUE);
    assertThat(job().scheduledMillis()).isEqualTo(DUE);
  }

  @Test
  void aDueTimeThatIsPassedOverIsReported() {
    register(hourly(95 * HOUR));
    Command skip = request(a, Action.SKIP, 96 * HOUR, 1, hourly(97 * HOUR));
    cluster.accept(skip);
    assertThat(missed()).containsExactly("95 superseded", "96 too late to start");
    cluster.accept(skip);
    assertThat(missed()).isEmpty();
    cluster.accept(claim(a, 98 * HOUR, 1));
    assertThat(missed()).containsExactly("97 superseded");
    register(new JobTiming("daily", 120 * HOUR, LATENESS, 0));
    assertThat(missed()).containsExactly("99 superseded");
    register(hourly(121 * HOUR));
    assertThat(missed()).isEmpty();
  }

  @Test
  void aFixedDelayCountsFromTheEndOfTheRun() {
    register(DELAY);
    assertThat(job().schedule().nextDueMillis()).isEqualTo(DUE);
    cluster.accept(request(a, Action.CLAIM, DUE, 1, DELAY));
    assertThat(job().awaitsRun()).isFalse();
    cluster.setNextMillis(DUE + 9 * HOUR);
    finish(a, Status.SUCCEEDED, false);
    assertThat(job().schedule().nextDueMillis()).isEqualTo(DUE + 10 * HOUR);
    assertConflict(request(b, Action.CLAIM, DUE + 1, 1, DELAY), "fixed delay");

    // The leader's clock is corrected.
    cluster.setNextMillis(DUE + HOUR);
    register(DELAY);
    assertThat(job().schedule().nextDueMillis()).isEqualTo(DUE + 2 * HOUR);
  }

  @Test
  void aRecordCanBeDeletedUnlessItsJobIsRunning() {
    Command delete = new JobCommand.DeleteJob(GROUP, NAME);
    cluster.accept(request(a, Action.READ, 0, 0, hourly(DUE)));
    cluster.assertRejected(Code.NOT_FOUND, "name", delete);
    cluster.accept(claim(a, DUE, 1));
    cluster.assertRejected(Code.PRECONDITION, "name", delete);
    finish(a, Status.FAILED, false);
    cluster.accept(delete);
    assertThat(cluster.types()).containsExactly(HistoryEvent.Type.JOB_DELETED);
    assertThat(count()).isEqualTo(JobTable.Count.NONE);
  }

  @Test
  void recordsAreRemovedWithTheirGroup() {
    cluster.accept(claim(a, DUE, 1));
    cluster.accept(new GroupCommand.DeleteGroup(GROUP, 0));
    cluster.accept(cluster.expiry(a, GROUP));
    assertThat(cluster.types())
        .containsSubsequence(HistoryEvent.Type.JOB_INTERRUPTED, HistoryEvent.Type.GROUP_REMOVED);
    assertThat(cluster.state().jobs().all()).isEmpty();
  }

  @Test
  void aRestoreKeepsRecordsAndInterruptsRuns() {
    cluster.accept(claim(a, DUE, 1));
    StateFixture restored =
        new StateFixture(StateRestorer.seed(cluster.state(), cluster.nextMillis(), 0));
    restored.accept(TestCommands.restore("new", 1_000, List.of()));
    assertThat(restored.types()).contains(HistoryEvent.Type.JOB_INTERRUPTED);
    assertThat(restored.state().jobs().count(GROUP))
        .isEqualTo(new JobTable.Count(1, 0, Map.of(JobState.Problem.INTERRUPTED, 1)));
  }

  @Test
  void aRestoreCanContinueAboveTheEpochsOfAClockThatWasAhead() {
    ClusterState backup = ClusterState.restore(cluster.entities());
    cluster.setNextMillis(DUE + 9_000 * HOUR);
    cluster.accept(claim(a, cluster.nextMillis(), 1));
    long fenced = job().last().epoch();

    assertThat(epochAfterRestore(backup, 0)).isLessThan(fenced);
    assertThat(epochAfterRestore(backup, fenced)).isGreaterThan(fenced);
  }

  private static long epochAfterRestore(ClusterState backup, long minLockEpoch) {
    StateFixture restored = new StateFixture(StateRestorer.seed(backup, DUE + HOUR, minLockEpoch));
    restored.setNextMillis(DUE + HOUR);
    restored.accept(TestCommands.restore("new", 1_000, List.of()));
    return restored.state().locks().nextEpoch(restored.nextMillis());
  }

  @Test
  void aFutureRecordOfLevel3IsAProblemButIsNotSetAside() {
    cluster = new StateFixture(FeatureLevel.THIRD);
    cluster.create(GROUP);
    a = cluster.member("a");
    cluster.setNextMillis(DUE + 9_000 * HOUR);
    cluster.accept(claim(a, cluster.nextMillis(), 1));
    finish(a, Status.SUCCEEDED, false);
    cluster.setNextMillis(DUE);
    assertConflict(claim(a, DUE, 1), "later due time");
    assertThat(job().problems()).isEmpty();

    cluster.raiseLevel();
    cluster.accept(new JobCommand.ReviewJob(GROUP, NAME));
    assertThat(job().problems()).containsExactly(JobState.Problem.FUTURE_RECORD);
    assertConflict(claim(a, DUE, 1), "later due time");
  }

  @Test
  void aMemberOfAnOlderBatonOnceCountsAsFit() {
    long joined = cluster.membership(b, GROUP).joinRevision();
    String detail = DetailCodes.ONE_COMMAND;
    cluster.accept(
        new AgentCommand.SetReadiness(b, GROUP, joined, MemberReadiness.SYNCING, detail, null));

    cluster.accept(claim(b, DUE, 1));
    assertThat(job().last().isRunning()).isTrue();
  }

  @Test
  void recentRunsAndRequestsAreBounded() {
    for (int i = 0; i < 12; i++) {
      cluster.accept(claim(a, DUE + i, 1));
      finish(a, Status.SUCCEEDED, false);
    }
    assertThat(job().supervision().runs().recent()).hasSize(10);

    for (int i = 0; i < 20_000; i++) {
      cluster.state().jobs().put(JobState.empty(GROUP, "job-" + i, ""));
    }
    cluster.accept(claim(a, DUE + 12, 1));
    finish(a, Status.FAILED, false);
    assertThat(job().supervision().runs().recent())
        .extracting(run -> run.dueMillis() - DUE)
        .containsExactly(12L, 11L, 10L, 9L);

    for (int i = 0; i < StateLimits.MAX_REQUESTED_JOBS; i++) {
      cluster.accept(new JobCommand.RunJob(GROUP, "job-" + i));
    }
    assertThat(cluster.send(new JobCommand.RunJob(GROUP, NAME)))
        .hasFieldOrPropertyWithValue("code", Code.LIMIT);
  }

  @Test
  void aFullGroupAcceptsRunsButNoNewRecords() {
    register(hourly(DUE));
    for (int i = 0; i < StateLimits.MAX_JOBS_PER_GROUP; i++) {
      cluster.state().jobs().put(JobState.empty(GROUP, "job-" + i, ""));
    }
    cluster.accept(claim(a, DUE, 1));
    finish(a, Status.SUCCEEDED, false);
    cluster.accept(new JobCommand.DeleteJob(GROUP, NAME));
    assertThat(cluster.send(claim(a, DUE, 1))).hasFieldOrPropertyWithValue("code", Code.LIMIT);
  }

  @Test
  void invalidRequestsNameTheirField() {
    cluster.assertRejected(Code.INVALID, "job.due_millis", claim(a, 0, 1));
    cluster.assertRejected(Code.INVALID, "job.schedule", request(a, Action.REGISTER, 0, 0, null));
    cluster.assertRejected(
        Code.INVALID,
        "job.schedule.description",
        request(a, Action.REGISTER, 0, 0, JobTiming.NONE));
    cluster.assertRejected(
        Code.INVALID,
        "job.schedule.next_due_millis",
        request(a, Action.REGISTER, 0, 0, hourly(Long.MAX_VALUE)));
    cluster.assertRejected(
        Code.INVALID,
        "job",
        TestCommands.requestJob(
            new LockCommand.Acquire(a, GROUP, 1, 1, NAME, 1, 0, true, 0),
            Action.CLAIM,
            DUE,
            1,
            null));
  }

  private static JobTiming hourly(long next) {
    return new JobTiming("hourly", next, LATENESS, 0);
  }

  private Command request(
      long session, Action action, long due, int attempts, @Nullable JobTiming schedule) {
    long joined = cluster.membership(session, GROUP).joinRevision();
    return TestCommands.requestJob(
        new LockCommand.Acquire(session, GROUP, joined, 1, NAME, 1, 0, false, 0),
        action,
        due,
        attempts,
        schedule);
  }

  private Command claim(long session, long due, int attempts) {
    return request(session, Action.CLAIM, due, attempts, hourly(due + HOUR));
  }

  private void register(JobTiming schedule) {
    cluster.accept(request(b, Action.REGISTER, 0, 0, schedule));
  }

  private void finish(long session, Status status, boolean notStarted) {
    cluster.accept(
        new JobCommand.FinishJob(
            new LockCommand.Release(session, GROUP, 1, 0),
            new JobAttempt.Result(status, "why", notStarted)));
  }

  private void assertConflict(Command command, String text) {
    assertThat(cluster.assertRejected(Code.CONFLICT, "job.due_millis", command).message())
        .contains(text);
  }

  private void assertInterrupts(Command command) {
    cluster.accept(command);
    assertThat(cluster.types()).containsOnlyOnce(HistoryEvent.Type.JOB_INTERRUPTED);
    assertThat(count())
        .isEqualTo(new JobTable.Count(1, 0, Map.of(JobState.Problem.INTERRUPTED, 1)));
  }

  /** Returns the hour and the reason of each due time that the last round reported as missed. */
  private List<String> missed() {
    return cluster.events().stream()
        .filter(event -> event.type() == HistoryEvent.Type.JOB_MISSED)
        .map(HistoryEvent::details)
        .map(details ->
            Long.parseLong(details.getOrDefault("due_millis", "")) / HOUR
                + " "
                + details.get("reason"))
        .toList();
  }

  private JobState job() {
    return Objects.requireNonNull(cluster.state().jobs().get(GROUP, NAME));
  }

  private JobTable.Count count() {
    return cluster.state().jobs().count(GROUP);
  }
}
