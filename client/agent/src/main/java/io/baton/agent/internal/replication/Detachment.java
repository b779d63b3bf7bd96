package io.baton.agent.internal.replication;

import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;

/**
 * Tracks a service that stops receiving before its source of writes changes. Its next report then
 * has the exact offset at which the new source begins. Not thread-safe.
 */
final class Detachment {
  /** The epoch for which the service was last told to detach, with or without success. */
  private long attemptedEpoch;

  /** The same epoch, from when the call has succeeded until the next probe. */
  private long unprobedEpoch;

  private long probedEpoch;
  private String dataId = "";

  boolean isAttempted(long epoch) {
    return attemptedEpoch == epoch;
  }

  /** Records the end of the call. A new probe must follow. */
  void onCallEnded(long epoch, boolean succeeded) {
    attemptedEpoch = epoch;
    unprobedEpoch = succeeded ? epoch : 0;
    probedEpoch = 0;
  }

  void onProbe(ReplicaStatus status) {
    if (unprobedEpoch != 0 && status.role() == ServiceRole.REPLICA && !status.dataId().isEmpty()) {
      probedEpoch = unprobedEpoch;
      dataId = status.dataId();
    } else if (!status.dataId().isEmpty() && !status.dataId().equals(dataId)) {
      probedEpoch = 0;
    }
    unprobedEpoch = 0;
  }

  /**
   * Records that the copy may now change in a way that the primary of this epoch has not caused.
   */
  void keepOnlyFor(long epoch) {
    unprobedEpoch = unprobedEpoch == epoch ? epoch : 0;
    probedEpoch = probedEpoch == epoch ? epoch : 0;
  }

  /** Returns the epoch whose primary is the only source of changes to the probed copy, or 0. */
  long epoch() {
    return probedEpoch;
  }
}
