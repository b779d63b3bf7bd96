package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.FinalPosition;
import io.baton.coordinator.state.model.InSyncSet;
import io.baton.coordinator.state.model.Lineage;
import io.baton.coordinator.state.model.LineageHistory;
import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicaReport;
import io.baton.coordinator.state.model.ReplicatedData;
import io.baton.coordinator.state.model.Succession;
import io.baton.disk.v1.LineageImage;
import io.baton.disk.v1.ReplicaImage;
import io.baton.disk.v1.ReplicationImage;
import io.baton.disk.v1.StoredInSyncSet;
import io.baton.disk.v1.StoredReplicaReport;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Converts the state and the reports of replicated data to and from their stored form. */
final class StoredReplicationCodec {
  private StoredReplicationCodec() {}

  static ReplicationImage encode(ReplicatedData data) {
    Succession succession = data.succession();
    ReplicationImage.Builder image =
        ReplicationImage.newBuilder()
            .setGroup(data.group())
            .setInSync(encode(data.inSync()))
            .setPositionRequest(succession.positionRequest())
            .setAcceptedMembership(succession.acceptedMembership())
            .setUnverified(succession.unverified());
    data.replicas().values().forEach(replica -> image.addReplicas(encode(replica)));
    data.lineages().all().forEach(lineage -> image.addLineages(encode(lineage)));
    FinalPosition last = succession.finalPosition();
    if (last != null) {
      image.setFinalLease(SlotCodec.encode(last.lease()));
      last.offset().ifPresent(image::setFinalOffset);
    }
    return image.build();
  }

  private static ReplicaImage encode(ReplicaRecord replica) {
    return ReplicaImage.newBuilder()
        .setMember(replica.member())
        .setDataId(replica.dataId())
        .setLineage(replica.lineage())
        .setOffset(replica.offset())
        .setJoinRevision(replica.joinRevision())
        .setLastReport(encode(replica.lastReport()))
        .build();
  }

  private static LineageImage encode(Lineage lineage) {
    LineageImage.Builder image =
        LineageImage.newBuilder()
            .setEpoch(lineage.epoch())
            .setPrimary(lineage.primary())
            .setParent(lineage.parent())
            .setForkOffset(lineage.forkOffset())
            .setHighestOffset(lineage.highestOffset());
    lineage.startOffset().ifPresent(image::setStartOffset);
    return image.build();
  }

  static StoredReplicaReport encode(ReplicaReport report) {
    StoredReplicaReport.Builder image =
        StoredReplicaReport.newBuilder()
            .setSequence(report.sequence())
            .setDataId(report.dataId())
            .setOffset(report.offset())
            .setSourceEpoch(report.sourceEpoch())
            .setPositionRequest(report.positionRequest())
            .setFinalEpoch(report.finalEpoch())
            .setFinalOffset(report.finalOffset())
            .setFollowing(report.following());
    report
        .standbyOffsets()
        .forEach(
            (member, offset) -> image.addStandbysBuilder().setMember(member).setOffset(offset));
    return image.build();
  }

  static StoredInSyncSet encode(InSyncSet set) {
    return StoredInSyncSet.newBuilder()
        .setEpoch(set.epoch())
        .setSequence(set.sequence())
        .setOffset(set.offset())
        .addAllMembers(SharedTypeCodec.encode(set.members()))
        .build();
  }

  static ReplicatedData decode(ReplicationImage image) throws CorruptDataException {
    Map<String, ReplicaRecord> replicas = new TreeMap<>();
    image.getReplicasList().forEach(replica -> replicas.put(replica.getMember(), decode(replica)));
    FinalPosition last =
        image.hasFinalLease()
            ? new FinalPosition(
                SlotCodec.decode(image.getGroup(), 0, image.getFinalLease()),
                optional(image.hasFinalOffset(), image.getFinalOffset()))
            : null;
    return new ReplicatedData(
        image.getGroup(),
        replicas,
        new LineageHistory(
            image.getLineagesList().stream().map(StoredReplicationCodec::decode).toList()),
        decode(image.getInSync()),
        new Succession(
            image.getPositionRequest(),
            last,
            image.getAcceptedMembership(),
            image.getUnverified()));
  }

  private static ReplicaRecord decode(ReplicaImage image) {
    return new ReplicaRecord(
        image.getMember(),
        image.getDataId(),
        image.getLineage(),
        image.getOffset(),
        image.getJoinRevision(),
        decode(image.getLastReport()));
  }

  private static Lineage decode(LineageImage image) {
    return new Lineage(
        image.getEpoch(),
        image.getPrimary(),
        image.getParent(),
        image.getForkOffset(),
        optional(image.hasStartOffset(), image.getStartOffset()),
        image.getHighestOffset());
  }

  static ReplicaReport decode(StoredReplicaReport image) {
    Map<String, Long> standbys = new TreeMap<>();
    image
        .getStandbysList()
        .forEach(standby -> standbys.put(standby.getMember(), standby.getOffset()));
    return new ReplicaReport(
        image.getSequence(),
        image.getDataId(),
        image.getOffset(),
        image.getSourceEpoch(),
        image.getPositionRequest(),
        image.getFinalEpoch(),
        image.getFinalOffset(),
        standbys,
        image.getFollowing());
  }

  static InSyncSet decode(StoredInSyncSet image) {
    return new InSyncSet(
        image.getEpoch(),
        image.getSequence(),
        SharedTypeCodec.decode(image.getMembersList()),
        image.getOffset());
  }

  private static OptionalLong optional(boolean present, long value) {
    return present ? OptionalLong.of(value) : OptionalLong.empty();
  }
}
