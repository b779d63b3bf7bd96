package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetAccessRequest;
import io.baton.proto.v1.GetAudienceRequest;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.ManagedChannel;
import io.grpc.stub.BlockingClientCall;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what an agent may do and read while access control is enabled. */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
final class AgentAccessTest extends SecuredApiFixture {
  AgentAccessTest(@TempDir Path directory) throws Exception {
    super(directory);
  }

  @Test
  void aCoordinatorDoesNotDenyAnAgentBeforeItHasCaughtUp() throws Exception {
    try (ApiServer restarted = start(ClientLimits.DEFAULT)) {
      ManagedChannel channel = channel(issue("granted-lately", tomorrow), restarted);
      ThrowingCallable getAudience =
          () ->
              AccessServiceGrpc.newBlockingStub(channel)
                  .getAudience(GetAudienceRequest.getDefaultInstance());

      assertThatThrownBy(getAudience)
          .hasMessageContaining("has not caught up with the current accounts");
      restarted.ready(true);
      assertRejected("PERMISSION_DENIED", "has no role", getAudience);
    }
  }

  @Test
  void aCoordinatorDoesNotDenyAnOperatorBeforeItHasCaughtUp() throws Exception {
    try (ApiServer restarted = start(ClientLimits.DEFAULT)) {
      ManagedChannel channel = channel(issue("granted-lately", tomorrow), restarted);
      ThrowingCallable getAccess =
          () ->
              AccessServiceGrpc.newBlockingStub(channel)
                  .getAccess(GetAccessRequest.getDefaultInstance());

      assertThatThrownBy(getAccess)
          .hasMessageContaining("has not caught up with the current accounts");
      restarted.ready(true);
      assertRejected("PERMISSION_DENIED", "has no role", getAccess);
    }
  }

  @Test
  void aMemberActsOnlyAsItself() throws Exception {
    apply(new GroupCommand.CreateGroup("mail", GroupSpec.DEFAULT));
    apply(TestCommands.openSession("a"));
    long otherSession = api.state.revision();
    apply(((FromAgent.Join) AgentMessageCodec.decode(join("web", "web-2"))).command(otherSession));
    assertRejected(
        "PERMISSION_DENIED", "may not act as member web-2", () -> session(otherSession, 0).read());

    var ownSession = session(0, 0);
    assertThat(ownSession.read().hasWelcome()).isTrue();
    ownSession.write(join("web", "web-2"));
    assertThat(ownSession.read().getJoinAnswer().getRefused().getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_DENIED);
    ownSession.write(join("mail", "web-1"));
    assertThat(ownSession.read().getJoinAnswer().getRefused().getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_DENIED);
    ownSession.write(join("web", "web-1"));
    assertThat(ownSession.read().getJoinAnswer().getRefused().getField())
        .isEqualTo("limits.members");
    assertThat(api.received).isEmpty();

    apply(TestCommands.openSession("b"));
    assertRejected("RESOURCE_EXHAUSTED", "limits.sessions", () -> session(0, 0).read());
  }

  @Test
  void anAgentThatDetectsARollbackBlocksOnlyItsOwnGroups() throws Exception {
    apply(new GroupCommand.CreateGroup("mail", GroupSpec.DEFAULT));
    assertThat(session(0, api.state.revision()).read().hasWelcome()).isTrue();

    assertThatThrownBy(() -> session(0, api.state.revision() + 1).read())
        .hasMessageContaining("older copy");

    assertThat(api.state.pendingDelays()).extracting(PendingDelay::group).containsExactly("web");
  }

  @Test
  void theAccessListRevealsNothingAboutOtherGroups() throws Exception {
    grant("mail-*", Account.Role.AGENT, List.of("mail"), "");
    grant("web-mailer", Account.Role.AGENT, List.of("mail"), "");
    grant("web-old-*", Account.Role.NONE, List.of(), "");
    var access = AccessServiceGrpc.newBlockingStub(channel(issue("web-1", tomorrow)));

    var first = access.getAudience(GetAudienceRequest.getDefaultInstance());
    assertThat(first.getAccountsList())
        .extracting(each -> each.getName() + " " + each.getRole() + each.getTokenHash())
        .containsExactly(
            "coordinator-* ACCESS_ROLE_VIEWER",
            "operator ACCESS_ROLE_VIEWER",
            "viewer ACCESS_ROLE_VIEWER",
            "web-mailer ACCESS_ROLE_NONE",
            "web-old-* ACCESS_ROLE_NONE",
            "web-* ACCESS_ROLE_AGENT");

    var again = GetAudienceRequest.newBuilder().setVersion(first.getVersion()).build();
    assertThat(access.getAudience(again).getAccountsList()).isEmpty();
    apply(new AccessCommand.RevokeAccess("viewer"));
    assertThat(access.getAudience(again).getAccountsList()).hasSize(5);
  }

  @Test
  void aJoinCreatesAMissingGroupOnlyWithPermissionAndValidSettings() throws Exception {
    grant("web-*", Account.Role.AGENT, List.of("web*"), "");
    var session = session(0, 0);
    assertThat(session.read().hasWelcome()).isTrue();
    session.write(creatingJoin("web", 9_000));
    session.write(creatingJoin("web-a", 9_000));
    assertThat(session.read()).asString().contains("DENIED", "web-a", "--create-groups");

    apply(
        new AccessCommand.GrantAccess(
            new Account("web-*", Account.Role.AGENT, List.of("web*"), "", "", true)));
    session.write(creatingJoin("mail", 9_000));
    assertThat(session.read()).asString().contains("not authorized for group mail");
    for (long ttlMillis : List.of(5L, -1L)) {
      session.write(creatingJoin("web-a", ttlMillis));
      assertThat(session.read()).asString().contains("INVALID", "join.create_group.ttl_millis");
    }
    assertThat(api.submitted).isEmpty();

    session.write(creatingJoin("web-a", 9_000));
    session.write(creatingJoin("web-a", 7_000));
    session.write(creatingJoin("web-b", 9_000));
    assertThat(session.read()).asString().contains("web-b", "limits.groups");
    assertThat(api.received).hasSize(3);
    assertThat(api.submitted)
        .extracting(each -> each.actor().name())
        .containsExactly("web-1 (certificate) as web-1");
    assertThat(api.state.groups().values())
        .extracting(group -> group.info().spec().ttlMillis())
        .containsExactly(GroupSpec.DEFAULT.ttlMillis(), 9_000L);
  }

  @Test
  void aJoinProceedsIfAnotherMemberCreatesTheGroupFirst() throws Exception {
    apply(new AccessCommand.EnforceAccess(false));
    api.beforeSubmit =
        () -> api.apply(CommandRequest.of(new GroupCommand.CreateGroup("new", GroupSpec.DEFAULT)));
    var session = session(0, 0);
    assertThat(session.read().hasWelcome()).isTrue();

    session.write(creatingJoin("new", 9_000));
    session.write(join("NEXT", "web-1"));

    assertThat(session.read().getJoinAnswer().getGroup()).isEqualTo("NEXT");
    assertThat(api.received).hasSize(1);
    assertThat(api.state.requireGroup("new").info().spec()).isEqualTo(GroupSpec.DEFAULT);
  }

  private static AgentMessage creatingJoin(String group, long ttlMillis) {
    AgentMessage.Builder message = join(group, "web-1").toBuilder();
    message.getJoinBuilder().getCreateGroupBuilder().setTtlMillis(ttlMillis);
    return message.build();
  }

  private BlockingClientCall<AgentMessage, CoordinatorMessage> session(long id, long seenRevision)
      throws Exception {
    var call = SessionServiceGrpc.newBlockingV2Stub(channel(issue("web-1", tomorrow))).session();
    call.write(
        AgentMessage.newBuilder()
            .setOpen(
                Open.newBuilder()
                    .setProtocolMin(1)
                    .setProtocolMax(1)
                    .setAgentId("a")
                    .setStreamNumber(1)
                    .setSession(id)
                    .setClusterId("c-1")
                    .setSeenRevision(seenRevision))
            .build());
    return call;
  }

  private static AgentMessage join(String group, String member) {
    return AgentMessage.newBuilder()
        .setJoin(
            Join.newBuilder()
                .setGroup(group)
                .setMember(member)
                .setIncarnation("i")
                .setReadiness(Readiness.READINESS_READY))
        .build();
  }
}
