package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.internal.v1.RelayFrame;
import io.baton.internal.v1.RelayGrpc;
import io.baton.internal.v1.RelayOpen;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.KeepAlive;
import io.baton.proto.v1.Leave;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.Tokens;
import io.baton.tls.authority.Authority;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests calls that a follower relays, as the client and the leader's core see them. */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
@Timeout(120)
final class RelayWireTest {
  private static final ListGroupsRequest LIST = ListGroupsRequest.getDefaultInstance();
  private static final AddCoordinatorRequest ADD =
      AddCoordinatorRequest.newBuilder()
          .setId("n3")
          .setApiAddress("127.0.0.1:1")
          .setRaftAddress("127.0.0.1:2")
          .build();
  private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(1));

  private final List<ManagedChannel> channels = new ArrayList<>();
  private final AtomicReference<Metadata> headers = new AtomicReference<>();
  private final AtomicReference<Metadata> trailers = new AtomicReference<>();
  private final ReceivedMessages<CoordinatorMessage> received = new ReceivedMessages<>();
  private RelayPair pair;
  @TempDir Path directory;

  @AfterEach
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    pair.close();
  }

  @Test
  void aFollowerRelaysOnlyWhatAsksForItAndNeedsTheLeader() throws IOException {
    var admin = AdminServiceGrpc.newBlockingStub(start());
    var _ = admin.createGroup(SecuredApiFixture.create("web"));
    assertThat(admin.listGroups(LIST).getGroupsList()).hasSize(1);
    assertThat(headers.get().getAll(Dialer.COORDINATOR)).containsExactly("n2");
    assertThat(headers.get().get(Dialer.RELAYED)).isEqualTo("true");

    assertThat(admin.listGroups(LIST.toBuilder().setLocal(true).build()).getGroupsList()).isEmpty();
    assertThat(headers.get().get(Dialer.RELAYED)).isNull();
    assertThat(admin.hello(HelloRequest.getDefaultInstance()).getCoordinatorId()).isEqualTo("n2");
    assertRedirected(connect(Credentials.NONE, pair.follower.server.port()));
  }

  @Test
  void aLeaderThatIsTooOldUnreachableOrUnknownMeansARedirect() throws Exception {
    pair = new RelayPair(TrustSettings.NONE, ClientLimits.DEFAULT);
    Channel client = asking(Credentials.NONE, pair.follower);
    assertRedirected(client);
    var _ = sendOpen(client, received);
    assertThat(received.failure().detail().getLeader().getId()).isEqualTo("n1");
    pair.raftPort.shutdownNow().awaitTermination();
    assertRedirected(client);
    pair.leaderAddress = Optional.empty();
    assertRedirected(client);
    assertThat(trailers.get().get(Dialer.COORDINATOR)).isEqualTo("n2");
  }

  @Test
  void aRelayNeedsNoCoreThreadAndPassesOnTheClientsDisconnect() throws IOException {
    Channel client = start();
    pair.stall(pair.follower);
    open(client)
        .onNext(
            AgentMessage.newBuilder().setKeepAlive(KeepAlive.newBuilder().setNumber(1)).build());
    SOON.until(() -> pair.leader.api.received.size() == 1);
    channels.get(0).shutdownNow();
    SOON.until(() -> pair.leader.api.closedStreams == 1);
  }

  @Test
  void aRelayedAdditionWaitsForASlowCoordinatorUntilItsTimeout() throws IOException {
    var admin = AdminServiceGrpc.newBlockingStub(start()).withDeadlineAfter(2, TimeUnit.MINUTES);
    pair.leader.voterChanges.joinerTimeouts = 2;

    var _ = admin.addCoordinator(ADD);

    assertThat(headers.get().get(Dialer.RELAYED)).isEqualTo("true");
    assertThat(pair.leader.voterChanges.added).hasSize(3);
  }

  @Test
  void aRelayedAdditionIsNotRepeatedAfterItsClientHasGone() throws IOException {
    var admin = AdminServiceGrpc.newFutureStub(start()).withDeadlineAfter(1, TimeUnit.HOURS);
    FakeVoterChanges changes = pair.leader.voterChanges;
    changes.joinerTimeouts = Integer.MAX_VALUE;
    var call = admin.addCoordinator(ADD);
    SOON.until(() -> changes.added.size() > 1);

    call.cancel(true);

    SOON.until(() -> {
      int before = changes.added.size();
      for (int i = 0; i < 5; i++) {
        CompletableFuture.runAsync(() -> {}, pair.leader).join();
      }
      return changes.added.size() == before;
    });
  }

  @Test
  void theLeaderLearnsWhichAgentsCanUseARelay() throws IOException {
    for (Channel client :
        List.of(
            start(),
            asking(Credentials.NONE, pair.leader),
            connect(Credentials.NONE, pair.leader.server.port()))) {
      open(client).onCompleted();
    }
    assertThat(pair.leader.api.opened)
        .map(OpenRequest::canUseRelay)
        .containsExactly(true, true, false);
  }

  @Test
  void aFollowersShutdownEndsTheStreamsThatItRelays() throws IOException {
    var _ = open(start());
    pair.follower.server.close();
    awaitEndOfStream();
  }

  @Test
  void aNewLeaderEndsStreamsButNotTheRequestInFlight() throws Exception {
    Channel client = start();
    var _ = open(client);
    pair.leader.api.beforeSubmit =
        () -> {
          pair.leaderAddress = Optional.of("127.0.0.1:1");
          assertThat(received.failure().status()).isEqualTo(Status.Code.UNAVAILABLE);
        };
    assertThat(
            AdminServiceGrpc.newBlockingStub(client).createGroup(SecuredApiFixture.create("web")))
        .isNotNull();
    awaitEndOfStream();
  }

  @Test
  void aSilentConnectionIsReplacedAndExecutesNoNewRequest() throws IOException {
    Channel client = start();
    var _ = open(client);
    pair.silenceConnection();
    assertRedirected(client);
    assertThat(received.failure().status()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(AdminServiceGrpc.newBlockingStub(client).listGroups(LIST)).isNotNull();
  }

  @Test
  void aSlowLeaderKeepsItsConnectionAndSlowsTheClient() throws IOException {
    ClientCallStreamObserver<AgentMessage> out = open(start());
    pair.stall(pair.leader);
    AgentMessage large =
        AgentMessage.newBuilder()
            .setLeave(Leave.newBuilder().setGroup("g".repeat(100_000)))
            .build();
    for (int i = 0; i < 60; i++) {
      out.onNext(large);
    }
    await().during(Duration.ofSeconds(3)).until(() -> !out.isReady() && trailers.get() == null);
  }

  @Test
  void aClientThatDoesNotReadIsDroppedByTheLeaderAndDelaysNobody() throws IOException {
    Channel client = start();
    ClientCall<AgentMessage, CoordinatorMessage> call =
        client.newCall(SessionServiceGrpc.getSessionMethod(), CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<>() {}, new Metadata());
    call.sendMessage(openMessage());
    SOON.until(() -> pair.leader.api.streams.size() == 1);
    ToAgent large = new ToAgent.Welcome("c".repeat(200_000), 7, 1, 10, 5_000, RelayPair.HINT);
    for (int i = 0; i < 100; i++) {
      pair.leader.execute(() -> pair.leader.api.streams.get(0).send(large));
      assertThat(AdminServiceGrpc.newBlockingStub(client).listGroups(LIST)).isNotNull();
    }
    call.request(Integer.MAX_VALUE);
    SOON.until(() -> trailers.get().containsKey(GrpcErrors.DETAIL));
    assertThat(trailers.get().get(GrpcErrors.DETAIL).getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_OVERLOADED);
  }

  @Test
  void aLargeResponseArrives() throws IOException {
    var admin = AdminServiceGrpc.newBlockingStub(start());
    String id = "n".repeat(5 << 20);
    pair.leader.api.log = new LogStatus(LogStatus.RaftRole.LEADER, 1, id, 1, 1, 1, List.of());
    var status =
        admin
            .withMaxInboundMessageSize(64 << 20)
            .withDeadlineAfter(Duration.ofSeconds(30))
            .getStatus(GetStatusRequest.getDefaultInstance());
    assertThat(status.getSerializedSize()).isGreaterThan(id.length());
  }

  @Test
  void theLeadersLimitCountsARelayedCallUntilItsDeadline() throws IOException {
    pair =
        new RelayPair(TrustSettings.NONE, new ClientLimits(10, 1, 10_000, 10, 10, 10)).accepting();
    var admin = AdminServiceGrpc.newBlockingStub(asking(Credentials.NONE, pair.follower));
    var out = open(admin.getChannel());
    assertThatThrownBy(() -> admin.listGroups(LIST)).hasMessageContaining("limits.streams");
    out.onCompleted();
    SOON.until(() -> pair.leader.api.closedStreams == 1);
    pair.stall(pair.leader);
    for (int i = 0; i < 2; i++) {
      SOON.untilAsserted(() ->
          assertThatThrownBy(() -> admin.withDeadlineAfter(Duration.ofMillis(300)).listGroups(LIST))
              .hasMessageStartingWith("DEADLINE_EXCEEDED"));
    }
  }

  @ParameterizedTest
  @EnumSource(TlsMode.class)
  void theLeadersAccountsDecideAboutTheOriginalCaller(TlsMode mode) throws Exception {
    Credentials alice = startWithTls(mode);
    Files.writeString(directory.resolve("ca/token"), "secret");
    pair.leader.apply(
        new AccessCommand.GrantAccess(
            new Account("alice", Account.Role.VIEWER, List.of(), "", "")));
    pair.leader.apply(
        new AccessCommand.GrantAccess(
            new Account("bob", Account.Role.VIEWER, List.of(), "", Tokens.hash("secret"))));
    pair.leader.apply(new AccessCommand.EnforceAccess(true));

    for (Credentials viewer : List.of(alice, Credentials.in(directory.resolve("ca")))) {
      var admin = AdminServiceGrpc.newBlockingStub(asking(viewer, pair.follower));
      assertThat(admin.listGroups(LIST)).isNotNull();
      assertThatThrownBy(() -> admin.createGroup(SecuredApiFixture.create("web")))
          .hasMessageStartingWith("PERMISSION_DENIED");
    }
    assertThat(String.join("\n", pair.leader.audit)).contains("alice (certificate)", "bob (token)");
    assertThatThrownBy(() ->
            AdminServiceGrpc.newBlockingStub(asking(Credentials.NONE, pair.follower))
                .listGroups(LIST))
        .hasMessageStartingWith("UNAUTHENTICATED");
  }

  @Test
  void aPlaintextTunnelCannotAssertAnIdentity() throws Exception {
    byte[] certificate = startWithTls(TlsMode.ACCEPT).keys().chain().get(0).getEncoded();
    ReceivedMessages<RelayFrame> frames = new ReceivedMessages<>();
    RelayGrpc.newStub(connect(Credentials.NONE, pair.raftPort.getPort()))
        .tunnel(frames)
        .onNext(
            RelayFrame.newBuilder()
                .setOpen(
                    RelayOpen.newBuilder()
                        .setMethod(AdminServiceGrpc.getListGroupsMethod().getFullMethodName())
                        .setTls(true)
                        .addCertificates(ByteString.copyFrom(certificate)))
                .build());
    assertThat(frames.failure().status()).isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  private Channel start() throws IOException {
    pair = new RelayPair(TrustSettings.NONE, ClientLimits.DEFAULT).accepting();
    return asking(Credentials.NONE, pair.follower);
  }

  /** Returns the credentials of the client "alice". */
  private Credentials startWithTls(TlsMode mode) throws Exception {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    Authority authority = Authority.create(directory.resolve("ca"), tomorrow);
    for (String name : List.of("coordinator", "alice")) {
      authority.issue(name, List.of("127.0.0.1"), tomorrow, directory.resolve(name));
    }
    TrustSettings trust =
        new TrustSettings(
            Credentials.in(directory.resolve("coordinator")), mode, List.of("coordinator"));
    pair = new RelayPair(trust, ClientLimits.DEFAULT).accepting();
    return Credentials.in(directory.resolve("alice"));
  }

  private ManagedChannel connect(Credentials credentials, int port) {
    channels.add(
        new Dialer(credentials)
            .open(NettyChannelBuilder.forAddress("127.0.0.1", port).flowControlWindow(1 << 20)));
    return channels.get(channels.size() - 1);
  }

  private Channel asking(Credentials credentials, FakeCoordinator target) {
    Metadata relay = new Metadata();
    relay.put(Dialer.RELAY, "true");
    return ClientInterceptors.intercept(
        connect(credentials, target.server.port()),
        MetadataUtils.newAttachHeadersInterceptor(relay),
        MetadataUtils.newCaptureMetadataInterceptor(headers, trailers));
  }

  private ClientCallStreamObserver<AgentMessage> open(Channel client) {
    int before = received.values.size();
    ClientCallStreamObserver<AgentMessage> out = sendOpen(client, received);
    SOON.until(() -> received.values.size() > before);
    return out;
  }

  private static ClientCallStreamObserver<AgentMessage> sendOpen(
      Channel client, ReceivedMessages<CoordinatorMessage> responses) {
    StreamObserver<AgentMessage> out = SessionServiceGrpc.newStub(client).session(responses);
    out.onNext(openMessage());
    return (ClientCallStreamObserver<AgentMessage>) out;
  }

  private static AgentMessage openMessage() {
    return AgentMessage.newBuilder()
        .setOpen(
            Open.newBuilder()
                .setProtocolMin(1)
                .setProtocolMax(1)
                .setAgentId("agent")
                .setStreamNumber(1))
        .build();
  }

  private void awaitEndOfStream() {
    SOON.until(() -> pair.leader.api.closedStreams == 1);
  }

  private static void assertRedirected(Channel client) {
    assertThatThrownBy(() ->
            AdminServiceGrpc.newBlockingStub(client)
                .withDeadlineAfter(Duration.ofSeconds(30))
                .listGroups(LIST))
        .hasMessageContaining("did not execute the request; send it to coordinator n1");
  }
}
