package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.spec.TestSpecs;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CheckList;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.HttpCheck;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.LockDelayScope;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.Role;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.UpdateGroupRequest;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the admin service's responses to valid requests over gRPC. */
class AdminWireTest extends AdminTest {
  @Test
  void helloIdentifiesTheCoordinatorAndTheLeader() {
    api.hint = new LeaderHint(4, "n2", "h2:7000");

    HelloResponse hello = admin.hello(HelloRequest.getDefaultInstance());

    assertThat(hello.getClusterId()).isEqualTo("c-1");
    assertThat(hello.getCoordinatorId()).isEqualTo("n1");
    assertThat(hello.getVersion()).isEqualTo("1.2");
    assertThat(hello.getProtocolMin()).isEqualTo(1);
    assertThat(hello.getRevision()).isEqualTo(1);
    assertThat(hello.getLeader().getId()).isEqualTo("n2");
  }

  @Test
  void createsAGroupWithDefaultsAndWarnsBelowTheSafeTtl() {
    Group plain = admin.createGroup(create("plain").build()).getGroup();
    Group fast = admin.createGroup(create("fast").setSpec(ttl(1_000)).build()).getGroup();

    assertThat(plain.getSpec().getTtlMillis()).isEqualTo(5_000);
    assertThat(plain.getSpec().getPromoteMillis()).isEqualTo(30_000);
    assertThat(plain.getWarningsList()).isEmpty();
    assertThat(fast.getWarningsList())
        .containsExactly(
            "leases may expire when the coordinator leader changes: TTL 1s is below the safe TTL"
                + " of 3.5s; this affects only agents that use no extensions");
  }

  @Test
  void warnsOfHoldIfFencedAndStoresNoDisconnectGrace() {
    FailoverPolicy.Builder weak =
        FailoverPolicy.newBuilder()
            .setDisconnectGraceMillis(500)
            .setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED);
    GroupSpec spec = GroupSpec.newBuilder().setFailover(weak).build();

    Group group = admin.createGroup(create("weak").setSpec(spec).build()).getGroup();

    assertThat(group.getWarningsList())
        .satisfiesExactly(
            warning -> assertThat(warning).startsWith("two members may be working at once"));
    assertThat(group.getSpec().getFailover().getDisconnectGraceMillis()).isZero();
  }

  @Test
  void aLockDelayCoversLocksWhateverTheRequestSays() {
    GroupSpec.Builder spec =
        GroupSpec.newBuilder().setLockDelayScope(LockDelayScope.LOCK_DELAY_SCOPE_LEASES);
    spec.getFailoverBuilder().setLockDelayMillis(1_000);

    Group group = admin.createGroup(create("delayed").setSpec(spec).build()).getGroup();

    assertThat(group.getSpec().getLockDelayScope()).isEqualTo(LockDelayScope.LOCK_DELAY_SCOPE_ALL);
  }

  @Test
  void anUpdateKeepsOmittedSettings() {
    GroupSpec first = GroupSpec.newBuilder().setTtlMillis(4_000).setDemoteMillis(7_000).build();
    admin.createGroup(create("g").setSpec(first).build());

    Group after = admin.updateGroup(update("g", ttl(6_000)).build()).getGroup();

    assertThat(after.getSpec().getTtlMillis()).isEqualTo(6_000);
    assertThat(after.getSpec().getDemoteMillis()).isEqualTo(7_000);
  }

  /**
   * An earlier version stored the setting as an unknown field, without effect. After an upgrade,
   * the setting is not shown and does not block updates.
   */
  @Test
  void aSettingStoredAsAnUnknownFieldHasNoEffect() {
    ByteString stored = GroupSpec.newBuilder().setGatherMillis(10_000).build().toByteString();
    io.baton.coordinator.state.spec.GroupSpec spec =
        TestSpecs.withUnknownFields(
            io.baton.coordinator.state.spec.GroupSpec.DEFAULT,
            stored.toString(StandardCharsets.ISO_8859_1));
    api.apply(CommandRequest.of(new GroupCommand.CreateGroup("g", spec)));

    GroupSpec shown =
        admin.getGroup(GetGroupRequest.newBuilder().setName("g").build()).getGroup().getSpec();
    GroupSpec changed = shown.toBuilder().setTtlMillis(6_000).build();

    assertThat(shown.getGatherMillis()).isEqualTo(3_000);
    assertThat(admin.updateGroup(update("g", changed).build()).getGroup().getSpec())
        .isEqualTo(changed);
  }

  /**
   * A client that reads a spec, modifies it and writes it back also sends the spec's unknown
   * fields.
   */
  @Test
  void acceptsUnknownFieldsThatAreAlreadyStored() {
    GroupSpec newer = GroupSpec.newBuilder().setUnknownFields(unknownField(99, 3)).build();
    io.baton.coordinator.state.spec.GroupSpec spec =
        TestSpecs.withUnknownFields(
            io.baton.coordinator.state.spec.GroupSpec.DEFAULT,
            newer.toByteString().toString(StandardCharsets.ISO_8859_1));
    api.apply(CommandRequest.of(new GroupCommand.CreateGroup("g", spec)));

    GroupSpec shown =
        admin.getGroup(GetGroupRequest.newBuilder().setName("g").build()).getGroup().getSpec();
    GroupSpec changed = shown.toBuilder().setTtlMillis(6_000).build();
    GroupSpec other = GroupSpec.newBuilder().setUnknownFields(unknownField(98, 3)).build();

    assertThat(shown.getUnknownFields()).isEqualTo(newer.getUnknownFields());
    assertThat(admin.updateGroup(update("g", changed).build()).getGroup().getSpec())
        .isEqualTo(changed);
    assertThat(failure(() -> admin.updateGroup(update("g", other).build())).detail().getMessage())
        .contains("field number 98");
  }

  @Test
  void rejectsAnUnsupportedSetting() {
    GroupSpec newer = GroupSpec.newBuilder().setUnknownFields(unknownField(99, 3)).build();

    Failure failure = failure(() -> admin.createGroup(create("g").setSpec(newer).build()));

    assertThat(failure.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(failure.detail().getField()).isEqualTo("spec");
    assertThat(failure.detail().getMessage()).contains("field number 99");
  }

  @Test
  void retriesAConflictingUpdateUnlessItIsConditional() {
    Group created = admin.createGroup(create("g").build()).getGroup();
    updateConcurrently(20);

    Group after =
        admin
            .updateGroup(update("g", GroupSpec.newBuilder().setDemoteMillis(1).build()).build())
            .getGroup();

    assertThat(after.getSpec().getTtlMillis()).as("the concurrent update is kept").isEqualTo(9_000);
    assertThat(after.getSpec().getDemoteMillis()).isEqualTo(1);

    updateConcurrently(1);
    UpdateGroupRequest conditional =
        update("g", ttl(3_000)).setIfRevision(created.getSpecRevision()).build();
    Failure failure = failure(() -> admin.updateGroup(conditional));
    assertThat(failure.status()).isEqualTo(Status.Code.ABORTED);
    assertThat(failure.detail().getField()).isEqualTo("if_revision");
  }

  /**
   * Applies a concurrent update before each of the next {@code times} submissions. The last one
   * sets a TTL of 9 s.
   */
  private void updateConcurrently(int times) {
    api.beforeSubmit =
        () -> {
          api.beforeSubmit = () -> {};
          if (times > 1) {
            updateConcurrently(times - 1);
          }
          api.apply(
              CommandRequest.of(
                  new GroupCommand.UpdateGroup(
                      "g",
                      io.baton.coordinator.state.spec.GroupSpec.DEFAULT.withTtlMillis(
                          8_999 + times),
                      0)));
        };
  }

  @Test
  void onlyAConditionalUpdateNeedsALinearizableRead() {
    var _ = admin.createGroup(create("g").build()).getGroup();

    long revision = admin.updateGroup(update("g", ttl(6_000)).build()).getRevision();

    assertThat(revision).isPositive();
    assertThat(api.linearizableReads).hasValue(0);

    long stored =
        admin.updateGroup(update("g", ttl(7_000)).setIfRevision(revision).build()).getRevision();
    assertThat(stored).isGreaterThan(revision);
    assertThat(api.linearizableReads)
        .as("if_revision may be newer than the local state, so it needs a linearizable read")
        .hasValue(1);
  }

  @Test
  void aRetryGetsTheOriginalResponse() {
    CreateGroupRequest request = create("g").build();

    long first = admin.createGroup(request).getRevision();
    api.apply(CommandRequest.of(TestCommands.openSession("x")));

    assertThat(admin.createGroup(request).getRevision()).isEqualTo(first);
  }

  @Test
  void aRetriedUpdateGetsTheOriginalResponseAfterTheGroupIsDeleted() {
    admin.createGroup(create("g").build());
    UpdateGroupRequest request = update("g", ttl(6_000)).build();
    long first = admin.updateGroup(request).getRevision();
    admin.deleteGroup(DeleteGroupRequest.newBuilder().setId(id()).setName("g").build());

    assertThat(admin.updateGroup(request).getRevision()).isEqualTo(first);
  }

  /**
   * Regression test (torture seed 11): a client mistook another client's later update for its own.
   */
  @Test
  void aRetryReturnsTheSpecRevisionOfItsOwnRequest() {
    CreateGroupRequest create = create("g").build();
    long created = admin.createGroup(create).getSpecRevision();
    UpdateGroupRequest update = update("g", ttl(6_000)).build();
    long updated = admin.updateGroup(update).getSpecRevision();
    Group after = admin.updateGroup(update("g", ttl(7_000)).build()).getGroup();

    assertThat(admin.createGroup(create).getSpecRevision()).isEqualTo(created);
    assertThat(admin.updateGroup(update).getSpecRevision())
        .isEqualTo(updated)
        .isBetween(created + 1, after.getSpecRevision() - 1);
  }

  @Test
  void aSwitchoverReturnsItsSourceAndTarget() {
    groupWithTwoMembers("g");

    var response =
        admin.switchover(
            SwitchoverRequest.newBuilder().setId(id()).setGroup("g").setTo("b").build());

    assertThat(response.getFrom()).isEqualTo("a");
    assertThat(response.getTo()).isEqualTo("b");
    assertThat(response.getEpoch()).isPositive();
  }

  @Test
  void aMemberIsActiveOnlyOnceItsLeaseHasStarted() {
    groupWithTwoMembers("g");
    Member starting =
        admin.listMembers(ListMembersRequest.newBuilder().setGroup("g").build()).getMembers(0);
    assertThat(starting.getRole()).isEqualTo(Role.ROLE_PASSIVE);
    assertThat(starting.getStarting()).isTrue();
    api.apply(
        CommandRequest.of(
            new AgentCommand.Started(starting.getSession(), "g", 0, starting.getEpoch(), false)));

    List<Member> members =
        admin.listMembers(ListMembersRequest.newBuilder().setGroup("g").build()).getMembersList();

    assertThat(members.get(0).getRole()).isEqualTo(Role.ROLE_ACTIVE);
    assertThat(members.get(0).getStarting()).isFalse();
    assertThat(members.get(0).getEpoch()).isPositive();
    assertThat(members.get(0).getMetadataMap()).containsEntry("zone", "x");
    assertThat(members.get(0).getRenewedMillisAgo()).isEqualTo(12);
    assertThat(members.get(1).getRole()).isEqualTo(Role.ROLE_PASSIVE);
  }

  @Test
  void statusIncludesTheStateHashOnlyOnRequest() {
    groupWithTwoMembers("g");

    GetStatusResponse status = admin.getStatus(GetStatusRequest.getDefaultInstance());

    assertThat(status.getSafeTtlMillis()).isEqualTo(3_500);
    assertThat(status.getMaxTtlMillis()).isEqualTo(60_000);
    assertThat(status.getAtMillis()).isEqualTo(42);
    assertThat(status.getGroupsList()).hasSize(1);
    assertThat(status.getMembersList()).hasSize(2);
    assertThat(status.getSessions()).isEqualTo(2);
    assertThat(status.getStateHash()).isEmpty();
    assertThat(
            admin
                .getStatus(GetStatusRequest.newBuilder().setWithStateHash(true).build())
                .getStateHash())
        .isEqualTo("abc");
    assertThatThrownBy(
            () -> admin.getStatus(GetStatusRequest.newBuilder().setWithStateHash(true).build()))
        .hasMessageContaining("RESOURCE_EXHAUSTED");
  }

  @Test
  void theCoreThreadServesOtherCallsWhileTheStateIsHashed() {
    stateHash = () -> admin.getStatus(GetStatusRequest.getDefaultInstance()).getClusterName();

    GetStatusResponse status =
        admin.getStatus(GetStatusRequest.newBuilder().setWithStateHash(true).build());

    assertThat(status.getStateHash()).isEqualTo("prod");
  }

  @Test
  void coordinatorsAreAddedAndRemovedByTheLeader() {
    api.apply(
        CommandRequest.of(
            new ClusterCommand.RegisterCoordinator(
                new io.baton.coordinator.state.model.CoordinatorInfo(
                    "n1", "d", "h:7000", "h:7002", "h:7001", false))));

    var added =
        admin.addCoordinator(
            AddCoordinatorRequest.newBuilder()
                .setId("n4")
                .setRaftAddress("h4:7002")
                .setApiAddress("h4:7000")
                .build());

    assertThat(voterChanges.added).extracting(c -> c.raftAddress()).containsExactly("h4:7002");
    assertThat(added.getCoordinators(0).getRaftRole()).isEqualTo("LEADER");
    assertThat(
            admin
                .listCoordinators(ListCoordinatorsRequest.getDefaultInstance())
                .getCoordinators(0)
                .getHttpAddress())
        .isEqualTo("h:7001");

    voterChanges.rejection =
        new Outcome.Rejected(Outcome.Code.PRECONDITION, "allow_shrink", "two would remain");
    Failure failure =
        failure(() ->
            admin.removeCoordinator(RemoveCoordinatorRequest.newBuilder().setId("n1").build()));
    assertThat(failure.status()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    assertThat(failure.detail().getField()).isEqualTo("allow_shrink");
  }

  private ServingStatus health(String service) {
    return HealthGrpc.newBlockingStub(channel)
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .check(HealthCheckRequest.newBuilder().setService(service).build())
        .getStatus();
  }

  @Test
  void deliversAnErrorWhoseDescriptionQuotesALongRequest() {
    assertThatThrownBy(() -> health("€".repeat(20_000)))
        .extracting(error -> Status.fromThrowable(error).getCode())
        .isEqualTo(Status.Code.NOT_FOUND);
  }

  @Test
  void deliversAnErrorWhoseDetailQuotesALongRequest() {
    String text = "€".repeat(10_000);
    for (Check.Builder check :
        List.of(
            Check.newBuilder().setName("web").setHttp(HttpCheck.newBuilder().setUrl(text)),
            Check.newBuilder().setName(text))) {
      GroupSpec spec =
          GroupSpec.newBuilder().setChecks(CheckList.newBuilder().addChecks(check)).build();

      Failure failure = failure(() -> admin.createGroup(create("g").setSpec(spec).build()));

      assertThat(failure.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
      assertThat(failure.detail().getField() + failure.detail().getMessage()).contains("€...");
    }
  }

  @Test
  void healthOfANamedServiceReportsReadiness() {
    for (String service : List.of("Admin", "Session", "Watch")) {
      String name = "baton.v1." + service + "Service";
      assertThat(health(name)).as(name).isEqualTo(ServingStatus.NOT_SERVING);

      server.ready(true);
      assertThat(health(name)).as(name).isEqualTo(ServingStatus.SERVING);

      server.ready(false);
      assertThat(health(name)).as(name).isEqualTo(ServingStatus.NOT_SERVING);
    }
  }

  @Test
  void localStatusReportsItsAgeIfNoLeaderIsKnown() {
    api.log = new LogStatus(LogStatus.RaftRole.CANDIDATE, 4, "", 10, 10, 10, List.of());
    api.knownAtMillis = 7_000;

    GetStatusRequest local = GetStatusRequest.newBuilder().setLocal(true).build();
    assertThat(admin.getStatus(local).getKnownAtMillis()).isEqualTo(7_000);

    api.log = new LogStatus(LogStatus.RaftRole.FOLLOWER, 4, "n2", 10, 10, 10, List.of());
    assertThat(admin.getStatus(local).getKnownAtMillis()).isZero();
  }

  @Test
  void healthWithoutAServiceNameReportsLiveness() {
    assertThat(health("")).isEqualTo(ServingStatus.SERVING);
  }

  @Test
  void theStatusMarksALaggingFollower() {
    var stuck = new LogStatus.PeerStatus("n2", "n2:7002", true, 3, 5, true);
    api.log = new LogStatus(LogStatus.RaftRole.LEADER, 4, "n1", 10, 10, 10, List.of(stuck));

    assertThat(admin.getStatus(GetStatusRequest.getDefaultInstance()).getCoordinatorsList())
        .anyMatch(coordinator -> coordinator.getId().equals("n2") && coordinator.getLagging());
  }
}
