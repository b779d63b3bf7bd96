package io.baton.coordinator.raft.snapshot;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the leader's install-snapshot notification locally, to work around Ratis pitfall 30. A
 * follower loads a fetched snapshot only when it receives the notification again, and accepts no
 * entries until then. But the leader stops sending the notification if, in the meantime, the
 * follower has reported an index that the leader's log still contains. Each side would then wait
 * for the other.
 */
public final class SnapshotInstallReminder {
  private final RaftServer.Division division;
  private final TermIndex firstInLog;
  private @Nullable LeaderTerm last;

  /**
   * Creates a reminder for one snapshot.
   *
   * @param firstInLog the first entry of the leader's log, as given in its notification
   */
  public SnapshotInstallReminder(RaftServer.Division division, TermIndex firstInLog) {
    this.division = division;
    this.firstInLog = firstInLog;
  }

  /** The leader and term that this coordinator follows. The two are not read atomically. */
  private record LeaderTerm(RaftPeerId leader, long term) {}

  /**
   * Sends the notification if the leader and term are unchanged since the previous call. A new term
   * can briefly be seen together with the previous leader, and Ratis would accept that coordinator
   * as the new term's leader. Blocks while the snapshot is loaded.
   */
  public void remind() throws IOException {
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = info.getLeaderId();
    LeaderTerm current =
        leader == null || !info.isFollower() ? null : new LeaderTerm(leader, info.getCurrentTerm());
    if (current != null && current.equals(last)) {
      var _ = division.getRaftServer().installSnapshot(notification(current));
    }
    last = current;
  }

  private InstallSnapshotRequestProto notification(LeaderTerm leaderTerm) {
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(leaderTerm.leader().toByteString())
                .setReplyId(division.getId().toByteString())
                .setRaftGroupId(
                    ProtoUtils.toRaftGroupIdProtoBuilder(division.getGroup().getGroupId())))
        .setLeaderTerm(leaderTerm.term())
        .setNotification(
            NotificationProto.newBuilder().setFirstAvailableTermIndex(firstInLog.toProto()))
        .build();
  }
}
