package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.backup.LiveBackups;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.Trust;
import io.baton.coordinator.state.AccessCommand;
import io.baton.coordinator.state.Account;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.GroupCommand;
import io.baton.coordinator.state.GroupSpec;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Request;
import io.baton.internal.v1.PeerGrpc;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.RequestId;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.Tokens;
import io.baton.tls.authority.Authority;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** What tests of the API's port under TLS begin with: real certificates, accounts and limits. */
@Timeout(120)
abstract class GuardedPort {
  final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
  static final int CONNECTIONS = 12;
  static final ListGroupsRequest LIST = ListGroupsRequest.getDefaultInstance();

  final Path directory;
  final Authority authority;
  final FakeApi api = new FakeApi().founded();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  final CoreQueue core = new UnboundedCore(thread);
  private final List<String> audit = new CopyOnWriteArrayList<>();
  final List<ManagedChannel> channels = new ArrayList<>();
  final FakeMembership membership = new FakeMembership();
  private final ApiServer server;

  GuardedPort(Path directory) throws Exception {
    this.directory = directory;
    authority = Authority.create(directory.resolve("ca"), tomorrow);
    grant("operator", Account.Role.OPERATOR, List.of(), "");
    grant("web-*", Account.Role.AGENT, List.of("web"), "");
    grant("viewer", Account.Role.VIEWER, List.of(), Tokens.hash("secret"));
    apply(new AccessCommand.EnforceAccess(true));
    apply(new GroupCommand.CreateGroup("web", GroupSpec.DEFAULT));
    server = start(new ClientLimits(CONNECTIONS, 5, 100, 2, 2, 1));
    server.ready(true);
  }

  /** Another port before the same state, which is not ready yet. */
  ApiServer start(ClientLimits limits) throws Exception {
    Trust trust =
        new Trust(issued("coordinator-n1", tomorrow), TlsMode.REQUIRE, List.of("coordinator-*"));
    ApiServer started =
        ApiServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new Identity("prod", "n1", "1", 3_500),
            new AccessGate(trust, limits, api.state::access, new Audit(audit::add)),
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
    thread.shutdown();
  }

  void refused(String status, String why, ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageStartingWith(status).hasMessageContaining(why);
    assertThat(audit).anyMatch(line -> line.startsWith("refused") && line.contains(why));
  }

  static CreateGroupRequest create(String name) {
    return CreateGroupRequest.newBuilder()
        .setId(RequestId.newBuilder().setClient(UUID.randomUUID().toString()).setSequence(1))
        .setActor(Actor.newBuilder().setName("root"))
        .setName(name)
        .build();
  }

  void grant(String name, Account.Role role, List<String> groups, String hash) {
    apply(new AccessCommand.GrantAccess(new Account(name, role, groups, "", hash)));
  }

  void apply(Command command) {
    assertThat(CompletableFuture.supplyAsync(() -> api.apply(Request.of(command)), core).join())
        .isInstanceOf(Outcome.Applied.class);
  }

  Credentials issued(String name, Instant until) throws Exception {
    authority.issue(name, List.of("127.0.0.1"), until, directory.resolve(name));
    return Credentials.in(directory.resolve(name));
  }

  Credentials token(String secret) throws IOException {
    Files.writeString(directory.resolve("ca/token"), secret);
    return Credentials.in(directory.resolve("ca"));
  }

  ManagedChannel channel(Credentials credentials) {
    return channel(credentials, server);
  }

  ManagedChannel channel(Credentials credentials, ApiServer to) {
    ManagedChannel channel =
        new Dialer(credentials).open(NettyChannelBuilder.forAddress("127.0.0.1", to.port()));
    channels.add(channel);
    return channel;
  }

  AdminServiceGrpc.AdminServiceBlockingStub admin(Credentials credentials) {
    return AdminServiceGrpc.newBlockingStub(channel(credentials));
  }
}
