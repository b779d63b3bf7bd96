package io.baton.agent.internal.grpc;

import io.baton.agent.internal.protocol.replica.Availability;
import io.baton.agent.internal.protocol.replica.InSyncSet;
import io.baton.agent.internal.protocol.replica.ReplicaDetails;
import io.baton.agent.internal.protocol.replica.ReplicaReport;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.replica.ViewDetails;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.proto.v1.ReplicaTaskKind;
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
        assignment.hasPrimary() ? InboundCodec.activeMember(assignment.getPrimary()) : null,
        details(assignment));
  }

  private static ViewDetails details(ReplicationAssignment assignment) {
    long revision = assignment.getTask().getRevision();
    return new ViewDetails(
        true,
        assignment.getLineage(),
        assignment.getDetachedForEpoch(),
        assignment.getNextSourceEpoch(),
        assignment.getMinInSync(),
        assignment.getMaxInSync(),
        assignment.getSyncRanksMap(),
        switch (assignment.getTask().getKind()) {
          case REPLICA_TASK_KIND_RESTART ->
              new ViewDetails.Task(ReplicaOperations.Kind.RESTART, revision);
          case REPLICA_TASK_KIND_RECLONE ->
              new ViewDetails.Task(ReplicaOperations.Kind.RECLONE, revision);
          default -> null;
        },
        new Availability(
            Set.copyOf(assignment.getBuildingList()),
            assignment.getPrepareRevision(),
            assignment.getProgressDeadlines(),
            assignment.getStallTimeoutMillis(),
            assignment.getLastStandbyTimeoutMillis()));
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
    io.baton.proto.v1.ReplicaReport.Builder wire = io.baton.proto.v1.ReplicaReport.newBuilder();
    ReplicaDetails details = report.details();
    if (details != null) {
      wire.setDetails(encode(details));
    }
    return wire.setSequence(report.sequence())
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

  private static io.baton.proto.v1.ReplicaDetails encode(ReplicaDetails details) {
    io.baton.proto.v1.ReplicaDetails.Builder wire =
        io.baton.proto.v1.ReplicaDetails.newBuilder()
            .setReplayProblem(OutboundCodec.truncate(details.replayProblem()))
            .setWarning(OutboundCodec.truncate(details.warning()))
            .setRestartReason(OutboundCodec.truncate(details.restartReason()))
            .setDetachedForEpoch(details.detachedForEpoch())
            .setNextSourceEpoch(details.nextSourceEpoch())
            .setEndedTask(details.endedTask())
            .setTaskError(OutboundCodec.truncate(details.taskError()));
    wire.getActivityBuilder()
        .setProgress(OutboundCodec.truncate(details.activity().progress()))
        .setRestarting(details.activity().restarting())
        .setPreparedRevision(details.activity().preparedRevision());
    details.appliedOffset().ifPresent(wire::setAppliedOffset);
    for (ReplicaOperations.Kind kind : details.operations()) {
      switch (kind) {
        case DETACH -> wire.setDetaches(true);
        case RESTART -> wire.addSupportedTasks(ReplicaTaskKind.REPLICA_TASK_KIND_RESTART);
        case RECLONE -> wire.addSupportedTasks(ReplicaTaskKind.REPLICA_TASK_KIND_RECLONE);
      }
    }
    return wire.build();
  }
}
