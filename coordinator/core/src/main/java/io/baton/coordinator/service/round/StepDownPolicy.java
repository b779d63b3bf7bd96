package io.baton.coordinator.service.round;

import io.baton.coordinator.service.port.LogStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Decides whether a leader that cannot commit should step down (protocol rule 10). It should if it
 * has no contact with a majority, or if a majority has written entries that its own disk has not.
 * If the disks of all coordinators stall, the leader stays, because no other leader would do
 * better.
 *
 * <p>An idle leader does not test the log in every tick. Heartbeats reveal a lost majority, and the
 * next renewal reveals a stalled disk. The worst case for a lease is a fault just before a renewal,
 * in which empty rounds would not help.
 */
public final class StepDownPolicy {
  private final long electionMillisMax;

  public StepDownPolicy(long electionMillisMax) {
    this.electionMillisMax = electionMillisMax;
  }

  /**
   * Returns the time without contact after which an idle leader tests the log with a round. That
   * round has the other half of the election timeout to commit.
   */
  public long probeNanos() {
    return TimeUnit.MILLISECONDS.toNanos(electionMillisMax / 2);
  }

  /** Returns whether a majority has missed heartbeats, so that an idle leader needs a round. */
  public boolean needsProbe(LogStatus log) {
    return lostContact(log, electionMillisMax / 2).isPresent();
  }

  /** Returns whether the oldest unapplied round is old enough to consider stepping down. */
  public boolean isStalled(long oldestUnappliedNanos) {
    return oldestUnappliedNanos > probeNanos();
  }

  /**
   * Returns the reason to step down, if there is one. Call this only if {@link #isStalled} returned
   * true.
   *
   * @param slowPeers whether the peers' disks are no better, according to {@link PeerPace}
   */
  public Optional<String> reason(LogStatus log, long oldestUnappliedNanos, boolean slowPeers) {
    if (log.role() != LogStatus.RaftRole.LEADER) {
      return Optional.empty();
    }
    boolean overdue = oldestUnappliedNanos > TimeUnit.MILLISECONDS.toNanos(electionMillisMax);
    return lostContact(log, electionMillisMax)
        .or(() -> overdue && !slowPeers ? stalledDisk(log) : Optional.empty());
  }

  private static Optional<String> lostContact(LogStatus log, long timeoutMillis) {
    Predicate<Long> recent = silentMillis -> silentMillis >= 0 && silentMillis <= timeoutMillis;
    long reachable =
        1 + log.peers().stream().filter(p -> p.voter() && recent.test(p.silentMillis())).count();
    if (2 * reachable <= voters(log)) {
      return Optional.of(
          "no contact with a majority: only "
              + reachable
              + " of "
              + voters(log)
              + " voters are reachable, including this one");
    }
    List<Long> outgoing = log.outgoingSilentMillis();
    return !outgoing.isEmpty() && 2 * outgoing.stream().filter(recent).count() <= outgoing.size()
        ? Optional.of("no contact with a majority of the outgoing voters")
        : Optional.empty();
  }

  private static Optional<String> stalledDisk(LogStatus log) {
    long ahead =
        log.peers().stream().filter(p -> p.voter() && p.matchIndex() > log.flushedIndex()).count();
    return 2 * ahead > voters(log)
        ? Optional.of(
            "the local disk has stalled at log index "
                + log.flushedIndex()
                + " while a majority is ahead")
        : Optional.empty();
  }

  static long voters(LogStatus log) {
    return 1 + log.peers().stream().filter(LogStatus.PeerStatus::voter).count();
  }
}
