package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.SecuredApiFixture;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.PeerGrpc;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.HandoverSelector;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.SaveBackupRequest;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.SetLogLevelsRequest;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.authority.Authority;
import io.grpc.ManagedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests authentication, and the permissions of each role. */
@Tag(Tier.SLOW)
final class AuthInterceptorTest extends SecuredApiFixture {
  AuthInterceptorTest(@TempDir Path directory) throws Exception {
    super(directory);
  }

  @Test
  void rejectsUnauthenticatedClientsWithAReason() throws Exception {
    Path foreign = directory.resolve("foreign");
    Authority.create(directory.resolve("other"), tomorrow)
        .issue("operator", List.of(), tomorrow, foreign);
    Files.copy(
        directory.resolve("ca/ca.crt"),
        foreign.resolve("ca.crt"),
        StandardCopyOption.REPLACE_EXISTING);

    assertRejected(
        "UNAUTHENTICATED", "requires TLS", () -> admin(Credentials.NONE).listGroups(LIST));
    assertRejected(
        "UNAUTHENTICATED", "with a client certificate", () -> admin(token("")).listGroups(LIST));
    assertRejected(
        "UNAUTHENTICATED", "token is unknown", () -> admin(token("guess")).listGroups(LIST));
    assertRejected(
        "UNAUTHENTICATED",
        "not a client certificate from a trusted CA",
        () -> admin(Credentials.in(foreign)).listGroups(LIST));
  }

  @Test
  void rejectsAnExpiredCertificateUntilItIsRenewed() throws Exception {
    Credentials credentials = issue("operator", Instant.now().minusSeconds(60));
    var admin = admin(credentials);
    assertRejected("UNAUTHENTICATED", "expired at", () -> admin.listGroups(LIST));

    var _ = issue("operator", tomorrow);
    credentials.reload();

    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> admin.listGroups(LIST).getGroupsCount() == 1);
  }

  @Test
  void aReloadedCertificateWithANewNameAppliesToLaterCalls() throws Exception {
    Credentials credentials = issue("stranger", tomorrow);
    var admin = admin(credentials);
    assertRejected("PERMISSION_DENIED", "has no role", () -> admin.listGroups(LIST));

    authority.issue("operator", List.of(), tomorrow, directory.resolve("stranger"));
    credentials.reload();

    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> admin.listGroups(LIST).getGroupsCount() == 1);
  }

  @Test
  void forceAndAbortRequireAnOperatorAndRecordItsName() throws Exception {
    HandoverSelector host = HandoverSelector.newBuilder().setHost("h").build();
    ForceHandoverRequest force =
        ForceHandoverRequest.newBuilder().setId(create("a").getId()).setSelector(host).build();
    AbortHandoverRequest abort =
        AbortHandoverRequest.newBuilder()
            .setId(force.getId().toBuilder().setSequence(force.getId().getSequence() + 1))
            .setSelector(host)
            .build();
    var viewer = admin(token("secret"));
    assertRejected(
        "PERMISSION_DENIED", "requires the role operator", () -> viewer.forceHandover(force));
    assertRejected(
        "PERMISSION_DENIED", "requires the role operator", () -> viewer.abortHandover(abort));

    var operator = admin(issue("operator", tomorrow));
    assertThat(operator.forceHandover(force).getForced()).isZero();
    assertThat(operator.abortHandover(abort).getAborted()).isZero();
    assertThat(api.submitted).hasSize(2).allMatch(each -> each.actor().name().contains("operator"));
  }

  @Test
  void deniesCallsThatRequireAHigherRole() throws Exception {
    assertThat(admin(token("secret")).listGroups(LIST).getGroupsCount()).isOne();
    assertRejected(
        "PERMISSION_DENIED",
        "has no role",
        () -> admin(issue("stranger", tomorrow)).listGroups(LIST));
    grant("web-stolen", Account.Role.NONE, List.of(), "");
    assertRejected(
        "PERMISSION_DENIED",
        "web-stolen has no role",
        () -> admin(issue("web-stolen", tomorrow)).hello(HelloRequest.getDefaultInstance()));
    assertThat(StateMachine.rejectionOf(api.state, new AccessCommand.RevokeAccess("web-stolen")))
        .isNotNull();
    assertRejected(
        "PERMISSION_DENIED",
        "requires the role viewer or a higher one",
        () -> admin(issue("web-1", tomorrow)).listGroups(LIST));
    assertRejected(
        "PERMISSION_DENIED",
        "requires the role operator",
        () -> admin(token("secret")).createGroup(create("mine")));
    ManagedChannel operator = channel(issue("operator", tomorrow));
    assertRejected(
        "PERMISSION_DENIED",
        "requires the role admin",
        () ->
            LoggingServiceGrpc.newBlockingStub(operator)
                .setLogLevels(SetLogLevelsRequest.getDefaultInstance()));
    assertRejected(
        "PERMISSION_DENIED",
        "requires the role admin",
        () ->
            BackupServiceGrpc.newBlockingStub(operator)
                .saveBackup(SaveBackupRequest.getDefaultInstance())
                .next());
    assertRejected(
        "PERMISSION_DENIED",
        "is not a coordinator",
        () -> PeerGrpc.newBlockingStub(operator).describe(DescribeRequest.getDefaultInstance()));
    assertRejected(
        "PERMISSION_DENIED",
        "not authorized for group mail",
        () ->
            WatchServiceGrpc.newBlockingStub(channel(issue("web-1", tomorrow)))
                .watchGroup(WatchGroupRequest.newBuilder().setGroup("mail").build())
                .next());
    assertThat(api.submitted).isEmpty();
  }

  @Test
  void aNameWithoutARoleCannotHoldACallOpenBySendingNothing() throws Exception {
    var idleCall =
        SessionServiceGrpc.newBlockingV2Stub(channel(issue("stranger", tomorrow))).session();

    assertRejected("PERMISSION_DENIED", "has no role", () -> idleCall.read(1, TimeUnit.MINUTES));
  }

  @Test
  void anOperatorThatOpensASessionLearnsHowToGetAMembersAccount() throws Exception {
    var call = SessionServiceGrpc.newBlockingV2Stub(channel(issue("operator", tomorrow))).session();
    var _ = call.write(AgentMessage.getDefaultInstance());

    assertRejected(
        "PERMISSION_DENIED", "baton access grant NAME agent", () -> call.read(1, TimeUnit.MINUTES));
  }

  @Test
  void aNewCoordinatorMustRequireTlsWhileAccessControlIsEnabled() throws Exception {
    var _ =
        admin(issue("coordinator-n2", tomorrow))
            .addCoordinator(
                AddCoordinatorRequest.newBuilder()
                    .setId("n4")
                    .setApiAddress("127.0.0.1:1")
                    .setRaftAddress("127.0.0.1:2")
                    .setActor(create("").getActor())
                    .build());

    assertThat(voterChanges.accessEnforced).isTrue();
  }

  @Test
  void accessControlCannotBeEnabledWhileACoordinatorAcceptsPlaintext() throws Exception {
    apply(new AccessCommand.EnforceAccess(false));
    var access = AccessServiceGrpc.newBlockingStub(channel(issue("coordinator-n2", tomorrow)));
    var enable =
        ChangeAccessRequest.newBuilder()
            .setId(create("").getId())
            .setActor(create("").getActor())
            .setEnforce(true)
            .build();

    voterChanges.lenient = List.of("n3");
    assertThatThrownBy(() -> access.changeAccess(enable)).hasMessageContainingAll("tls.mode", "n3");
    assertThat(api.state.access().enforced()).isFalse();

    voterChanges.lenient = List.of();
    var _ = access.changeAccess(enable);
    assertThat(api.state.access().enforced()).isTrue();
  }
}
