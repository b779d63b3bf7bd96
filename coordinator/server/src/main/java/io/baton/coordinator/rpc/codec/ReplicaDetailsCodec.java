package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.replica.ReplicaActivity;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicaTask;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.ReplicaTaskKind;
import io.baton.proto.v1.ReplicationAssignment;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Converts the details in replication messages: lineages, tasks, activity and in-sync limits. */
public final class ReplicaDetailsCodec {
  private ReplicaDetailsCodec() {}

  /** Validates an agent's details. Kinds of tasks that only a later version knows are ignored. */
  static ReplicaDetails decode(String field, io.baton.proto.v1.ReplicaDetails wire) {
    return new ReplicaDetails(
        wire.hasAppliedOffset()
            ? OptionalLong.of(
                FieldValidation.number(field + ".applied_offset", wire.getAppliedOffset()))
            : OptionalLong.empty(),
        text(field + ".replay_problem", wire.getReplayProblem()),
        text(field + ".warning", wire.getWarning()),
        text(field + ".restart_reason", wire.getRestartReason()),
        wire.getDetaches(),
        FieldValidation.number(field + ".detached_for_epoch", wire.getDetachedForEpoch()),
        FieldValidation.number(field + ".next_source_epoch", wire.getNextSourceEpoch()),
        wire.getSupportedTasksList().stream().flatMap(kind -> decode(kind).stream()).toList(),
        FieldValidation.number(field + ".ended_task", wire.getEndedTask()),
        text(field + ".task_error", wire.getTaskError()),
        wire.hasActivity() ? decode(field + ".activity", wire.getActivity()) : null);
  }

  private static ReplicaActivity decode(String field, io.baton.proto.v1.ReplicaActivity wire) {
    return new ReplicaActivity(
        text(field + ".progress", wire.getProgress()),
        wire.getRestarting(),
        FieldValidation.number(field + ".prepared_revision", wire.getPreparedRevision()));
  }

  private static String text(String field, String value) {
    return FieldValidation.text(field, value, StateLimits.MAX_DETAIL_CHARS);
  }

  public static Optional<ReplicaTask.Kind> decode(ReplicaTaskKind kind) {
    return Arrays.stream(ReplicaTask.Kind.values()).filter(each -> encode(each) == kind).findAny();
  }

  private static ReplicaTaskKind encode(ReplicaTask.Kind kind) {
    return switch (kind) {
      case RESTART -> ReplicaTaskKind.REPLICA_TASK_KIND_RESTART;
      case RECLONE -> ReplicaTaskKind.REPLICA_TASK_KIND_RECLONE;
    };
  }

  static void encode(ToAgent.ReplicationDetails details, ReplicationAssignment.Builder wire) {
    wire.setAcceptsDetails(true)
        .setLineage(details.lineage())
        .setDetachedForEpoch(details.detachedForEpoch())
        .setNextSourceEpoch(details.nextSourceEpoch())
        .setMinInSync(details.minInSync())
        .setMaxInSync(details.maxInSync())
        .putAllSyncRanks(details.syncRanks())
        .addAllBuilding(details.availability().building())
        .setPrepareRevision(details.availability().prepareRevision())
        .setProgressDeadlines(details.availability().progressDeadlines())
        .setStallTimeoutMillis(details.availability().stallTimeoutMillis())
        .setLastStandbyTimeoutMillis(details.availability().lastStandbyTimeoutMillis());
    ReplicaTask task = details.task();
    if (task != null) {
      wire.getTaskBuilder().setKind(encode(task.kind())).setRevision(task.revision());
    }
  }

  /** A member without a copy is not among the replicas, so its readiness shows its progress. */
  static String readinessDetail(@Nullable ReplicatedData data, Member member) {
    String progress =
        data != null && data.isBuilding(member)
            ? data.replica(member.id()).lastReport().details().activity().progress()
            : "";
    return member.readinessDetail() + (progress.isEmpty() ? "" : " (" + progress + ")");
  }

  /** Adds what the copy's member currently reports. The lag must already be set. */
  static void describe(
      ReplicaRecord copy, @Nullable Member member, boolean isPrimary, Replica.Builder wire) {
    ReplicaReport report = member == null ? ReplicaReport.NONE : copy.reportOf(member);
    ReplicaDetails details = report.details();
    if (wire.hasLag()) {
      // What a primary has applied is not a lag, but only a bound on what it keeps.
      wire.setAppliedLag(
          wire.getLag() + (isPrimary ? 0 : report.offset() - report.appliedOffset()));
    }
    wire.setReplayProblem(details.replayProblem())
        .setWarning(details.warning())
        .setRestartReason(details.restartReason())
        .setProgress(details.activity().progress());
    details.supportedTasks().forEach(kind -> wire.addSupportedTasks(encode(kind)));
    ReplicaTask task = copy.task();
    if (task != null && member != null && member.joinRevision() == copy.joinRevision()) {
      boolean ended = details.endedTask() == task.revision();
      wire.getTaskBuilder()
          .setKind(encode(task.kind()))
          .setRevision(task.revision())
          .setEnded(ended)
          .setError(ended ? details.taskError() : "");
    }
  }
}
