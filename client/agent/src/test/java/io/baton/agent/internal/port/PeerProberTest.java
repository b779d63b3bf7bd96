package io.baton.agent.internal.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.AgreeResponse;
import io.baton.proto.v1.GapCause;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.proto.v1.SurvivalGap;
import io.baton.testing.FreePorts;
import io.baton.testing.OpenSsl;
import io.baton.testing.Tier;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Probes a real peer server over TLS. */
@Tag(Tier.SLOW)
@Timeout(60)
class PeerProberTest {
  private static final PortAccessPolicy AGENTS =
      new PortAccessPolicy(
          "1",
          true,
          List.of(
              Account.newBuilder()
                  .setName("*")
                  .setRole(AccessRole.ACCESS_ROLE_AGENT)
                  .addGroups("web")
                  .build()));

  @TempDir static Path files;
  private static Path ca;

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final int port = FreePorts.one();
  private final List<PromiseRequest> promiseRequests = new CopyOnWriteArrayList<>();
  private Supplier<PortAccessPolicy> policy = () -> AGENTS;

  @BeforeAll
  static void createAuthority() throws Exception {
    ca = OpenSsl.root(files.resolve("ca"), OpenSsl.P256, 1);
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void aProbeSucceedsWithoutAskingForAPromise() throws Exception {
    startPeer(issue(ca, "b"));

    assertThat(probe(issue(ca, "a"), "b-1")).isEmpty();
    assertThat(promiseRequests).isEmpty();
  }

  @Test
  void aClosedPortIsUnreachable() throws Exception {
    SurvivalGap gap = probe(Credentials.NONE, "b-1").orElseThrow();

    assertThat(gap.getCause()).isEqualTo(GapCause.GAP_CAUSE_UNREACHABLE);
    assertThat(gap.getMember()).isEqualTo("b");
    assertThat(gap.getAddress()).isEqualTo(address());
  }

  @Test
  void anotherIncarnationIsTheWrongProcess() throws Exception {
    startPeer(issue(ca, "b"));

    assertThat(cause(issue(ca, "a"), "b-2")).isEqualTo(GapCause.GAP_CAUSE_WRONG_PROCESS);
  }

  @Test
  void aCertificateForAnotherMemberLacksPermission() throws Exception {
    startPeer(issue(ca, "b"));

    assertThat(cause(issue(ca, "c"), "b-1")).isEqualTo(GapCause.GAP_CAUSE_PERMISSION);
  }

  @Test
  void aMissingOrForeignCertificateIsNamed() throws Exception {
    startPeer(issue(ca, "b"));
    Path otherCa = OpenSsl.root(files.resolve("other"), OpenSsl.P256, 1);
    Path trustsPeer = OpenSsl.issue(otherCa, files.resolve("foreign"), OpenSsl.P256, "/CN=a");
    Files.writeString(
        trustsPeer.resolve("ca.crt"),
        Files.readString(ca.resolve("tls.crt")),
        StandardOpenOption.APPEND);

    for (Credentials holder :
        List.of(Credentials.NONE, issue(otherCa, "a"), Credentials.in(trustsPeer))) {
      assertThat(cause(holder, "b-1")).isEqualTo(GapCause.GAP_CAUSE_CERTIFICATE);
    }
  }

  @Test
  void aPeerWithoutTlsLacksACertificate() throws Exception {
    startPeer(Credentials.NONE);

    assertThat(cause(issue(ca, "a"), "b-1")).isEqualTo(GapCause.GAP_CAUSE_CERTIFICATE);
  }

  @Test
  void aSingleFailureIsNotReported() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    policy = () -> calls.incrementAndGet() == 1 ? PortAccessPolicy.DENY_ALL : AGENTS;
    startPeer(issue(ca, "b"));

    assertThat(probe(issue(ca, "a"), "b-1")).isEmpty();
    assertThat(calls).hasValue(2);
  }

  @Test
  void aReleasedPeerGetsNoIncarnationToPromiseFor() throws Exception {
    List<String> incarnations = new CopyOnWriteArrayList<>();
    Server released =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .addService(
                new PeerServiceGrpc.PeerServiceImplBase() {
                  @Override
                  public void agree(AgreeRequest request, StreamObserver<AgreeResponse> out) {
                    incarnations.add(request.getIncarnation());
                    out.onNext(AgreeResponse.newBuilder().setRefusal("not for me").build());
                    out.onCompleted();
                  }
                })
            .build()
            .start();
    opened.push(released::shutdownNow);

    assertThat(cause(Credentials.NONE, "b-1")).isEqualTo(GapCause.GAP_CAUSE_PEER_TOO_OLD);
    assertThat(incarnations).containsOnly("");
  }

  private String address() {
    return "127.0.0.1:" + port;
  }

  private static Credentials issue(Path authority, String name) throws Exception {
    Path directory = Files.createTempDirectory(files, name);
    return Credentials.in(OpenSsl.issue(authority, directory, OpenSsl.P256, "/CN=" + name));
  }

  private void startPeer(Credentials credentials) {
    Audit audit = new Audit(line -> {});
    opened.push(
        PeerServer.start(
            new PeerSettings(address(), address(), false),
            new PeerAuthorizer(credentials, policy, audit),
            new PeerConnections(10, 10, Duration.ofHours(1), audit),
            Runnable::run,
            new PeerHandler(
                request -> {
                  promiseRequests.add(request);
                  return new PromiseResponse(2_000, "", true);
                },
                request -> request.incarnation().equals("b-1"))));
  }

  private GapCause cause(Credentials holder, String incarnation) throws Exception {
    return probe(holder, incarnation).orElseThrow().getCause();
  }

  private Optional<SurvivalGap> probe(Credentials holder, String incarnation) throws Exception {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    opened.push(timer::shutdownNow);
    CoordinatorChannels channels = new CoordinatorChannels(Runnable::run, Runnable::run, holder);
    opened.push(channels);
    CompletableFuture<Optional<SurvivalGap>> result = new CompletableFuture<>();
    new PeerProber(channels, timer, Duration.ofMillis(10))
        .probe(
            new PeerMember("b", incarnation, address()),
            new PromiseRequest("c", "web", "a", 1, "b", incarnation),
            result::complete);
    return result.get();
  }
}
