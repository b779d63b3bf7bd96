package io.baton.agent.internal.grpc;

import io.baton.agent.internal.protocol.replica.InSyncSet;
import io.baton.agent.internal.protocol.replica.ReplicaReport;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.proto.v1.ReplicationAssignment;
import java.util.Set;

/** Converts the messages about replicated data from and to protobuf. */
final class ReplicationCodec {
  private ReplicationCodec() {}

  static ReplicationView decode(ReplicationAssignment assignment) {
    io.baton.proto.v1.InSyncSet set = assignment.getInSync();
    return new ReplicationView(
        assignment.getSynchronous(),
        assignment.getPositionRequest(),
        new InSyncSet(set.getEpoch(), set.getSequence(), set.getMembersMap(), set.getOffset()),
        assignment.getDataIdsMap(),
        Set.copyOf(assignment.getFollowersList()),
        assignment.getSyncTimeoutMillis(),
        assignment.hasPrimary() ? InboundCodec.activeMember(assignment.getPrimary()) : null);
  }

  static io.baton.proto.v1.InSyncSet encode(InSyncSet set) {
    return io.baton.proto.v1.InSyncSet.newBuilder()
        .setEpoch(set.epoch())
        .setSequence(set.sequence())
        .putAllMembers(set.members())
        .setOffset(set.offset())
        .build();
  }

  static io.baton.proto.v1.ReplicaReport encode(ReplicaReport report) {
    return io.baton.proto.v1.ReplicaReport.newBuilder()
        .setSequence(report.sequence())
        .setDataId(report.dataId())
        .setOffset(report.offset())
        .setSourceEpoch(report.sourceEpoch())
        .setFollowing(report.following())
        .setPositionRequest(report.positionRequest())
        .setFinalEpoch(report.finalEpoch())
        .setFinalOffset(report.finalOffset())
        .putAllStandbyOffsets(report.standbyOffsets())
        .build();
  }
}
