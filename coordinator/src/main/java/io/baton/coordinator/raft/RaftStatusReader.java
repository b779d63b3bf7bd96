package io.baton.coordinator.raft;

import io.baton.coordinator.service.LogStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** Reads the log's status off a division of Ratis. Any thread; nothing blocks. */
final class RaftStatusReader {
  /** While a first start still waits for the others. */
  static final LogStatus NOT_STARTED =
      new LogStatus(LogStatus.RaftRole.UNKNOWN, 0, "", -1, -1, -1, List.of());

  private RaftStatusReader() {}

  static LogStatus read(RaftServer.Division division) {
    DivisionInfo info = division.getInfo();
    RaftLog log = division.getRaftLog();
    RaftPeerId leader = info.getLeaderId();
    return new LogStatus(
        role(info.getCurrentRole()),
        info.getCurrentTerm(),
        leader == null ? "" : leader.toString(),
        info.getLastAppliedIndex(),
        Math.max(log.getLastCommittedIndex(), committedByLeader(division).orElse(-1)),
        log.getFlushIndex(),
        peers(division));
  }

  /** Followers learn it with the first entries or heartbeat that fit their log. */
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

  private static LogStatus.RaftRole role(@Nullable RaftPeerRole role) {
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

  private static List<LogStatus.LogCopy> peers(RaftServer.Division division) {
    Map<String, Follower> followers = followers(division.getInfo());
    List<LogStatus.LogCopy> peers = new ArrayList<>();
    for (RaftPeer peer : division.getRaftConf().getAllPeers()) {
      String id = peer.getId().toString();
      if (!peer.getId().equals(division.getId())) {
        Follower follower = followers.getOrDefault(id, Follower.UNKNOWN);
        peers.add(
            new LogStatus.LogCopy(
                id, peer.getAddress(), true, follower.matchIndex(), follower.silentMillis()));
      }
    }
    return peers;
  }

  private record Follower(long matchIndex, long silentMillis) {
    static final Follower UNKNOWN = new Follower(-1, -1);
  }

  /**
   * Ratis gives indices and ids apart, in one order; while a change of members parts them, neither
   * is told.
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
