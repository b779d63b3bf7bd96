package io.baton.coordinator.raft;

import io.baton.coordinator.raft.fitness.Fitness;
import io.baton.coordinator.service.port.LogStatus.PeerStatus;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Ranks the voters to which a leader can transfer its leadership. */
public final class SuccessorRanking {
  /** Until then, a process still compiles its code and opens its connections. */
  private static final long WARM_UP_MILLIS = 60_000;

  /** Healthy voters differ by the few entries that are on their way. */
  private static final long ENTRIES_IN_TRANSIT = 2;

  private SuccessorRanking() {}

  /**
   * Prefers voters that are replicating, then those that are fit to lead, then those that are up to
   * date. Among these, it avoids one that has only just started, as in a rolling restart: on a busy
   * machine, it may reach no follower in time.
   */
  static List<PeerStatus> bestFirst(
      List<PeerStatus> peers,
      RaftConfig.Elections elections,
      Function<String, Fitness> fitness,
      ToLongFunction<String> uptimeMillis) {
    long upToDate =
        peers.stream().mapToLong(PeerStatus::matchIndex).max().orElse(0) - ENTRIES_IN_TRANSIT;
    return peers.stream()
        .filter(PeerStatus::voter)
        .sorted(
            Comparator.comparing((PeerStatus peer) -> !isReplicating(peer, elections))
                .thenComparingInt(peer -> fitness.apply(peer.id()).rank())
                .thenComparingLong(peer -> -Math.min(peer.matchIndex(), upToDate))
                .thenComparingLong(
                    peer -> -Math.min(uptimeMillis.applyAsLong(peer.id()), WARM_UP_MILLIS))
                .thenComparing(PeerStatus::matchIndex, Comparator.reverseOrder())
                .thenComparingLong(PeerStatus::silentMillis)
                .thenComparing(PeerStatus::id))
        .toList();
  }

  /** Returns whether the voter has accepted this leader's entries, and has responded recently. */
  public static boolean isResponding(PeerStatus peer, RaftConfig.Elections elections) {
    return peer.matchIndex() >= 0 && peer.silentMillis() <= elections.maxMillis();
  }

  /** Returns whether the voter responds and keeps up, so that it helps to commit entries. */
  public static boolean isReplicating(PeerStatus peer, RaftConfig.Elections elections) {
    return isResponding(peer, elections) && !peer.lagging();
  }
}
