package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.replica.AbsentCopies;
import io.baton.coordinator.state.replica.FinalPosition;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.internal.MetadataKeys;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.ReplicationAssignment;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates what agents report about replicated data, and encodes its state for agents and
 * operators.
 */
public final class ReplicationCodec {
  private ReplicationCodec() {}

  static ReplicaReport decode(String field, io.baton.proto.v1.ReplicaReport wire) {
    String standbys = field + ".standby_offsets";
    byMember(standbys, wire.getStandbyOffsetsMap())
        .values()
        .forEach(offset -> FieldValidation.number(standbys, offset));
    return new ReplicaReport(
        FieldValidation.positive(field + ".sequence", wire.getSequence()),
        dataId(field + ".data_id", wire.getDataId()),
        FieldValidation.number(field + ".offset", wire.getOffset()),
        FieldValidation.number(field + ".source_epoch", wire.getSourceEpoch()),
        FieldValidation.number(field + ".position_request", wire.getPositionRequest()),
        FieldValidation.number(field + ".final_epoch", wire.getFinalEpoch()),
        FieldValidation.number(field + ".final_offset", wire.getFinalOffset()),
        wire.getStandbyOffsetsMap(),
        wire.getFollowing(),
        wire.hasDetails()
            ? ReplicaDetailsCodec.decode(field + ".details", wire.getDetails())
            : null);
  }

  static InSyncSet decode(String field, io.baton.proto.v1.InSyncSet wire) {
    String members = field + ".members";
    byMember(members, wire.getMembersMap()).values().forEach(id -> dataId(members, id));
    return new InSyncSet(
        FieldValidation.positive(field + ".epoch", wire.getEpoch()),
        FieldValidation.positive(field + ".sequence", wire.getSequence()),
        wire.getMembersMap(),
        FieldValidation.number(field + ".offset", wire.getOffset()));
  }

  private static String dataId(String field, String id) {
    return FieldValidation.text(field, id, StateLimits.MAX_DATA_ID_CHARS);
  }

  private static <T> Map<String, T> byMember(String field, Map<String, T> entries) {
    if (entries.size() > StateLimits.MAX_REPLICAS) {
      throw InvalidRequestException.field(
          field, "has " + entries.size() + " entries; the maximum is " + StateLimits.MAX_REPLICAS);
    }
    entries.keySet().forEach(member -> FieldValidation.name(field, member));
    return entries;
  }

  static ReplicationAssignment encode(ToAgent.Replication replication) {
    ReplicationAssignment.Builder wire =
        ReplicationAssignment.newBuilder()
            .setSynchronous(replication.synchronous())
            .setPositionRequest(replication.positionRequest())
            .setSyncTimeoutMillis(replication.syncTimeoutMillis())
            .putAllDataIds(replication.dataIds())
            .addAllFollowers(replication.followers());
    InSyncSet inSync = replication.inSync();
    wire.getInSyncBuilder()
        .setEpoch(inSync.epoch())
        .setSequence(inSync.sequence())
        .setOffset(inSync.offset())
        .putAllMembers(inSync.members());
    ToAgent.Active primary = replication.primary();
    if (primary != null) {
      wire.getPrimaryBuilder()
          .setEpoch(primary.epoch())
          .setMember(primary.member())
          .setAddress(primary.address())
          .setStarted(primary.started())
          .putAllMetadata(MetadataKeys.withoutSupported(primary.metadata()));
    }
    ReplicaDetailsCodec.encode(replication.details(), wire);
    return wire.build();
  }

  /** Returns the state of a group's replicated data, or empty if the group has no replication. */
  public static Optional<GroupReplication> encode(ClusterState state, Group group) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return Optional.empty();
    }
    Lineage latest = data.lineages().latest();
    GroupReplication.Builder wire =
        GroupReplication.newBuilder()
            .setModeValue((int) group.info().spec().setting(GroupSetting.REPLICATION))
            .setLineage(latest.epoch())
            .setPrimary(latest.primary())
            .setOffset(latest.highestOffset());
    data.replicas()
        .keySet()
        .forEach(member -> replica(state, group, member).ifPresent(wire::addReplicas));
    for (Member member : group.members().values()) {
      ReplicaRecord record = data.replica(member.id());
      String warning = record.reportOf(member).details().warning();
      if (!record.hasData() && !warning.isEmpty()) {
        wire.putWarningsWithoutCopy(member.id(), warning);
      }
    }
    FinalPosition last = data.succession().finalPosition();
    if (last != null && !group.hasLeases()) {
      last.offset().ifPresent(wire::setFinalOffset);
    }
    return Optional.of(wire.build());
  }

  /** Returns the record of a member's copy, or empty if there is none. */
  static Optional<Replica> replica(ClusterState state, Group group, String id) {
    ReplicatedData data = group.replication();
    if (data == null || !data.replica(id).hasData()) {
      return Optional.empty();
    }
    ReplicaRecord replica = data.replica(id);
    Member member = group.member(id);
    Replica.Builder wire =
        Replica.newBuilder()
            .setMember(replica.member())
            .setDataId(replica.dataId())
            .setLineage(replica.lineage())
            .setOffset(replica.offset())
            .setPresent(member != null)
            .setInSync(data.inSync().contains(id))
            .setFollowing(
                member != null && isFollowing(group.lease(0), member, replica.reportOf(member)));
    wire.setExpired(AbsentCopies.isExpired(state, group, replica));
    data.lag(replica).ifPresent(wire::setLag);
    ReplicaDetailsCodec.describe(
        replica, member, group.leases().anyMatch(lease -> lease.member().equals(id)), wire);
    return Optional.of(wire.build());
  }

  private static boolean isFollowing(@Nullable Lease lease, Member member, ReplicaReport report) {
    return lease != null
        && !lease.member().equals(member.id())
        && report.following()
        && report.sourceEpoch() == lease.epoch();
  }
}
