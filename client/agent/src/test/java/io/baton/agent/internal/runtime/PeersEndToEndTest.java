package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.AgreeResponse;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.GapCause;
import io.baton.proto.v1.Peer;
import io.baton.proto.v1.PeerCheck;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests hold-if-peers-agree with two real agents, each of which has its own scripted coordinator.
 */
@Timeout(60)
class PeersEndToEndTest {
  private static final String GROUP = "orders";
  private static final Duration LONGER_THAN_LEASE_AND_PROMISE = Duration.ofSeconds(4);

  private FakeCoordinator coordinatorOfA;
  private FakeCoordinator coordinatorOfB;
  private final RecordingListener listenerOfA = new RecordingListener();

  @BeforeEach
  void start() throws Exception {
    coordinatorOfA = new FakeCoordinator(1_000);
    coordinatorOfB = new FakeCoordinator(1_000);
    coordinatorOfA.onCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);
    coordinatorOfB.onCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE);
  }

  @AfterEach
  void stop() throws Exception {
    coordinatorOfA.close();
    coordinatorOfB.close();
  }

  private static String freeAddress() {
    return "127.0.0.1:" + FreePorts.one();
  }

  private static Agent agent(FakeCoordinator coordinator, String member, RecordingListener listener)
      throws IOException {
    return agent(coordinator, member, listener, freeAddress());
  }

  private static Agent agent(
      FakeCoordinator coordinator, String member, RecordingListener listener, String http) {
    return Agent.builder()
        .http(http)
        .endpoints(coordinator.address())
        .group(GROUP)
        .member(member)
        .listener(listener)
        .readiness(Readiness.READY)
        .peers(freeAddress())
        .closeTimeout(Duration.ofSeconds(3))
        .start();
  }

  private static Peer peer(FakeCoordinator coordinator) {
    await().until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
    return Peer.newBuilder()
        .setMember(coordinator.lastJoin().getMember())
        .setIncarnation(coordinator.lastJoin().getIncarnation())
        .setAddress(coordinator.lastJoin().getSite().getPeerAddress())
        .build();
  }

  /** Makes member a active with b as its peer, and then stops the responses of a's coordinator. */
  private Lease cutOff(Agent a) throws InterruptedException {
    return cutOff(a, peer(coordinatorOfB));
  }

  private Lease cutOff(Agent a, Peer b) throws InterruptedException {
    peer(coordinatorOfA);
    long epoch = coordinatorOfA.grant(GROUP);
    Lease lease = a.group().awaitActive(Duration.ofSeconds(60)).orElseThrow();
    await().until(() -> coordinatorOfA.hasReceivedStarted(epoch));
    coordinatorOfA.sendPeers(GROUP, b);
    await()
        .until(() ->
            coordinatorOfA.received().stream()
                .anyMatch(m -> m.hasReport() && m.getReport().getPeersRevision() != 0));
    coordinatorOfA.stopResponding();
    return lease;
  }

  @Test
  @Tag(Tier.SLOW)
  void theLeaseStaysValidOnlyWhileThePeerPromises() throws Exception {
    try (Agent a = agent(coordinatorOfA, "a", listenerOfA)) {
      Agent b = agent(coordinatorOfB, "b", new RecordingListener());
      Lease lease = cutOff(a);

      await().during(LONGER_THAN_LEASE_AND_PROMISE).until(lease::isValid);
      lease.assertValid();
      b.close();

      await().until(() -> listenerOfA.calls().contains("passive DEADLINE"));
      assertThat(lease.isValid()).isFalse();
    }
  }

  /** The task polls its lease without a pause, so it returns before it is interrupted. */
  @Test
  @Tag(Tier.SLOW)
  void aTaskRunsAgainOnceItsPeerRespondsAgain() throws Exception {
    List<Lease> runs = new CopyOnWriteArrayList<>();
    Agent b = agent(coordinatorOfB, "b", new RecordingListener());
    try (b;
        Agent a = agent(coordinatorOfA, "a", listenerOfA);
        PausingPath path = new PausingPath(peer(coordinatorOfB).getAddress())) {
      Lease first = cutOff(a, peer(coordinatorOfB).toBuilder().setAddress(path.address).build());
      await().until(() -> !a.isConnected());
      Thread.ofPlatform().daemon().start(() -> recordRuns(a, runs));
      await().until(() -> !runs.isEmpty());

      path.paused = true;
      await().until(() -> listenerOfA.calls().contains("passive DEADLINE"));
      path.paused = false;

      await().until(() -> runs.size() > 1 && runs.getLast().isValid());
      assertThat(runs).map(Lease::epoch).containsOnly(first.epoch());
      assertThat(first.isValid()).isFalse();
    }
  }

  private static void recordRuns(Agent agent, List<Lease> runs) {
    try {
      agent
          .group()
          .runWhileActive(lease -> {
            runs.add(lease);
            while (lease.isValid()) {
              Thread.onSpinWait();
            }
          });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Passes requests on to a peer, or drops them while it is paused. */
  private static final class PausingPath extends PeerServiceGrpc.PeerServiceImplBase
      implements AutoCloseable {
    private final ManagedChannel peer;
    private final Server server;
    private final String address;
    private volatile boolean paused;

    PausingPath(String peerAddress) throws IOException {
      peer = NettyChannelBuilder.forTarget(peerAddress).usePlaintext().build();
      server =
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .addService(this)
              .build()
              .start();
      address = "127.0.0.1:" + server.getPort();
    }

    @Override
    public void agree(AgreeRequest request, StreamObserver<AgreeResponse> out) {
      if (!paused) {
        PeerServiceGrpc.newStub(peer).agree(request, out);
      }
    }

    @Override
    public void close() {
      server.shutdownNow();
      peer.shutdownNow();
    }
  }

  @Test
  @Tag(Tier.SLOW)
  void theNewHolderStartsOnlyAfterTheOldOneHasStopped() throws Exception {
    AtomicBoolean overlapped = new AtomicBoolean();
    try (Agent a = agent(coordinatorOfA, "a", listenerOfA)) {
      RecordingListener listenerOfB =
          new RecordingListener() {
            @Override
            public void onActive(Lease granted) throws Exception {
              overlapped.set(a.group().lease().isPresent());
              super.onActive(granted);
            }
          };
      try (Agent b = agent(coordinatorOfB, "b", listenerOfB)) {
        Lease lease = cutOff(a);
        await().during(Duration.ofSeconds(2)).until(lease::isValid);

        coordinatorOfB.grant(GROUP);

        assertThat(b.group().awaitActive(Duration.ofSeconds(20))).isPresent();
        assertThat(overlapped).isFalse();
        assertThat(lease.isValid()).isFalse();
      }
    }
  }

  @Test
  @Tag(Tier.SLOW)
  void theHolderReportsWhetherEachListedPeerRespondsAtItsAddress() throws Exception {
    Agent b = agent(coordinatorOfB, "b", new RecordingListener());
    try (b;
        Agent a = agent(coordinatorOfA, "a", listenerOfA)) {
      peer(coordinatorOfA);
      coordinatorOfA.grant(GROUP);
      assertThat(a.group().awaitActive(Duration.ofSeconds(20))).isPresent();

      coordinatorOfA.sendPeers(GROUP, peer(coordinatorOfB));
      assertThat(awaitPeerCheck(0).getGapsList()).isEmpty();

      coordinatorOfA.sendPeers(
          GROUP, peer(coordinatorOfB).toBuilder().setIncarnation("earlier").build());
      assertThat(awaitPeerCheck(1).getGaps(0).getCause())
          .isEqualTo(GapCause.GAP_CAUSE_WRONG_PROCESS);
    }
  }

  @Test
  @Tag(Tier.SLOW)
  void workOnPromisesIsShownAndFailsNoProbe() throws Exception {
    String holder = freeAddress();
    String standby = freeAddress();
    Agent b = agent(coordinatorOfB, "b", new RecordingListener(), standby);
    try (b;
        Agent a = agent(coordinatorOfA, "a", listenerOfA, holder)) {
      assertThat(get(holder, "/role")).contains("\"on_promises\":false");
      cutOff(a);
      coordinatorOfB.stopResponding();

      await()
          .until(() -> get(holder, "/role").contains("\"on_promises\":true") && !b.isConnected());
      assertThat(get(holder, "/metrics")).containsPattern("baton_agent_on_promises\\{.*} 1");
      for (String page : List.of("/live", "/ready", "/healthy")) {
        assertThat(get(holder, page)).isNotEmpty();
        assertThat(get(standby, page)).isNotEmpty();
      }
      assertThat(a.isBroken() || b.isBroken()).isFalse();

      b.close();
      await().until(() -> get(holder, "/role").contains("\"on_promises\":false"));
    }
  }

  /** Returns the page, or throws an exception if its status is an error. */
  private static String get(String address, String page) throws IOException {
    try (InputStream body = URI.create("http://" + address + page).toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private PeerCheck awaitPeerCheck(int index) {
    return await()
        .until(
            () ->
                coordinatorOfA.received().stream()
                    .flatMap(m -> m.getKeepAlive().getPeerChecksList().stream())
                    .toList(),
            checks -> checks.size() > index)
        .get(index);
  }

  @Test
  void aNonLoopbackPeerPortWithoutTlsRequiresInsecurePeers() throws Exception {
    assertThatThrownBy(() ->
            Agent.builder()
                .endpoints(coordinatorOfA.address())
                .group(GROUP)
                .member("a")
                .peers("0.0.0.0:7100", "node-1:7100")
                .start())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("insecurePeers");
  }

  @Test
  void anAddressInUseFailsStartupBeforeAnythingIsSent() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() ->
              Agent.builder()
                  .endpoints(coordinatorOfA.address())
                  .group(GROUP)
                  .member("a")
                  .peers("127.0.0.1:" + taken.getLocalPort())
                  .start())
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContaining(Integer.toString(taken.getLocalPort()));
    }
    assertThat(coordinatorOfA.received()).isEmpty();
  }
}
