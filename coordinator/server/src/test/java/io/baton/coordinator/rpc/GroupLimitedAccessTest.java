package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Page;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Site;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an account that is limited to the group web learns nothing about other groups. */
@Tag(Tier.SLOW)
final class GroupLimitedAccessTest extends SecuredApiFixture {
  private final ManagedChannel team;

  GroupLimitedAccessTest(@TempDir Path directory) throws Exception {
    super(directory);
    for (String group : List.of("mail", "zmail")) {
      apply(new GroupCommand.CreateGroup(group, GroupSpec.DEFAULT));
    }
    for (String group : List.of("mail", "web")) {
      join(group, "h1");
      join(group, "h2");
    }
    grant("mail-team", Account.Role.OPERATOR, List.of("mail"), "");
    grant("team", Account.Role.OPERATOR, List.of("web"), "");
    team = channel(issue("team", tomorrow));
  }

  /** Adds a member that claims a run of a job. */
  private void join(String group, String host) {
    String id = group + "-" + host;
    apply(TestCommands.openSession(id));
    long session = api.state.revision();
    Join.Builder join =
        Join.newBuilder()
            .setGroup(group)
            .setMember(id)
            .setIncarnation(id)
            .setReadiness(Readiness.READINESS_READY)
            .setSite(Site.newBuilder().setHost(host));
    apply(
        ((FromAgent.Join) AgentMessageCodec.decode(AgentMessage.newBuilder().setJoin(join).build()))
            .command(session));
    long joined = api.state.requireGroup(group).member(id).joinRevision();
    apply(
        TestCommands.requestJob(
            new LockCommand.Acquire(session, group, joined, 1, id, 1, 0, false, 0),
            JobCommand.Action.CLAIM,
            1_000,
            1,
            null));
  }

  @Test
  void responsesPagesAndCountsOmitOtherGroups() throws Exception {
    var unlimited = admin(issue("operator", tomorrow));
    var limited = AdminServiceGrpc.newBlockingStub(team);
    // The lease of web now waits for that of mail.
    var _ =
        unlimited.drain(DrainRequest.newBuilder().setId(create("").getId()).setHost("h1").build());
    List<Function<AdminServiceBlockingStub, Object>> reads =
        List.of(
            stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()),
            stub -> stub.listGroups(ListGroupsRequest.getDefaultInstance()),
            stub -> stub.listMembers(ListMembersRequest.getDefaultInstance()),
            stub -> stub.listLeases(ListLeasesRequest.getDefaultInstance()),
            stub -> stub.listLocks(ListLocksRequest.getDefaultInstance()),
            stub -> stub.listJobs(ListJobsRequest.getDefaultInstance()),
            stub -> stub.listEvents(ListEventsRequest.getDefaultInstance()),
            stub -> stub.listEvents(ListEventsRequest.newBuilder().setNewestFirst(true).build()),
            stub -> stub.getGroup(GetGroupRequest.newBuilder().setName("web").build()),
            stub ->
                stub.updateGroup(
                    UpdateGroupRequest.newBuilder()
                        .setId(create("").getId())
                        .setName("web")
                        .build()),
            stub -> stub.explain(ExplainRequest.newBuilder().setGroup("web").build()));

    for (var read : reads) {
      assertThat(read.apply(unlimited)).asString().contains("mail");
      assertThat(read.apply(limited)).asString().contains("web").doesNotContain("mail");
    }
    assertThat(limited.getStatus(GetStatusRequest.getDefaultInstance()).getSessions()).isEqualTo(2);
    var page = limited.listGroups(LIST.toBuilder().setPage(Page.newBuilder().setLimit(1)).build());
    assertThat(page.getGroups(0).getName()).isEqualTo("web");
    assertThat(page.getNext()).isEmpty();
    assertThat(limited.listEvents(ListEventsRequest.getDefaultInstance()).getEventsList())
        .filteredOn(event -> event.getGroup().isEmpty())
        .extracting(Event::getType)
        .containsOnly("CLUSTER_FOUNDED", "HOST_DRAINED");
    for (String group : List.of("mail", "missing")) {
      assertRejected(
          "PERMISSION_DENIED",
          "not authorized for group " + group,
          () -> limited.getGroup(GetGroupRequest.newBuilder().setName(group).build()));
    }
  }

  @Tag(Tier.SOAK)
  @Tag(Area.COORDINATORS)
  @Test
  void openWatchesFollowAChangeOfTheAccount() {
    var watches = WatchServiceGrpc.newBlockingStub(team);
    var all = watches.watch(WatchRequest.getDefaultInstance());
    var ofWeb = watches.watch(WatchRequest.newBuilder().setGroup("web").build());
    await().atMost(Duration.ofMinutes(1)).until(() -> api.watches.size() == 2);

    deliverHistory();
    assertThat(all.next().getEventsList()).extracting(Event::getGroup).containsOnly("", "web");
    assertThat(ofWeb.next().getEventsList()).isNotEmpty();

    grant("team", Account.Role.VIEWER, List.of("z*"), "");
    deliverHistory();
    assertThat(all.next().getEventsList()).extracting(Event::getGroup).containsOnly("", "zmail");
    assertRejected("PERMISSION_DENIED", "not authorized for group web", ofWeb::next);
  }

  private void deliverHistory() {
    core.execute(
        () -> api.watches.forEach(watch -> watch.deliver(api.history, api.state.revision())));
  }
}
