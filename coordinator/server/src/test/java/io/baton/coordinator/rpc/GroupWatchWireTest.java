package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.codec.GroupViewCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.MemberRecord;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GroupChanges;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.grpc.Context;
import io.grpc.Status;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests group watches over gRPC. */
final class GroupWatchWireTest extends WireTest {
  @Test
  void streamsTheGroupViewInPartsUntilTheClientCancels() {
    ReceivedMessages<WatchGroupResponse> received = new ReceivedMessages<>();
    Context.CancellableContext call = Context.current().withCancellation();
    call.run(() -> watches.watchGroup(watchGroup("g").build(), received));
    await().until(() -> api.groupWatches.size() == 1);
    GroupSpec spec = GroupSpec.of(GroupMode.SHARDED, 7);
    GroupInfo info = new GroupInfo("g", spec, 3, 2, false, List.of(), OperatingState.NORMAL, false);
    Lease lease = new Lease("g", 5, "a", 9, 11, 12, 0, false, true, null, null, false, 0, false);
    GroupViewUpdate.MemberEntry a =
        new GroupViewUpdate.MemberEntry(member("a", Map.of("zone", "x")), true);
    core.execute(() -> {
      CoordinatorApi.GroupSink sink = api.groupWatches.get(0);
      sink.deliver(
          new GroupViewUpdate.Snapshot(
              20,
              true,
              true,
              "c-1",
              new GroupViewUpdate.Contents(info, List.of(lease), List.of())));
      sink.deliver(
          new GroupViewUpdate.Update(
              21,
              false,
              false,
              new GroupViewUpdate.Contents(null, List.of(), List.of(a)),
              List.of(4),
              List.of("b")));
      sink.deliver(new GroupViewUpdate.Bookmark(22, true));
    });
    await().until(() -> received.values.size() == 3);

    WatchGroupResponse first = received.values.get(0);
    assertThat(first.getRevision()).isEqualTo(20);
    assertThat(first.getMore()).isTrue();
    assertThat(first.getSnapshot().getBegins()).isTrue();
    assertThat(first.getSnapshot().getClusterId()).isEqualTo("c-1");
    assertThat(first.getSnapshot().getGroup().getSlots()).isEqualTo(7);
    assertThat(first.getSnapshot().getActives(0).getEpoch()).isEqualTo(12);
    assertThat(first.getSnapshot().getActives(0).getJoinRevision()).isEqualTo(11);
    GroupChanges changes = received.values.get(1).getChanges();
    assertThat(received.values.get(1).getMore()).isFalse();
    assertThat(changes.getFreeSlotsList()).containsExactly(4);
    assertThat(changes.getGoneMembersList()).containsExactly("b");
    assertThat(changes.getMembers(0).getAddress()).isEqualTo("a:80");
    assertThat(changes.getMembers(0).getMetadataMap()).containsEntry("zone", "x");
    assertThat(changes.getMembers(0).getDrained()).isTrue();
    assertThat(received.values.get(2).getBookmark().getLeaderKnown()).isTrue();
    call.cancel(null);
    await().until(() -> api.cancelled == 1);
  }

  @Test
  void theLargestPartOfAViewFitsTheClientMessageLimit() {
    String longest = "\u20ac".repeat(StateLimits.MAX_METADATA_CHARS - 1);
    List<GroupViewUpdate.MemberEntry> members =
        Collections.nCopies(
            200,
            new GroupViewUpdate.MemberEntry(member("m".repeat(63), Map.of("k", longest)), true));
    GroupViewUpdate part =
        new GroupViewUpdate.Snapshot(
            1, true, false, "", new GroupViewUpdate.Contents(null, List.of(), members));
    assertThat(GroupViewCodec.encode(part).getSerializedSize()).isLessThan(4 << 20);
  }

  private static WatchGroupRequest.Builder watchGroup(String group) {
    return WatchGroupRequest.newBuilder().setGroup(group);
  }

  private static Member member(String id, Map<String, String> metadata) {
    MemberLocation location =
        new MemberLocation(
            "h".repeat(StateLimits.MAX_SITE_CHARS),
            "z".repeat(StateLimits.MAX_SITE_CHARS),
            1,
            "p".repeat(StateLimits.MAX_SITE_CHARS));
    String detail = "\u20ac".repeat(StateLimits.MAX_DETAIL_CHARS);
    return new Member(
        "g",
        id,
        9,
        "i",
        "",
        11,
        id + ":80",
        metadata,
        location,
        MemberReadiness.READY,
        detail,
        0,
        0,
        false,
        null,
        false,
        null,
        0,
        null,
        MemberRecord.NONE);
  }

  @Test
  void aRejectedWatchReportsTheReason() {
    ReceivedMessages<WatchGroupResponse> received = new ReceivedMessages<>();
    watches.watchGroup(watchGroup("g").setFromRevision(1).build(), received);
    await().until(() -> api.groupWatches.size() == 1);
    core.execute(() -> api.groupWatches.get(0).compacted(77));
    assertThat(received.failure().status()).isEqualTo(Status.Code.OUT_OF_RANGE);
    assertThat(received.failure().detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_COMPACTED);

    api.injectedFailure = new RequestFailure.WrongCluster("c-1");
    ReceivedMessages<WatchGroupResponse> other = new ReceivedMessages<>();
    watches.watchGroup(watchGroup("g").setClusterId("c-2").build(), other);
    assertThat(other.failure().detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_WRONG_CLUSTER);
    assertThat(other.failure().detail().getField()).isEqualTo("cluster_id");

    ReceivedMessages<WatchGroupResponse> nameless = new ReceivedMessages<>();
    watches.watchGroup(watchGroup("").build(), nameless);
    assertThat(nameless.failure().detail().getField()).isEqualTo("group");
    ReceivedMessages<WatchGroupResponse> negative = new ReceivedMessages<>();
    watches.watchGroup(watchGroup("g").setFromRevision(-1).build(), negative);
    assertThat(negative.failure().detail().getField()).isEqualTo("from_revision");
  }
}
