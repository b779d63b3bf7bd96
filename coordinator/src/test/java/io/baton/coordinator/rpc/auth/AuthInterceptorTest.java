package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.GuardedPort;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.PeerGrpc;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AddCoordinatorRequest;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests authentication, and the permissions of each role. */
final class AuthInterceptorTest extends GuardedPort {
  AuthInterceptorTest(@TempDir Path directory) throws Exception {
    super(directory);
  }

  @Test
  void whoProvesNothingIsToldWhy() throws Exception {
    Path foreign = directory.resolve("foreign");
    Authority.create(directory.resolve("other"), tomorrow)
        .issue("operator", List.of(), tomorrow, foreign);
    Files.copy(
        directory.resolve("ca/ca.crt"),
        foreign.resolve("ca.crt"),
        StandardCopyOption.REPLACE_EXISTING);

    refused("UNAUTHENTICATED", "requires TLS", () -> admin(Credentials.NONE).listGroups(LIST));
    refused(
        "UNAUTHENTICATED", "with a client certificate", () -> admin(token("")).listGroups(LIST));
    refused("UNAUTHENTICATED", "token is unknown", () -> admin(token("guess")).listGroups(LIST));
    refused(
        "UNAUTHENTICATED",
        "not a client certificate from a trusted CA",
        () -> admin(Credentials.in(foreign)).listGroups(LIST));
  }

  @Test
  void anExpiredCertificateIsRefusedUntilItIsRenewedInPlace() throws Exception {
    Credentials credentials = issued("operator", Instant.now().minusSeconds(60));
    var admin = admin(credentials);
    refused("UNAUTHENTICATED", "expired at", () -> admin.listGroups(LIST));

    var unused = issued("operator", tomorrow);
    credentials.reload();

    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> admin.listGroups(LIST).getGroupsCount() == 1);
  }

  @Test
  void aCertificateOfAnotherNameCountsFromTheNextCallOn() throws Exception {
    Credentials credentials = issued("stranger", tomorrow);
    var admin = admin(credentials);
    refused("PERMISSION_DENIED", "has no role", () -> admin.listGroups(LIST));

    authority.issue("operator", List.of(), tomorrow, directory.resolve("stranger"));
    credentials.reload();

    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> admin.listGroups(LIST).getGroupsCount() == 1);
  }

  @Test
  void forcingAndAbortingHandoversTakesAnOperatorWhoseNameIsRecorded() throws Exception {
    HandoverSelector host = HandoverSelector.newBuilder().setHost("h").build();
    ForceHandoverRequest force =
        ForceHandoverRequest.newBuilder().setId(create("a").getId()).setSelector(host).build();
    AbortHandoverRequest abort =
        AbortHandoverRequest.newBuilder()
            .setId(force.getId().toBuilder().setSequence(force.getId().getSequence() + 1))
            .setSelector(host)
            .build();
    var viewer = admin(token("secret"));
    refused("PERMISSION_DENIED", "requires the role operator", () -> viewer.forceHandover(force));
    refused("PERMISSION_DENIED", "requires the role operator", () -> viewer.abortHandover(abort));

    var operator = admin(issued("operator", tomorrow));
    assertThat(operator.forceHandover(force).getForced()).isZero();
    assertThat(operator.abortHandover(abort).getAborted()).isZero();
    assertThat(api.submitted).hasSize(2).allMatch(each -> each.actor().name().contains("operator"));
  }

  @Test
  void eachRoleEndsWhereTheNextBegins() throws Exception {
    assertThat(admin(token("secret")).listGroups(LIST).getGroupsCount()).isOne();
    refused(
        "PERMISSION_DENIED",
        "has no role",
        () -> admin(issued("stranger", tomorrow)).listGroups(LIST));
    grant("web-stolen", Account.Role.NONE, List.of(), "");
    refused(
        "PERMISSION_DENIED",
        "web-stolen has no role",
        () -> admin(issued("web-stolen", tomorrow)).hello(HelloRequest.getDefaultInstance()));
    assertThat(api.state.refusal(new AccessCommand.RevokeAccess("web-stolen"))).isNotNull();
    refused(
        "PERMISSION_DENIED",
        "requires the role viewer",
        () -> admin(issued("web-1", tomorrow)).listGroups(LIST));
    refused(
        "PERMISSION_DENIED",
        "requires the role operator",
        () -> admin(token("secret")).createGroup(create("mine")));
    ManagedChannel operator = channel(issued("operator", tomorrow));
    refused(
        "PERMISSION_DENIED",
        "requires the role admin",
        () ->
            LoggingServiceGrpc.newBlockingStub(operator)
                .setLogLevels(SetLogLevelsRequest.getDefaultInstance()));
    refused(
        "PERMISSION_DENIED",
        "requires the role admin",
        () ->
            BackupServiceGrpc.newBlockingStub(operator)
                .saveBackup(SaveBackupRequest.getDefaultInstance())
                .next());
    refused(
        "PERMISSION_DENIED",
        "is not a coordinator",
        () -> PeerGrpc.newBlockingStub(operator).describe(DescribeRequest.getDefaultInstance()));
    refused(
        "PERMISSION_DENIED",
        "not authorized for group mail",
        () ->
            WatchServiceGrpc.newBlockingStub(channel(issued("web-1", tomorrow)))
                .watchGroup(WatchGroupRequest.newBuilder().setGroup("mail").build())
                .next());
    assertThat(api.submitted).isEmpty();
  }

  @Test
  void aNameWithoutARoleCannotHoldACallOpenBySendingNothing() throws Exception {
    var mute =
        SessionServiceGrpc.newBlockingV2Stub(channel(issued("stranger", tomorrow))).session();

    refused("PERMISSION_DENIED", "has no role", () -> mute.read(1, TimeUnit.MINUTES));
  }

  @Test
  void whileRolesCountANewCoordinatorHasToRequireTls() throws Exception {
    var unused =
        admin(issued("coordinator-n2", tomorrow))
            .addCoordinator(
                AddCoordinatorRequest.newBuilder()
                    .setId("n4")
                    .setApiAddress("127.0.0.1:1")
                    .setRaftAddress("127.0.0.1:2")
                    .setActor(create("").getActor())
                    .build());

    assertThat(membership.guarded).isTrue();
  }

  @Test
  void rolesAreNotSwitchedOnWhileAnyCoordinatorTakesPlaintext() throws Exception {
    apply(new AccessCommand.EnforceAccess(false));
    var access = AccessServiceGrpc.newBlockingStub(channel(issued("coordinator-n2", tomorrow)));
    var enable =
        ChangeAccessRequest.newBuilder()
            .setId(create("").getId())
            .setActor(create("").getActor())
            .setEnforce(true)
            .build();

    membership.lenient = List.of("n3");
    assertThatThrownBy(() -> access.changeAccess(enable)).hasMessageContainingAll("tls.mode", "n3");
    assertThat(api.state.access().enforced()).isFalse();

    membership.lenient = List.of();
    var unused = access.changeAccess(enable);
    assertThat(api.state.access().enforced()).isTrue();
  }
}
