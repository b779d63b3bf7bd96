package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.Start.Stage;
import io.baton.agent.internal.protocol.health.CheckResults;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A member's conditions and track record. It derives the conditions that depend on the leases: the
 * verdict of the checks, and the pause after a failure or a resignation.
 */
final class MemberHealthState {
  private static final String CHECKS = "checks";
  private static final String NEW_CHECKS = "added checks";
  private static final String FAILURE = "failure";
  private static final String PAUSE = "pause";
  private static final Set<String> PAUSES = Set.of(FAILURE, PAUSE);
  private static final long RESIGNATION_PAUSE_NANOS = NanoTimes.SECOND;

  private final ConditionTable conditions = new ConditionTable();
  private final LeaseTable leases;
  private CheckResults checks = CheckResults.NONE;

  /** Whether the checks are reported as failing. */
  private boolean failsChecks;

  private TrackRecord record = TrackRecord.NEW;
  private long proofNanos = TrackRecord.proofMillis(0) * NanoTimes.MILLI;
  private long succeededAt = NanoTimes.NEVER;
  private String lastFailure = "";

  /** Whether a lease has failed, and it is not known yet whether the member has other slots. */
  private boolean failedJustNow;

  /** {@link NanoTimes#NEVER} while the failed work is still stopping. */
  private long crashedUntil = NanoTimes.DISTANT_PAST;

  private long pausedUntil = NanoTimes.DISTANT_PAST;
  private int restarts;
  private String restartDetail = "";
  private long startMillis;

  MemberHealthState(LeaseTable leases, Readiness readiness) {
    this.leases = leases;
    conditions.setReadiness(ConditionTable.SERVICE, Source.SERVICE, readiness, "");
  }

  // ------------------------------------------------------------------ inputs

  void setMaxSilence(long millis) {
    proofNanos = TrackRecord.proofMillis(millis) * NanoTimes.MILLI;
  }

  void setChecks(CheckResults results) {
    checks = results;
    conditions.set(NEW_CHECKS, List.of());
  }

  /** The member is no candidate until there are results that include the new checks. */
  void onChecksAdded() {
    conditions.setIf(
        NEW_CHECKS, true, Source.CHECK, Kind.STARTING, "health checks have not passed yet");
  }

  /** Records the failure of a lease. Leases that fail in the same input count as one failure. */
  void onFailure(String description) {
    lastFailure = description;
    failedJustNow = true;
  }

  void onStopFailed(String description) {
    lastFailure = description;
  }

  void onResignation(long now) {
    pausedUntil = now + RESIGNATION_PAUSE_NANOS;
  }

  void onRestart(String reason) {
    restarts++;
    restartDetail = reason;
    record = record.afterFailure();
  }

  void onLaunched() {
    lastFailure = "";
  }

  void onStartSucceeded(long tookNanos, long now) {
    startMillis = Math.max(1, tookNanos / NanoTimes.MILLI);
    succeededAt = now;
  }

  // ------------------------------------------------------------------ steps

  /**
   * Derives the conditions from the state of the leases.
   *
   * @param unavailable whether the member could not start another lease now
   */
  void evaluate(long now, boolean unavailable) {
    succeededAt = leases.hasSucceededStart() ? succeededAt : NanoTimes.NEVER;
    if (now >= provenAt()) {
      record = TrackRecord.PROVEN;
    }
    // A slot that fails alone is paced by the coordinators.
    if (failedJustNow && !hasLease(MemberHealthState::isWanted)) {
      record = record.afterFailure();
      crashedUntil = NanoTimes.NEVER;
      conditions.setIf(FAILURE, true, Source.WORK, Kind.CRASHED, lastFailure);
    }
    failedJustNow = false;
    if (crashedUntil == NanoTimes.NEVER
        && !hasLease(lease -> lease.isRenewed() && !isWanted(lease))) {
      crashedUntil = now + record.retryMillis() * NanoTimes.MILLI;
    } else if (now >= crashedUntil) {
      conditions.set(FAILURE, List.of());
    }
    boolean paused = now < pausedUntil && now >= crashedUntil;
    conditions.setIf(PAUSE, unavailable || paused, Source.SERVICE, Kind.STARTING, "");
    conditions.setIf(
        "a skipped check",
        !checks.skipped().isEmpty(),
        Source.CHECK,
        Kind.UNCHECKED,
        checks.skipped());
    applyChecks();
  }

  /** Checks that begin to fail during a start are no verdict. */
  private void applyChecks() {
    Condition verdict = checks.verdict();
    boolean failing = verdict != null && verdict.kind() == Kind.FAILING;
    boolean running =
        (failing || failsChecks) && hasLease(lease -> lease.hasBegun() && isWanted(lease));
    if (failsChecks
        && !running
        && hasLease(lease -> lease.hasBegun() && lease.phase() != Phase.STOPPED)) {
      return; // Checks that end with the lease must not clear the work that has failed them.
    }
    boolean started =
        running && hasLease(lease -> isWanted(lease) && !lease.start().isBefore(Stage.TOLERATED));
    failsChecks = failing && (started || (!checks.holdBackWork() && (failsChecks || !running)));
    boolean shown = failsChecks || checks.is(Source.CHECK, Kind.STARTING);
    conditions.set(
        CHECKS, verdict != null && shown ? List.of(verdict) : List.of(), checks.passedAt());
  }

  private static boolean isWanted(LeaseLifecycle lease) {
    return lease.isLive() && !lease.isReleaseRequested();
  }

  private boolean hasLease(Predicate<LeaseLifecycle> condition) {
    return leases.all().stream().anyMatch(condition);
  }

  // ------------------------------------------------------------------ queries

  /**
   * Returns whether the checks keep a start from succeeding. Those of both roles do so only after a
   * restart that has made them fail, because they may probe the program that is restarted.
   */
  boolean holdsBack(Start start) {
    return checks.holdBackWork()
        || (start.restartReason != null && checks.is(Source.CHECK, Kind.FAILING) && !failsChecks);
  }

  ConditionTable conditions() {
    return conditions;
  }

  CheckResults checks() {
    return checks;
  }

  Fitness fitness() {
    return Fitness.of(conditions.all());
  }

  Fitness fitnessWithoutPauses() {
    return conditions.fitnessWithout(PAUSES);
  }

  TrackRecord record() {
    return record;
  }

  String lastFailure() {
    return lastFailure;
  }

  HealthReport report() {
    String note = conditions.note().isEmpty() ? lastFailure : conditions.note();
    return new HealthReport(conditions.all(), note, restarts, restartDetail, startMillis);
  }

  private long provenAt() {
    return succeededAt == NanoTimes.NEVER || record.failures() == 0
        ? NanoTimes.NEVER
        : succeededAt + proofNanos;
  }

  long nextWake(long now) {
    long wake = Math.min(provenAt(), now < pausedUntil ? pausedUntil : NanoTimes.NEVER);
    return now < crashedUntil ? Math.min(wake, crashedUntil) : wake;
  }
}
