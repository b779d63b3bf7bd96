package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.files.internal.MetadataKeys;
import io.baton.proto.v1.ActiveSlot;
import io.baton.proto.v1.GroupBookmark;
import io.baton.proto.v1.GroupChanges;
import io.baton.proto.v1.GroupOutline;
import io.baton.proto.v1.GroupSnapshot;
import io.baton.proto.v1.PresentMember;
import io.baton.proto.v1.WatchGroupResponse;
import org.jspecify.annotations.Nullable;

/**
 * Converts the updates of a group watch to their protobuf form. An instance is owned by the core
 * thread.
 */
public final class GroupViewCodec {
  private @Nullable GroupViewUpdate last;
  private WatchGroupResponse lastEncoded = WatchGroupResponse.getDefaultInstance();

  /** Encodes an update once for all the watches that get the same instance one after another. */
  @SuppressWarnings("ReferenceEquality")
  public WatchGroupResponse encodeOnce(GroupViewUpdate update) {
    if (update != last) {
      lastEncoded = encode(update);
      last = update;
    }
    return lastEncoded;
  }

  public static WatchGroupResponse encode(GroupViewUpdate update) {
    WatchGroupResponse.Builder wire =
        WatchGroupResponse.newBuilder().setRevision(update.revision());
    switch (update) {
      case GroupViewUpdate.Snapshot snapshot ->
          wire.setMore(snapshot.more()).setSnapshot(snapshot(snapshot));
      case GroupViewUpdate.Update changes ->
          wire.setMore(changes.more()).setChanges(changes(changes));
      case GroupViewUpdate.Bookmark bookmark ->
          wire.setBookmark(GroupBookmark.newBuilder().setLeaderKnown(bookmark.leaderKnown()));
    }
    return wire.build();
  }

  private static GroupSnapshot snapshot(GroupViewUpdate.Snapshot snapshot) {
    GroupViewUpdate.Contents present = snapshot.contents();
    GroupSnapshot.Builder wire =
        GroupSnapshot.newBuilder().setBegins(snapshot.begins()).setClusterId(snapshot.clusterId());
    GroupInfo info = present.group();
    if (info != null) {
      wire.setGroup(outline(info));
    }
    present.actives().forEach(lease -> wire.addActives(active(lease)));
    present.members().forEach(member -> wire.addMembers(member(member)));
    return wire.build();
  }

  private static GroupChanges changes(GroupViewUpdate.Update changes) {
    GroupViewUpdate.Contents present = changes.contents();
    GroupChanges.Builder wire =
        GroupChanges.newBuilder()
            .setDeleted(changes.deleted())
            .addAllFreeSlots(changes.freeSlots())
            .addAllGoneMembers(changes.goneMembers());
    GroupInfo info = present.group();
    if (info != null) {
      wire.setGroup(outline(info));
    }
    present.actives().forEach(lease -> wire.addActives(active(lease)));
    present.members().forEach(member -> wire.addMembers(member(member)));
    return wire.build();
  }

  private static GroupOutline outline(GroupInfo info) {
    return GroupOutline.newBuilder()
        .setMode(WireEnums.mode(info.spec().mode()))
        .setSlots(info.spec().slots())
        .setTtlMillis(info.spec().ttlMillis())
        .setSpecRevision(info.specRevision())
        .setCreatedRevision(info.createdRevision())
        .setDeleting(info.deleting())
        .build();
  }

  private static ActiveSlot active(Lease lease) {
    return ActiveSlot.newBuilder()
        .setSlot(lease.slot())
        .setEpoch(lease.epoch())
        .setMember(lease.member())
        .setJoinRevision(lease.joinRevision())
        .setStarted(lease.started())
        .setRevoked(lease.isLeaving())
        .setReleasing(lease.pendingRelease() != null)
        .build();
  }

  private static PresentMember member(GroupViewUpdate.MemberEntry present) {
    Member member = present.member();
    return PresentMember.newBuilder()
        .setId(member.id())
        .setJoinRevision(member.joinRevision())
        .setAddress(member.address())
        .putAllMetadata(MetadataKeys.withoutSupported(member.metadata()))
        .setReadiness(WireEnums.readiness(member.readiness()))
        .setReadinessDetail(member.readinessDetail())
        .setDrained(present.drained())
        .setHost(member.site().host())
        .setZone(member.site().zone())
        .build();
  }
}
