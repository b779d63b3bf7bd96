package io.baton.coordinator.service.port;

import java.util.List;
import java.util.Map;

/**
 * The status of the local Raft log and, on the leader, of its peers.
 *
 * @param leaderId the leader's id, or an empty string if no leader is known
 * @param appliedTerm the term of the last applied entry
 * @param committedIndex the last entry known to be committed, including by the leader's report
 * @param flushedIndex the last entry on this coordinator's own disk
 * @param peers the other coordinators in the Raft configuration; on a follower, this information is
 *     normally incomplete
 * @param outgoingSilentMillis on a leader in joint consensus, the time since each voter of the
 *     previous configuration responded (0 for the leader itself, -1 if unknown); otherwise empty
 * @param stateVerdicts the latest result of the state comparison by coordinator id, for the voters
 *     that have been compared
 */
public record LogStatus(
    RaftRole role,
    long term,
    String leaderId,
    long appliedIndex,
    long appliedTerm,
    long committedIndex,
    long flushedIndex,
    List<PeerStatus> peers,
    List<Long> outgoingSilentMillis,
    Map<String, StateVerdict> stateVerdicts) {
  public LogStatus {
    peers = List.copyOf(peers);
    outgoingSilentMillis = List.copyOf(outgoingSilentMillis);
    stateVerdicts = Map.copyOf(stateVerdicts);
  }

  /** Creates the status of a log whose leader and voters are not changing. */
  public LogStatus(
      RaftRole role,
      long term,
      String leaderId,
      long appliedIndex,
      long committedIndex,
      long flushedIndex,
      List<PeerStatus> peers) {
    this(
        role,
        term,
        leaderId,
        appliedIndex,
        term,
        committedIndex,
        flushedIndex,
        peers,
        List.of(),
        Map.of());
  }

  /** Returns whether a majority of all voters agrees on another state than this coordinator's. */
  public boolean hasDiverged(String id) {
    StateVerdict verdict = stateVerdicts.get(id);
    return verdict != null && verdict.isContradicted();
  }

  /** The roles of a Raft server. */
  public enum RaftRole {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    LISTENER,
    UNKNOWN
  }

  /**
   * The replication status of another coordinator.
   *
   * @param matchIndex the last entry known to be on its disk, or -1 if this coordinator is not the
   *     leader
   * @param silentMillis the time since it last responded to the leader, or -1 if this coordinator
   *     is not the leader
   * @param lagging whether it lacks entries that were committed so long ago that load does not
   *     explain it; false if this coordinator is not the leader
   */
  public record PeerStatus(
      String id,
      String raftAddress,
      boolean voter,
      long matchIndex,
      long silentMillis,
      boolean lagging) {
    private static final long UNREACHABLE_MILLIS = 2_000;

    /** Returns whether the peer has not responded to the leader for several heartbeats. */
    public boolean isUnreachable() {
      return silentMillis > UNREACHABLE_MILLIS;
    }
  }
}
