package io.baton.coordinator.service;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a leader that cannot commit should step down (protocol rule 10). It should if it
 * has no contact with a majority, or if a majority has written entries that its own disk has not.
 * If the disks of all coordinators stall, the leader stays, because no other leader would do
 * better.
 */
final class StepDownPolicy {
  private final long electionMillisMax;

  StepDownPolicy(long electionMillisMax) {
    this.electionMillisMax = electionMillisMax;
  }

  /** Returns whether the oldest unapplied round is old enough to consider stepping down. */
  boolean isStalled(long oldestUnappliedNanos) {
    return oldestUnappliedNanos > TimeUnit.MILLISECONDS.toNanos(electionMillisMax);
  }

  /**
   * Returns the reason to step down, if there is one. Call this only if {@link #isStalled} returned
   * true.
   */
  Optional<String> reason(LogStatus log) {
    if (log.role() != LogStatus.RaftRole.LEADER) {
      return Optional.empty();
    }
    long voters = 1 + log.peers().stream().filter(LogStatus.PeerStatus::voter).count();
    long majority = voters / 2 + 1;
    long reachable =
        1 + log.peers().stream().filter(p -> p.voter() && isRecent(p.silentMillis())).count();
    if (reachable < majority) {
      return Optional.of(
          "no contact with a majority: only "
              + reachable
              + " of "
              + voters
              + " voters are reachable, including this one");
    }
    List<Long> outgoing = log.outgoingSilentMillis();
    if (!outgoing.isEmpty()
        && 2 * outgoing.stream().filter(this::isRecent).count() <= outgoing.size()) {
      return Optional.of("no contact with a majority of the outgoing voters");
    }
    long ahead =
        log.peers().stream().filter(p -> p.voter() && p.matchIndex() > log.flushedIndex()).count();
    return ahead >= majority
        ? Optional.of(
            "the local disk has stalled at log index "
                + log.flushedIndex()
                + " while a majority is ahead")
        : Optional.empty();
  }

  private boolean isRecent(long silentMillis) {
    return silentMillis >= 0 && silentMillis <= electionMillisMax;
  }
}
