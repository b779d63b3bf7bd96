package io.baton.agent.internal.protocol.health;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.WorkFacts;
import io.baton.agent.internal.protocol.health.WorkTimes.Stop;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records when a member's work in one group last stopped and started, for the coordinators' record
 * of an incident. No decision reads it.
 *
 * <p>A stop has two bounds. If in doubt, the time at which the work last ran is too early or
 * unknown, and the time at which it had stopped is too late.
 */
public final class WorkTimeline {
  /** Work that has started, and is not known to have stopped. */
  private static final class Run {
    final long upSince;
    final long startedAt;

    /** When the lease stopped admitting work. */
    long endingSince = NanoTimes.NEVER;

    /** The earliest time that evidence against this run has named. */
    long doubtedSince = NanoTimes.NEVER;

    /** The lease's deadline, if the process was paused then and the work obeys the deadline. */
    long gatedAt = NanoTimes.NEVER;

    Run(long upSince, long startedAt) {
      this.upSince = upSince;
      this.startedAt = startedAt;
    }
  }

  private final WorkFacts work;
  private final ProcessPauses pauses;
  private final Map<LeaseLifecycle, Run> runs = new LinkedHashMap<>(0);
  private @Nullable Stop stop;
  private long startEpoch;
  private long startedAt;
  private long uncertainNanos;
  private long checkFailedAt = NanoTimes.NEVER;

  /** The evidence of the previous update, because the input that stops the work may clear it. */
  private long previousEvidence = NanoTimes.NEVER;

  public WorkTimeline(WorkFacts work, ProcessPauses pauses) {
    this.work = work;
    this.pauses = pauses;
  }

  /** Records that the clock has missed a pause, so that all earlier times seem too recent. */
  public void onUnmeasuredPause() {
    stop = stop == null ? null : new Stop(stop.epoch(), WorkTimes.UNKNOWN, stop.stoppedAt());
    runs.values().stream()
        .filter(run -> run.endingSince != NanoTimes.NEVER)
        .forEach(run -> run.endingSince = WorkTimes.UNKNOWN);
  }

  /** Records when work that is about to be stopped has last run. An epoch of 0 means all work. */
  public void onLastWorked(long epoch, long time) {
    runs.forEach((lease, run) -> {
      if (epoch == 0 || epoch == lease.epoch()) {
        run.doubtedSince = Math.min(run.doubtedSince, time);
      }
    });
  }

  /** Records that the checks of the work have not passed. It may run from then on. */
  public void onChecksHoldBack(long now) {
    checkFailedAt = now;
  }

  /** Follows the leases after an input, and returns whether any work has stopped. */
  public boolean update(Collection<LeaseLifecycle> leases, ConditionTable conditions, long now) {
    boolean broken = conditions.stopsWork();
    long evidence = Math.min(previousEvidence, conditions.lastWorkedAt());
    previousEvidence = conditions.lastWorkedAt();
    boolean stopped =
        !runs.isEmpty()
            && runs.entrySet()
                .removeIf(
                    each -> hasStopped(each.getKey(), each.getValue(), broken, evidence, now));
    for (LeaseLifecycle lease : leases) {
      long upSince = lease.upSince();
      if (!broken && admitsWork(lease) && upSince != NanoTimes.NEVER && !runs.containsKey(lease)) {
        // The finding of a hang can outlast the restart that has ended it.
        boolean restarted = lease.isRestarted() && stop != null && upSince > stop.stoppedAt();
        long earliest = earliestWork(lease);
        startEpoch = lease.epoch();
        startedAt = restarted ? upSince : now;
        uncertainNanos = startedAt - Math.min(startedAt, earliest);
        runs.put(lease, new Run(upSince, startedAt));
      }
    }
    return stopped;
  }

  /** A callback can begin the work at any time, but a check that fails shows that it has not. */
  private long earliestWork(LeaseLifecycle lease) {
    if (lease.epoch() <= startEpoch || lease.isRestarted()) {
      return checkFailedAt;
    }
    return checkFailedAt == NanoTimes.NEVER
        ? lease.startBeganAt()
        : Math.max(checkFailedAt, lease.startBeganAt());
  }

  private boolean hasStopped(
      LeaseLifecycle lease, Run run, boolean broken, long evidence, long now) {
    // Work that seems to hang after the end of its lease may just be slow to stop.
    boolean failed = lease.isStartingOrActive() && (broken || lease.upSince() != run.upSince);
    if (admitsWork(lease) && !failed) {
      run.endingSince = NanoTimes.NEVER; // A release can be withdrawn.
      return false;
    }
    long awakeFrom = pauses.awakeFrom();
    if (run.endingSince == NanoTimes.NEVER) {
      long pausedFrom = pauses.pausedFrom();
      // Under hold-if-fenced, a successor can have fenced the work at any time after the deadline.
      long validUntil = Math.min(now, lease.validUntilBeforeEnd());
      boolean paused = validUntil < awakeFrom && validUntil >= pausedFrom;
      run.endingSince = Math.min(evidence, paused ? pausedFrom : validUntil);
      if (paused && validUntil < now && work.stopsAtDeadline(lease)) {
        run.gatedAt = validUntil;
      }
    } else if (failed) {
      run.endingSince = Math.min(run.endingSince, evidence);
    }
    if (!failed && lease.phase() != Phase.STOPPED) {
      return false;
    }
    long last = Math.min(run.endingSince, run.doubtedSince);
    long stoppedAt = now < awakeFrom ? Math.max(run.startedAt, Math.min(run.gatedAt, now)) : now;
    last = last == WorkTimes.UNKNOWN ? last : Math.clamp(last, run.startedAt, stoppedAt);
    stop = new Stop(lease.epoch(), last, stoppedAt);
    return true;
  }

  private static boolean admitsWork(LeaseLifecycle lease) {
    return lease.isStartingOrActive() && !lease.isReleaseRequested();
  }

  /** Returns the times for a report, or null if no work has ever started. */
  public @Nullable WorkTimes times(long now) {
    return startEpoch == 0 ? null : new WorkTimes(stop, startEpoch, startedAt, uncertainNanos, now);
  }
}
