package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AddCoordinatorResponse;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.DeleteGroupResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.UpdateGroupResponse;
import io.baton.testing.Tier;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
@Tag(Tier.SLOW)
class ClusterClientTest {
  private static final ListGroupsResponse GROUPS =
      ListGroupsResponse.newBuilder().addGroups(Samples.group()).build();
  private static final CreateGroupResponse CREATED =
      CreateGroupResponse.newBuilder().setGroup(Samples.group()).build();

  private static final DeleteGroupResponse DELETED = DeleteGroupResponse.getDefaultInstance();

  private final FakeCoordinator first = new FakeCoordinator();
  private final FakeCoordinator second = new FakeCoordinator();

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  @Test
  void followsARedirectToALeaderThatIsNotAnEndpoint() {
    first.redirectsToLeader(3, second.address());
    second.replies(GROUPS);

    CommandRun run = CommandRun.of("groups", "-e", first.address());

    assertThat(run.code()).isZero();
    assertThat(first.requests(ListGroupsRequest.class)).hasSize(1);
    assertThat(second.requests(ListGroupsRequest.class)).hasSize(1);
  }

  @Test
  void aSlowLeaderIsNotReportedAsALostQuorum() {
    first.redirectsToLeader(3, second.address());
    second.doesNotRespond();

    CommandRun run = CommandRun.of("groups", "-e", first.address(), "--timeout", "1s");

    assertThat(run.code()).isNotZero();
    assertThat(run.err()).contains("--timeout").doesNotContain("there is no leader");
  }

  @Test
  void aTimeoutWithoutAnyResponseSuggestsMoreTime() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CommandRun run =
          CommandRun.of("groups", "-e", "127.0.0.1:" + silent.getLocalPort(), "--timeout", "1s");

      assertThat(run.err())
          .contains("no coordinator is reachable", "raise --timeout")
          .doesNotContain("baton server");
    }
  }

  /** The first three attempts take longer than the default timeout. */
  @Test
  void byDefaultASlowCoordinatorGetsMoreTime() {
    first.doesNotRespond().doesNotRespond().doesNotRespond().replies(GROUPS);

    CommandRun run = CommandRun.of("groups", "-e", first.address());

    assertThat(run.code()).as(run.err()).isZero();
  }

  @Test
  void waitsForALeaderToBeElected() {
    first
        .redirectsToLeader(3, "")
        .redirectsToLeader(3, "")
        .redirectsToLeader(3, "")
        .replies(GROUPS);

    assertThat(CommandRun.of("groups", "-e", first.address()).code()).isZero();
    assertThat(first.requests(ListGroupsRequest.class)).hasSize(4);
  }

  @Test
  void skipsADeadEndpoint() {
    second.replies(GROUPS);

    assertThat(CommandRun.of("groups", "-e", deadAddress() + "," + second.address()).code())
        .isZero();
  }

  private static String deadAddress() {
    try (FakeCoordinator gone = new FakeCoordinator()) {
      return gone.address();
    }
  }

  @Test
  void movesFromADeadLeaderToItsSuccessor() {
    first.redirectsToLeader(3, deadAddress()).redirectsToLeader(4, second.address());
    second.replies(GROUPS);

    assertThat(CommandRun.of("groups", "-e", first.address()).code()).isZero();
  }

  @Test
  void movesFromAnUnresponsiveCoordinatorToAnother() {
    first.doesNotRespond();
    second.replies(GROUPS);

    CommandRun run = CommandRun.of("groups", "-e", first.address() + "," + second.address());

    assertThat(run.code()).isZero();
  }

  @Test
  void retriesARequestWithAnUnknownOutcomeUnderTheSameId() {
    first
        .refuses(Status.Code.UNKNOWN, ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN, "", "deposed")
        .fails(Status.UNAVAILABLE)
        .replies(CREATED);

    CommandRun run = CommandRun.of("group", "create", "scheduler", "-e", first.address());

    List<RequestId> ids =
        first.requests(CreateGroupRequest.class).stream().map(CreateGroupRequest::getId).toList();
    assertThat(run.code()).isZero();
    assertThat(run.out()).containsOnlyOnce("Created group scheduler");
    assertThat(ids).hasSize(3).containsOnly(ids.get(0));
    assertThat(ids.get(0).getClient()).hasSize(36);
    assertThat(ids.get(0).getSequence()).isEqualTo(1);
    assertThat(ids.get(0).getBaseRevision()).isEqualTo(17);
  }

  @Test
  void refreshesAStaleBaseRevisionOnlyIfTheRequestCannotHaveBeenExecuted() {
    second.fails(Status.UNAVAILABLE);
    assertThat(baseRevisionsOfAStaleRequest(first)).containsExactly(3L, 17L);
    assertThat(baseRevisionsOfAStaleRequest(second)).containsExactly(3L, 3L);
  }

  private static List<Long> baseRevisionsOfAStaleRequest(FakeCoordinator leader) {
    leader.initialRevision = 3;
    leader
        .refuses(Status.Code.FAILED_PRECONDITION, ErrorCode.ERROR_CODE_STALE_REQUEST, "", "too old")
        .replies(CREATED);
    var _ = CommandRun.of("group", "create", "scheduler", "-e", leader.address());
    return leader.requests(CreateGroupRequest.class).stream()
        .map(request -> request.getId().getBaseRevision())
        .toList();
  }

  @Test
  void doesNotRetryARequestWithoutAnIdThatMayHaveBeenExecuted() {
    first.fails(Status.UNAVAILABLE).replies(AddCoordinatorResponse.getDefaultInstance());

    CommandRun run =
        CommandRun.of(
            "coordinator",
            "add",
            "n4",
            "--raft",
            "n4:7002",
            "--api",
            "n4:7000",
            "-e",
            first.address());

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err()).contains("may have been executed");
    assertThat(first.requests(AddCoordinatorRequest.class)).hasSize(1);
  }

  @Test
  void aRequestWithoutAnIdStillFollowsRedirects() {
    first.redirectsToLeader(3, second.address());
    second.replies(AddCoordinatorResponse.getDefaultInstance());

    CommandRun run =
        CommandRun.of(
            "coordinator",
            "add",
            "n4",
            "--raft",
            "n4:7002",
            "--api",
            "n4:7000",
            "-e",
            first.address());

    assertThat(run.code()).isZero();
    assertThat(second.requests(AddCoordinatorRequest.class)).hasSize(1);
  }

  @Test
  void aLocalReadSetsTheLocalFlag() {
    first.replies(GROUPS);

    assertThat(CommandRun.of("groups", "--local", "-e", first.address()).code()).isZero();
    assertThat(first.requests(ListGroupsRequest.class).get(0).getLocal()).isTrue();
  }

  @Test
  void aListIsReadToItsLastPage() {
    first
        .replies(GROUPS.toBuilder().setNext("scheduler").build())
        .replies(
            ListGroupsResponse.newBuilder()
                .addGroups(Samples.group().toBuilder().setName("web"))
                .build());

    CommandRun run = CommandRun.of("groups", "-e", first.address());

    assertThat(run.out()).contains("scheduler", "web");
    assertThat(first.requests(ListGroupsRequest.class).get(1).getPage().getToken())
        .isEqualTo("scheduler");
  }

  @Test
  void theActorIsTheUserWhoRanTheCommand() {
    first.replies(CREATED);

    CommandRun run =
        CommandRun.of(
            "group",
            "create",
            "scheduler",
            "--ttl",
            "1.5s",
            "--reason",
            "new",
            "-e",
            first.address());

    CreateGroupRequest request = first.requests(CreateGroupRequest.class).get(0);
    assertThat(request.getActor().getName()).isEqualTo("alice@desk");
    assertThat(request.getActor().getReason()).isEqualTo("new");
    assertThat(request.getSpec().getTtlMillis()).isEqualTo(1_500);
    assertThat(run.err()).contains("warning: a TTL of 2s is below the safe TTL");
  }

  @Test
  void loweringTheTtlPrintsThatTheOldTtlMustPassFirst() {
    first.replies(describedWithTtl(8_000)).replies(updatedToTtl(5_000));

    assertThat(setTtl("5s").err())
        .isEqualTo("baton: no lease expires under the new TTL until the old TTL (8s) has passed\n");
  }

  @Test
  void raisingTheTtlPrintsNoNotice() {
    first.replies(describedWithTtl(8_000)).replies(updatedToTtl(9_000));

    assertThat(setTtl("9s").err()).isEmpty();
  }

  private CommandRun setTtl(String ttl) {
    CommandRun run =
        CommandRun.of("group", "set", "scheduler", "--ttl", ttl, "-e", first.address());
    assertThat(run.code()).isZero();
    return run;
  }

  private static GetGroupResponse describedWithTtl(int millis) {
    return GetGroupResponse.newBuilder().setGroup(withTtl(millis)).build();
  }

  private static UpdateGroupResponse updatedToTtl(int millis) {
    return UpdateGroupResponse.newBuilder().setGroup(withTtl(millis)).build();
  }

  private static Group withTtl(int millis) {
    return Group.newBuilder().setSpec(GroupSpec.newBuilder().setTtlMillis(millis)).build();
  }

  @Test
  void deletePromptsForConfirmationOnATerminal() {
    assertThat(CommandRun.answering("n\n", "group", "delete", "g", "-e", first.address()).code())
        .isEqualTo(1);
    assertThat(first.requests).isEmpty();

    first.replies(ListLeasesResponse.getDefaultInstance()).replies(DELETED);
    assertThat(CommandRun.answering("y\n", "group", "delete", "g", "-e", first.address()).code())
        .isZero();
    second.replies(ListLeasesResponse.getDefaultInstance()).replies(DELETED);
    assertThat(
            CommandRun.answering("n\n", "group", "delete", "g", "-y", "-e", second.address())
                .code())
        .isZero();
  }

  @Test
  void deleteWithoutATerminalReportsTheMemberThatMustStop() {
    first
        .replies(ListLeasesResponse.newBuilder().addLeases(Samples.lease()).build())
        .replies(DELETED);

    CommandRun run =
        CommandRun.withStdin("x", "group", "delete", "scheduler", "-e", first.address());

    assertThat(run.code()).isZero();
    assertThat(run.err())
        .isEqualTo("baton: sched-b was active in group scheduler, and must now stop\n");
  }
}
