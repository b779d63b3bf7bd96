package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.backup.LiveBackups;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.Trust;
import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.state.AccessCommand;
import io.baton.coordinator.state.Account;
import io.baton.coordinator.state.AgentCommand;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.GroupCommand;
import io.baton.coordinator.state.GroupSpec;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Request;
import io.baton.coordinator.state.Wait;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.PeerGrpc;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetAudienceRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.SaveBackupRequest;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.SetLogLevelsRequest;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.Tokens;
import io.baton.tls.authority.Authority;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The API's port under TLS, with real certificates and accounts. Long for its cases; each test
 * stands alone.
 */
@Timeout(120)
final class AccessGateTest {
  private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
  private static final int CONNECTIONS = 12;
  private static final int RATE = 100;
  private static final ListGroupsRequest LIST = ListGroupsRequest.getDefaultInstance();

  private final Path directory;
  private final Authority authority;
  private final FakeApi api = new FakeApi().founded();
  private final OneThreadCore core = new OneThreadCore(Executors.newSingleThreadExecutor());
  private final List<String> audit = new CopyOnWriteArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final FakeMembership membership = new FakeMembership();
  private final ApiServer server;

  private record OneThreadCore(ExecutorService thread) implements CoreQueue {
    @Override
    public boolean offer(Runnable work) {
      execute(work);
      return true;
    }

    @Override
    public void execute(Runnable work) {
      thread.execute(work);
    }
  }

  AccessGateTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    authority = Authority.create(directory.resolve("ca"), tomorrow);
    grant("operator", Account.Role.OPERATOR, List.of(), "");
    grant("web-*", Account.Role.AGENT, List.of("web"), "");
    grant("viewer", Account.Role.VIEWER, List.of(), Tokens.hash("secret"));
    apply(new AccessCommand.EnforceAccess(true));
    apply(new GroupCommand.CreateGroup("web", GroupSpec.DEFAULT));
    Trust trust =
        new Trust(issued("coordinator-n1", tomorrow), TlsMode.REQUIRE, List.of("coordinator-*"));
    AccessGate gate =
        new AccessGate(
            trust,
            new ClientLimits(CONNECTIONS, 5, RATE, 2, 2, 1),
            api.state::access,
            new Audit(audit::add));
    server = start(gate);
    server.ready(true);
  }

  private ApiServer start(AccessGate gate) throws IOException {
    ApiServer started =
        ApiServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new Identity("prod", "n1", "1", 3_500),
            gate,
            api,
            core,
            membership,
            new LiveBackups("prod", api, core),
            () -> 1,
            state -> "",
            List.of(
                new PeerGrpc.PeerImplBase() {},
                new LoggingServiceGrpc.LoggingServiceImplBase() {}));
    started.serving();
    return started;
  }

  @AfterEach
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    server.close();
    core.thread().shutdown();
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

    refused("UNAUTHENTICATED", "speaks TLS", () -> admin(Credentials.NONE).listGroups(LIST));
    refused("UNAUTHENTICATED", "shows a certificate", () -> admin(token("")).listGroups(LIST));
    refused("UNAUTHENTICATED", "token is unknown", () -> admin(token("guess")).listGroups(LIST));
    refused(
        "UNAUTHENTICATED",
        "authority that is trusted",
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
        "takes viewer",
        () -> admin(issued("web-1", tomorrow)).listGroups(LIST));
    refused(
        "PERMISSION_DENIED",
        "takes operator",
        () -> admin(token("secret")).createGroup(create("mine")));
    ManagedChannel operator = channel(issued("operator", tomorrow));
    refused(
        "PERMISSION_DENIED",
        "takes admin",
        () ->
            LoggingServiceGrpc.newBlockingStub(operator)
                .setLogLevels(SetLogLevelsRequest.getDefaultInstance()));
    refused(
        "PERMISSION_DENIED",
        "takes admin",
        () ->
            BackupServiceGrpc.newBlockingStub(operator)
                .saveBackup(SaveBackupRequest.getDefaultInstance())
                .next());
    refused(
        "PERMISSION_DENIED",
        "is no coordinator",
        () -> PeerGrpc.newBlockingStub(operator).describe(DescribeRequest.getDefaultInstance()));
    refused(
        "PERMISSION_DENIED",
        "no agent of group mail",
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
  void aCoordinatorThatHasNotCaughtUpDeniesNoAgent() throws Exception {
    Trust trust = new Trust(issued("coordinator-n1", tomorrow), TlsMode.REQUIRE, List.of());
    AccessGate gate =
        new AccessGate(trust, ClientLimits.DEFAULT, api.state::access, new Audit(audit::add));
    try (ApiServer restarted = start(gate)) {
      ManagedChannel channel =
          new Dialer(issued("granted-lately", tomorrow))
              .open(NettyChannelBuilder.forAddress("127.0.0.1", restarted.port()));
      channels.add(channel);
      ThrowingCallable ask =
          () ->
              AccessServiceGrpc.newBlockingStub(channel)
                  .getAudience(GetAudienceRequest.getDefaultInstance());

      assertThatThrownBy(ask).hasMessageContaining("does not know all accounts yet");
      restarted.ready(true);
      refused("PERMISSION_DENIED", "has no role", ask);
    }
  }

  @Test
  void strangersCallsHaveARateToo() {
    var stranger = admin(Credentials.NONE);

    // Many at once, so that a slow machine has more than the rate in one second.
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                Stream.generate(
                        () ->
                            AdminServiceGrpc.newFutureStub(stranger.getChannel()).listGroups(LIST))
                    .limit(RATE * 2)
                    .toList()
                    .stream()
                    .map(call -> catchThrowable(call::get).getMessage())
                    .anyMatch(why -> why.contains("limits.rate")));
  }

  @Test
  void aChangeCarriesTheProvenNameAndGroupsHaveALimit() throws Exception {
    var admin = admin(issued("operator", tomorrow));
    var unused = admin.createGroup(create("second"));

    assertThat(api.submitted.get(0).actor().name()).isEqualTo("operator (certificate) as root");
    assertThatThrownBy(() -> admin.createGroup(create("third")))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED: limits.groups");
  }

  @Test
  void aWatchEndsWithItsAccountAndOneClientsStreamsLeaveRoomForOthers() throws Exception {
    var watches = WatchServiceGrpc.newBlockingStub(channel(token("secret")));
    var open =
        Stream.generate(() -> watches.watch(WatchRequest.getDefaultInstance())).limit(5).toList();
    await().atMost(Duration.ofMinutes(1)).until(() -> api.watches.size() == 5);
    refused(
        "RESOURCE_EXHAUSTED",
        "limits.streams",
        () -> watches.watch(WatchRequest.getDefaultInstance()).next());
    assertThat(admin(issued("operator", tomorrow)).listGroups(LIST).getGroupsCount()).isOne();

    apply(new AccessCommand.RevokeAccess("viewer"));
    core.execute(() -> api.watches.forEach(watch -> watch.deliver(List.of(), 1)));

    refused("UNAUTHENTICATED", "withdrawn", open.get(0)::next);
    await().atMost(Duration.ofMinutes(1)).until(() -> api.cancelled == 5);
  }

  @Test
  void aMemberActsOnlyAsItself() throws Exception {
    apply(new GroupCommand.CreateGroup("mail", GroupSpec.DEFAULT));
    apply(new AgentCommand.OpenSession("a"));
    long others = api.state.revision();
    apply(((FromAgent.Join) AgentMessageCodec.decode(join("web", "web-2"))).command(others));
    refused("PERMISSION_DENIED", "may not be member web-2", () -> session(others, 0).read());

    var own = session(0, 0);
    assertThat(own.read().hasWelcome()).isTrue();
    own.write(join("web", "web-2"));
    assertThat(own.read().getJoinAnswer().getRefused().getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_DENIED);
    own.write(join("mail", "web-1"));
    assertThat(own.read().getJoinAnswer().getRefused().getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_DENIED);
    own.write(join("web", "web-1"));
    assertThat(own.read().getJoinAnswer().getRefused().getField()).isEqualTo("limits.members");
    assertThat(api.received).isEmpty();

    apply(new AgentCommand.OpenSession("b"));
    refused("RESOURCE_EXHAUSTED", "limits.sessions", () -> session(0, 0).read());
  }

  @Test
  void anAgentThatKnowsMoreHoldsBackItsOwnGroupsOnly() throws Exception {
    apply(new GroupCommand.CreateGroup("mail", GroupSpec.DEFAULT));
    assertThat(session(0, api.state.revision()).read().hasWelcome()).isTrue();

    assertThatThrownBy(() -> session(0, api.state.revision() + 1).read())
        .hasMessageContaining("older copy");

    assertThat(api.state.waits()).extracting(Wait::group).containsExactly("web");
  }

  @Test
  void aConnectionTooManyIsToldSoUntilAnotherEnds() throws Exception {
    Credentials viewer = token("secret");
    for (int i = 0; i < CONNECTIONS; i++) {
      var unused = admin(viewer).listGroups(LIST);
    }
    var late = admin(viewer);
    refused("RESOURCE_EXHAUSTED", "limits.connections", () -> late.listGroups(LIST));

    channels.get(0).shutdownNow();
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> late.listGroups(LIST).getGroupsCount() == 1);
  }

  @Test
  void aMessageThatIsTooLargeIsToldTheLimit() throws Exception {
    var admin = admin(issued("operator", tomorrow));
    assertThatThrownBy(() -> admin.createGroup(create("x".repeat(ApiServer.MAX_MESSAGE_BYTES))))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED")
        .hasMessageContaining("maximum size 262144");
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

  @Test
  void anAgentLearnsWhomToServeAndNothingOfOtherGroups() throws Exception {
    grant("mail-*", Account.Role.AGENT, List.of("mail"), "");
    grant("web-mailer", Account.Role.AGENT, List.of("mail"), "");
    grant("web-old-*", Account.Role.NONE, List.of(), "");
    var access = AccessServiceGrpc.newBlockingStub(channel(issued("web-1", tomorrow)));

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

  private void refused(String status, String why, ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageStartingWith(status).hasMessageContaining(why);
    assertThat(audit).anyMatch(line -> line.startsWith("refused") && line.contains(why));
  }

  private BlockingClientCall<AgentMessage, CoordinatorMessage> session(long id, long seen)
      throws Exception {
    var call = SessionServiceGrpc.newBlockingV2Stub(channel(issued("web-1", tomorrow))).session();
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
                    .setSeenRevision(seen))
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

  private static CreateGroupRequest create(String name) {
    return CreateGroupRequest.newBuilder()
        .setId(RequestId.newBuilder().setClient(UUID.randomUUID().toString()).setSequence(1))
        .setActor(Actor.newBuilder().setName("root"))
        .setName(name)
        .build();
  }

  private void grant(String name, Account.Role role, List<String> groups, String hash) {
    apply(new AccessCommand.GrantAccess(new Account(name, role, groups, "", hash)));
  }

  private void apply(Command command) {
    assertThat(CompletableFuture.supplyAsync(() -> api.apply(Request.of(command)), core).join())
        .isInstanceOf(Outcome.Applied.class);
  }

  private Credentials issued(String name, Instant until) throws Exception {
    authority.issue(name, List.of("127.0.0.1"), until, directory.resolve(name));
    return Credentials.in(directory.resolve(name));
  }

  private Credentials token(String secret) throws IOException {
    Files.writeString(directory.resolve("ca/token"), secret);
    return Credentials.in(directory.resolve("ca"));
  }

  private ManagedChannel channel(Credentials credentials) {
    ManagedChannel channel =
        new Dialer(credentials).open(NettyChannelBuilder.forAddress("127.0.0.1", server.port()));
    channels.add(channel);
    return channel;
  }

  private AdminServiceGrpc.AdminServiceBlockingStub admin(Credentials credentials) {
    return AdminServiceGrpc.newBlockingStub(channel(credentials));
  }
}
