package io.baton.coordinator.raft;

import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.StateVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Raft status from a Ratis division. Does not block, and may be called from any thread.
 * To recognize lagging followers, a leader must read its status regularly, which {@code PeerPoller}
 * does.
 */
final class RaftStatusReader {
  /** The status before Ratis has started, for example while waiting for peers to bootstrap. */
  static final LogStatus NOT_STARTED =
      new LogStatus(LogStatus.RaftRole.UNKNOWN, 0, "", -1, -1, -1, List.of());

  private final CommitHistory commits = new CommitHistory();
  private volatile Map<String, StateVerdict> stateVerdicts = Map.of();

  void setStateVerdicts(Map<String, StateVerdict> verdicts) {
    stateVerdicts = Map.copyOf(verdicts);
  }

  LogStatus read(RaftServer.Division division) {
    DivisionInfo info = division.getInfo();
    RaftLog log = division.getRaftLog();
    RaftPeerId leader = info.getLeaderId();
    TermIndex applied = division.getStateMachine().getLastAppliedTermIndex();
    return new LogStatus(
        role(info.getCurrentRole()),
        info.getCurrentTerm(),
        leader == null ? "" : RaftPeers.name(leader),
        applied.getIndex(),
        applied.getTerm(),
        Math.max(log.getLastCommittedIndex(), committedByLeader(division).orElse(-1)),
        log.getFlushIndex(),
        peers(division),
        outgoingSilentMillis(division),
        stateVerdicts);
  }

  /**
   * Returns the leader's commit index, if known. A follower learns it from the first entries or
   * heartbeat that match its log.
   */
  static OptionalLong committedByLeader(RaftServer.Division division) {
    RaftPeerId leader = division.getInfo().getLeaderId();
    if (leader == null) {
      return OptionalLong.empty();
    }
    return division.getCommitInfos().stream()
        .filter(info -> info.getServer().getId().equals(leader.toByteString()))
        .mapToLong(CommitInfoProto::getCommitIndex)
        .findFirst();
  }

  static LogStatus.RaftRole role(@Nullable RaftPeerRole role) {
    if (role == null) {
      return LogStatus.RaftRole.UNKNOWN;
    }
    return switch (role) {
      case LEADER -> LogStatus.RaftRole.LEADER;
      case FOLLOWER -> LogStatus.RaftRole.FOLLOWER;
      case CANDIDATE -> LogStatus.RaftRole.CANDIDATE;
      case LISTENER -> LogStatus.RaftRole.LISTENER;
      case UNRECOGNIZED -> LogStatus.RaftRole.UNKNOWN;
    };
  }

  private long overdueIndex(RaftServer.Division division) {
    DivisionInfo info = division.getInfo();
    return info.isLeader()
        ? commits.observe(
            info.getCurrentTerm(), division.getRaftLog().getLastCommittedIndex(), System.nanoTime())
        : -1;
  }

  private List<LogStatus.PeerStatus> peers(RaftServer.Division division) {
    long overdueIndex = overdueIndex(division);
    Map<String, Follower> followers = followers(division.getInfo());
    List<LogStatus.PeerStatus> peers = new ArrayList<>();
    // During a rejoin, the previous voters have another directory under the same name.
    RaftConfiguration configuration = division.getRaftConf();
    List<RaftPeer> voters = new ArrayList<>(configuration.getCurrentPeers());
    voters.addAll(configuration.getPreviousPeers());
    Set<String> seen = new HashSet<>(Set.of(RaftPeers.name(division.getId())));
    for (RaftPeer peer : voters) {
      String id = RaftPeers.name(peer.getId());
      if (seen.add(id)) {
        Follower follower = followers.getOrDefault(peer.getId().toString(), Follower.UNKNOWN);
        peers.add(
            new LogStatus.PeerStatus(
                id,
                peer.getAddress(),
                true,
                follower.matchIndex(),
                follower.silentMillis(),
                follower.lacks(overdueIndex)));
      }
    }
    return peers;
  }

  private static List<Long> outgoingSilentMillis(RaftServer.Division division) {
    Collection<RaftPeer> outgoing = division.getRaftConf().getPreviousPeers();
    if (outgoing.isEmpty() || !division.getInfo().isLeader()) {
      return List.of();
    }
    Map<String, Follower> followers = followers(division.getInfo());
    return outgoing.stream()
        .map(RaftPeer::getId)
        .map(id ->
            id.equals(division.getId())
                ? 0
                : followers.getOrDefault(id.toString(), Follower.UNKNOWN).silentMillis())
        .toList();
  }

  private record Follower(long matchIndex, long silentMillis) {
    static final Follower UNKNOWN = new Follower(-1, -1);

    boolean lacks(long index) {
      return silentMillis >= 0 && matchIndex < index;
    }
  }

  /**
   * Returns the leader's view of its followers, by id. Ratis returns match indices and ids as
   * separate lists in the same order. If a membership change makes their lengths differ, the result
   * is empty.
   */
  private static Map<String, Follower> followers(DivisionInfo info) {
    if (!info.isLeader()) {
      return Map.of();
    }
    long[] matchIndices = info.getFollowerMatchIndices();
    List<ServerRpcProto> followers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    if (matchIndices == null || matchIndices.length != followers.size()) {
      return Map.of();
    }
    Map<String, Follower> byId = new HashMap<>();
    for (int i = 0; i < matchIndices.length; i++) {
      ServerRpcProto follower = followers.get(i);
      byId.put(
          follower.getId().getId().toStringUtf8(),
          new Follower(matchIndices[i], follower.getLastRpcElapsedTimeMs()));
    }
    return byId;
  }
}
