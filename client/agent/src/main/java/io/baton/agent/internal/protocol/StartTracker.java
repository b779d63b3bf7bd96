package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.Start.Stage;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;

/**
 * Decides when each {@link Start} of a member has succeeded, and when it has used up its allowance.
 *
 * <p>A start succeeds once its callback has returned and its checks have passed. Work that has no
 * such proof, and any work on a rollout's trial, must then last for a settle time, which the
 * allowance does not limit. Until then, the lease is reported as unconfirmed.
 */
final class StartTracker {
  /** A first start that is faster than this is not worth a report. */
  private static final long SLOW_NANOS = 5 * NanoTimes.SECOND;

  private static final String STARTING = "progress of the start";

  private final WorkFacts work;
  private final LeaseTable leases;
  private final CallbackQueue callbacks;
  private final MemberHealthState health;
  private final long trialNanos;
  private Standing standing = Standing.CLEAR;
  private boolean replicated;
  private boolean withoutCoordinators;
  private long settleNanos;
  private boolean checksReplaceSettling;
  private boolean working = true;

  StartTracker(
      WorkFacts work,
      LeaseTable leases,
      CallbackQueue callbacks,
      MemberHealthState health,
      long trialNanos) {
    this.work = work;
    this.leases = leases;
    this.callbacks = callbacks;
    this.health = health;
    this.trialNanos = trialNanos;
  }

  // ------------------------------------------------------------------ inputs

  void onAssigned(InboundMessage.Assignment assignment) {
    standing = assignment.standing();
    replicated = assignment.replication() != null;
  }

  /** While a lease rests on promises, nobody could grant it to another member. */
  void setOnPromises(boolean value) {
    withoutCoordinators = value;
  }

  void requireSettling(long nanos, boolean unlessChecked) {
    settleNanos = nanos;
    checksReplaceSettling = unlessChecked;
  }

  void setWorking(boolean value) {
    working = value;
  }

  /** Begins a new start under each running lease, and returns whether there is one. */
  boolean onRestart(String reason, long now) {
    boolean any = false;
    for (LeaseLifecycle lease : leases.all()) {
      if (lease.isStartingOrActive()) {
        lease.start(new Start(now, reason));
        if (replicated) { // A database limits its recovery by its own rules.
          lease.start().extendTo(NanoTimes.NEVER);
        }
        any = true;
      }
    }
    return any;
  }

  void onRelaunched(long now) {
    for (LeaseLifecycle lease : leases.all()) {
      if (lease.start().restartReason != null && !callbacks.isStarting(lease)) {
        onLaunched(lease, now);
      }
    }
  }

  void onLaunched(LeaseLifecycle lease, long now) {
    if (lease.start().stage == Stage.LAUNCHING) {
      lease.start().stage = Stage.CHECKING;
      applyChecks(lease, now);
    }
  }

  void onProgress(long now) {
    leases.all().forEach(lease -> lease.start().onProgress(now, allowance(lease)));
  }

  // ------------------------------------------------------------------ steps

  /** Makes a lease active if its checks have passed, or nobody gains by waiting for them. */
  void applyChecks(LeaseLifecycle lease, long now) {
    Start start = lease.start();
    if (!lease.isStartingOrActive() || start.stage == Stage.LAUNCHING) {
      return;
    }
    if (start.isBefore(Stage.SETTLING) && !health.holdsBack(start)) {
      start.stage = Stage.SETTLING;
    }
    boolean usedUp = hasNoReplacement() && now >= start.deadline(allowance(lease), false);
    if (lease.phase() == Phase.STARTING && (start.stage != Stage.CHECKING || usedUp)) {
      lease.opening(work.opensLater(lease));
      leases.onStarted(lease);
    }
  }

  /** Returns whether the start has failed because its time is up. */
  boolean hasTimedOut(LeaseLifecycle lease, long now) {
    Start start = lease.start();
    if (!isLimited(lease) || now < deadline(lease)) {
      return false;
    }
    start.onProgress(work.lastProgress(lease), allowance(lease));
    start.extendTo(callbacks.sharedDeadline(lease));
    if (now < deadline(lease)) {
      return false;
    }
    if (start.stage == Stage.CHECKING && hasNoReplacement() && health.checks().responding()) {
      start.stage = Stage.TOLERATED;
      return false;
    }
    return true;
  }

  /** Completes the starts that have settled, and reports one that is slow. */
  void settle(long now) {
    LeaseLifecycle slow = null;
    for (LeaseLifecycle lease : leases.all()) {
      if (lease.isStartingOrActive() && lease.start().stage == Stage.SETTLING) {
        settle(lease, now);
      }
      slow = now >= slowAt(lease) ? lease : slow;
    }
    slow = slow != null && leases.hasSucceededStart() ? null : slow;
    String text = slow == null ? "" : describe(slow.start());
    health.conditions().setIf(STARTING, slow != null, Source.WORK, Kind.STARTING, text);
  }

  private void settle(LeaseLifecycle lease, long now) {
    Start start = lease.start();
    long requiredNanos = requiredNanos();
    boolean trial = standing.needsTrial();
    boolean failing = (trial || standing.provisional()) && health.fitness().isUnhealthy();
    boolean idle = !working || (trial && health.conditions().has(Source.ROLE_REQUEST));
    boolean setBack = requiredNanos > 0 && (failing || idle);
    LeaseRelease release = lease.release();
    boolean givenUp = release != null && release.byHolder();
    start.setBack |= setBack;
    start.upSince = !working || lease.isOpening() ? NanoTimes.NEVER : Math.min(start.upSince, now);
    start.workingSince =
        setBack || givenUp || lease.isOpening()
            ? NanoTimes.NEVER
            : Math.min(start.workingSince, now);
    if (start.workingSince <= now - requiredNanos) {
      start.stage = Stage.SUCCEEDED;
      health.onStartSucceeded(Math.min(start.upSince, start.workingSince) - start.beganAt, now);
      lease.membership().reportAgain();
    }
  }

  private String describe(Start start) {
    String awaited =
        start.stage == Stage.CHECKING
            ? "waiting for its checks: " + health.checks().text()
            : "the start has not finished";
    return start.restartReason == null ? awaited : "restarted after: " + start.restartReason;
  }

  // ------------------------------------------------------------------ queries

  boolean isSetBack() {
    return leases.all().stream()
        .map(LeaseLifecycle::start)
        .filter(start -> start.stage != Stage.SUCCEEDED)
        .anyMatch(
            start -> start.setBack || start.restartReason != null || start.stage != Stage.SETTLING);
  }

  long nextWake(LeaseLifecycle lease, long now) {
    Start start = lease.start();
    long wake = slowAt(lease) > now ? slowAt(lease) : NanoTimes.NEVER;
    if (isLimited(lease)) {
      long usedUpAt = start.deadline(allowance(lease), false);
      wake = Math.min(wake, usedUpAt > now ? usedUpAt : deadline(lease));
    }
    boolean settling = lease.isStartingOrActive() && start.stage == Stage.SETTLING;
    return settling && start.workingSince != NanoTimes.NEVER
        ? Math.min(wake, start.workingSince + requiredNanos())
        : wake;
  }

  /** Returns from when the start is reported as unfinished. A mere settle time is not. */
  private long slowAt(LeaseLifecycle lease) {
    Start start = lease.start();
    if (!lease.isStartingOrActive()
        || lease.isReleaseRequested()
        || start.stage == Stage.TOLERATED
        || start.stage == Stage.SUCCEEDED) {
      return NanoTimes.NEVER;
    } else if (start.restartReason != null) {
      return start.beganAt;
    }
    return start.workingSince == NanoTimes.NEVER
        ? start.beganAt + Math.min(SLOW_NANOS, allowance(lease))
        : NanoTimes.NEVER;
  }

  /**
   * Returns whether the allowance applies. A release does not lift it for an {@code onActive} that
   * is still running. A program that does not ask for the role has nothing to start.
   */
  private boolean isLimited(LeaseLifecycle lease) {
    Start start = lease.start();
    if (lease.phase() == Phase.WAITING || lease.isOpening() || callbacks.isStarting(lease)) {
      return true;
    } else if (!lease.isStartingOrActive() || lease.isReleaseRequested()) {
      return false;
    }
    return start.stage == Stage.SETTLING
        ? !working && requiredNanos() > 0 && !health.conditions().has(Source.ROLE_REQUEST)
        : start.isBefore(Stage.TOLERATED);
  }

  private long deadline(LeaseLifecycle lease) {
    return lease.start().deadline(allowance(lease), lease.hasBegun() && hasNoReplacement());
  }

  private boolean hasNoReplacement() {
    return standing.noReplacement() || withoutCoordinators;
  }

  private static long allowance(LeaseLifecycle lease) {
    return lease.membership().promoteNanos();
  }

  private long requiredNanos() {
    long own = checksReplaceSettling && health.checks().probesWork() ? 0 : settleNanos;
    return standing.needsTrial() ? Math.max(trialNanos, own) : own;
  }
}
