package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.fitness.TrackRecord;
import org.jspecify.annotations.Nullable;

/**
 * One start of the work under a lease: after the grant, or a restart in place. A lease that waits
 * for its callback has one too, which limits that wait. See {@link StartTracker}.
 */
final class Start {
  private static final long MAX_NANOS = TrackRecord.MAX_ALLOWANCE_MILLIS * NanoTimes.MILLI;

  /** The stages, in their order. */
  enum Stage {
    /** The callback has not returned, or the restarted program is not running yet. */
    LAUNCHING,
    /** The checks have not passed yet. */
    CHECKING,
    /** The checks have had all the time there is, and fail although the program responds. */
    TOLERATED,
    /** The task has yet to open, or the settle time to pass. */
    SETTLING,
    SUCCEEDED
  }

  final long beganAt;

  /** Why the work was restarted, or null for the first start under the lease. */
  final @Nullable String restartReason;

  Stage stage = Stage.LAUNCHING;

  /** Since when the work has run without a setback, or {@link NanoTimes#NEVER}. */
  long workingSince = NanoTimes.NEVER;

  /** Since when the work has been up. Later waits, as for a trial's role request, are no start. */
  long upSince = NanoTimes.NEVER;

  boolean setBack;
  private long extendedTo = NanoTimes.DISTANT_PAST;
  private long cutOffAt = NanoTimes.NEVER;

  Start(long beganAt, @Nullable String restartReason) {
    this.beganAt = beganAt;
    this.restartReason = restartReason;
  }

  boolean isBefore(Stage other) {
    return stage.compareTo(other) < 0;
  }

  /** Lets the allowance count anew from the given time, within the limit of all starts. */
  void onProgress(long at, long allowanceNanos) {
    extendTo(Math.min(at + allowanceNanos, beganAt + MAX_NANOS));
  }

  void extendTo(long time) {
    extendedTo = Math.max(extendedTo, time);
  }

  /** Ends the start at the given time at the latest, whatever extends it. */
  void cutOffAt(long time) {
    cutOffAt = Math.min(cutOffAt, time);
  }

  /** Returns when the start fails, which is later if no other member could do better. */
  long deadline(long allowanceNanos, boolean noReplacement) {
    long nanos = noReplacement ? Math.max(allowanceNanos, MAX_NANOS) : allowanceNanos;
    return Math.min(cutOffAt, Math.max(beganAt + nanos, extendedTo));
  }
}
