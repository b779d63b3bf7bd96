package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.service.RecordedReply;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.StateSize;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Member;
import io.baton.proto.v1.Acquire;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.GroupToApply;
import io.baton.proto.v1.JobAction;
import io.baton.proto.v1.JobRequest;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.Readiness;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Tests what a leader refuses once the state has reached its share of the smallest heap. */
final class GrowthLimitTest extends AdminTest {
  @Test
  void aFullStateRefusesNewGroupsAndLargerSettingsBeforeTheyEnterTheLog() {
    var _ = admin.createGroup(create("g").build());
    fill();

    assertRefused(() -> admin.createGroup(create("new").build()));
    assertRefused(() -> admin.createGroup(create("new").setValidateOnly(true).build()));
    assertRefused(() -> admin.updateGroup(update("g", zones("a")).build()));
    ApplyGroupsRequest apply =
        ApplyGroupsRequest.newBuilder()
            .setId(id())
            .addGroups(GroupToApply.newBuilder().setName("new"))
            .build();
    assertThat(admin.applyGroups(apply).getGroups(0).getRefusal().getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_LIMIT);
    assertThat(api.submitted).hasSize(1);
  }

  @Test
  void aFullStateCanBeChangedAndShrunk() {
    var _ = admin.createGroup(create("g").setSpec(zones("a", "b")).build());
    fill();

    var _ = admin.updateGroup(update("g", ttl(9_000)).build());
    var _ = admin.updateGroup(update("g", zones("a")).build());
    var _ = admin.deleteGroup(DeleteGroupRequest.newBuilder().setId(id()).setName("g").build());
    assertThat(admin.createGroup(create("new").build()).hasGroup()).isTrue();
  }

  @Test
  void aFullStateRefusesNewJobsButNoJoinOrLockInRegularUse() {
    groupWithTwoMembers("g");
    Member a = api.state.requireGroup("g").member("a");
    api.apply(CommandRequest.of(lock(a, 1, "held")));
    api.apply(
        CommandRequest.of(
            TestCommands.requestJob(lock(a, 2, "known"), JobCommand.Action.SKIP, 1, 1, null)));
    fill();
    ReceivedMessages<CoordinatorMessage> received = new ReceivedMessages<>();
    StreamObserver<AgentMessage> agent = sessions.session(received);
    Open.Builder open = Open.newBuilder().setProtocolMin(1).setProtocolMax(1);
    agent.onNext(
        AgentMessage.newBuilder().setOpen(open.setAgentId("c").setStreamNumber(1)).build());
    JobRequest job =
        JobRequest.newBuilder().setAction(JobAction.JOB_ACTION_SKIP).setDueMillis(2).build();

    for (Acquire.Builder request :
        List.of(
            acquire(11, "free"),
            acquire(12, "held"),
            acquire(13, "new").setJob(job),
            acquire(14, "known").setJob(job))) {
      agent.onNext(AgentMessage.newBuilder().setAcquire(request).build());
    }
    Join.Builder join = Join.newBuilder().setJoinId(1).setGroup("g").setMember("c");
    agent.onNext(
        AgentMessage.newBuilder()
            .setJoin(join.setIncarnation("i").setReadiness(Readiness.READINESS_READY))
            .build());

    await().until(() -> api.received.size() + received.values.size() == 6);
    assertThat(received.values)
        .filteredOn(each -> each.getClaim().getRefused().getCode() == ErrorCode.ERROR_CODE_LIMIT)
        .extracting(each -> each.getClaim().getNumber())
        .containsExactly(13L);
  }

  @Test
  void aGroupThatPilesUpLocksInAFullStateIsRefusedButNoOtherGroup() {
    groupWithTwoMembers("g");
    groupWithTwoMembers("other");
    Member a = api.state.requireGroup("g").member("a");
    GrowthLimit limit = new GrowthLimit(api, Integer.MAX_VALUE);
    long maxBytes = StateSize.of(api.state);
    limit.setSmallestHeap(_ -> 4 * maxBytes);

    int taken = 0;
    while (taken < 100 && !isRefused(limit, "g", "lock-" + taken)) {
      api.apply(CommandRequest.of(lock(a, taken + 1, "lock-" + taken)));
      taken++;
    }

    assertThat(taken).isGreaterThan(1);
    assertThat(StateSize.of(api.state)).isLessThan(maxBytes + maxBytes / 4);
    assertThat(isRefused(limit, "g", "lock-0")).isFalse();
    assertThat(isRefused(limit, "other", "free")).isFalse();
    limit.setSmallestHeap(_ -> 1);
    assertThat(isRefused(limit, "other", "free")).isFalse();
  }

  private static boolean isRefused(GrowthLimit limit, String group, String name) {
    AgentMessage request =
        AgentMessage.newBuilder().setAcquire(acquire(1_000, name).setGroup(group)).build();
    return limit.checkName((FromAgent.Acquire) AgentMessageCodec.decode(request), null).isPresent();
  }

  @Test
  void groupsInFlightCountButTheirRetriesPass() {
    Cluster cluster = new Cluster(1);
    GrowthLimit limit = new GrowthLimit(cluster.leader().node, Integer.MAX_VALUE);
    long heapBytes = 4 * (StateSize.of(cluster.leader().state()) + 1);
    limit.setSmallestHeap(_ -> heapBytes);

    assertThat(submitCreate(limit, "first").isPending()).isTrue();
    assertThat(submitCreate(limit, "second").answer()).isInstanceOf(Outcome.Rejected.class);
    assertThat(submitCreate(limit, "first").isPending()).isTrue();

    cluster.commit();
    cluster.accept(new GroupCommand.DeleteGroup("first", 0));
    assertThat(submitCreate(limit, "second").isPending()).isTrue();
  }

  private static RecordedReply<Outcome> submitCreate(GrowthLimit limit, String group) {
    RecordedReply<Outcome> reply = new RecordedReply<>();
    var spec = io.baton.coordinator.state.spec.GroupSpec.DEFAULT;
    limit.submit(CommandRequest.of(new GroupCommand.CreateGroup(group, spec)), reply);
    return reply;
  }

  /** Assumes a heap in which the state is just full. */
  private void fill() {
    long heapBytes = 4 * StateSize.of(api.state);
    server.setSmallestHeap(_ -> heapBytes);
  }

  private static void assertRefused(ThrowingCallable call) {
    Failure failure = failure(call);
    assertThat(failure.detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_LIMIT);
    assertThat(failure.description()).contains("BATON_HEAP");
  }

  private static GroupSpec zones(String... zones) {
    return GroupSpec.newBuilder()
        .setPreference(Preference.newBuilder().addAllZones(List.of(zones)))
        .build();
  }

  private static LockCommand.Acquire lock(Member owner, long number, String name) {
    return new LockCommand.Acquire(
        owner.session(), "g", owner.joinRevision(), number, name, 1, 0, false, 0);
  }

  private static Acquire.Builder acquire(long number, String name) {
    return Acquire.newBuilder().setGroup("g").setJoinRevision(1).setNumber(number).setName(name);
  }
}
