package io.baton.agent.internal.replication;

import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import java.util.concurrent.TimeUnit;

/** Notices a replica whose replay is far behind its log, whatever the reason. Not thread-safe. */
final class ReplayProgress {
  private static final int MAX_DELAY_SECONDS = 5;

  /** An offset that the replica had at {@link #sinceNanos}, and has not applied yet. */
  private long awaited;

  private long sinceNanos;
  private boolean behind;

  /** Handles a probe, and returns why replay is not prompt, or an empty string. */
  String onProbe(ReplicaCondition condition, long now) {
    ReplicaStatus status = condition.status();
    long applied = condition.applied().orElse(status.offset());
    boolean overdue = now - sinceNanos > TimeUnit.SECONDS.toNanos(MAX_DELAY_SECONDS);
    if (status.role() != ServiceRole.REPLICA || applied >= status.offset()) {
      behind = false;
      awaited = 0;
    } else if (applied >= awaited || awaited > status.offset()) {
      behind &= overdue;
      awaited = status.offset();
      sinceNanos = now;
    } else {
      behind |= overdue;
    }
    return behind && condition.replayProblem().isEmpty()
        ? "its replay is more than " + MAX_DELAY_SECONDS + " s behind its log"
        : condition.replayProblem();
  }
}
