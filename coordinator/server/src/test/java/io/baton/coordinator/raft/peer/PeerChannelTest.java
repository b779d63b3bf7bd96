package io.baton.coordinator.raft.peer;

import static io.baton.coordinator.raft.peer.PeerChannel.Probe.HEALTH_CHECK;
import static io.baton.coordinator.raft.peer.PeerChannel.Probe.VOTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests on which connection a real server receives each call. The test decides when it responds.
 */
final class PeerChannelTest {
  private static final HealthCheckRequest REQUEST = HealthCheckRequest.getDefaultInstance();

  private final BlockingQueue<ServerCall<?, HealthCheckResponse>> received =
      new LinkedBlockingQueue<>();
  private final AtomicLong nanos = new AtomicLong();
  private Server server;
  private PeerChannel peer;
  private SocketAddress first;

  private record Call(ServerCall<?, HealthCheckResponse> atServer, CompletableFuture<Status> end) {
    SocketAddress connection() {
      return atServer.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    }

    void respond() throws Exception {
      atServer.sendHeaders(new Metadata());
      atServer.sendMessage(HealthCheckResponse.getDefaultInstance());
      atServer.close(Status.OK, new Metadata());
      assertThat(end.get(30, TimeUnit.SECONDS).getCode()).isEqualTo(Status.Code.OK);
    }
  }

  @BeforeEach
  void connect() throws Exception {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(
                ServerServiceDefinition.builder(HealthGrpc.SERVICE_NAME)
                    .addMethod(
                        HealthGrpc.getCheckMethod(),
                        (call, headers) -> {
                          received.add(call);
                          return new ServerCall.Listener<>() {};
                        })
                    .build())
            .build()
            .start();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(server.getListenSockets().get(0)).usePlaintext().build();
    peer = new PeerChannel(channel, nanos::get);
    Call call = sendAfter(0, HEALTH_CHECK);
    first = call.connection();
    call.respond();
  }

  @AfterEach
  void close() {
    peer.close();
    server.shutdownNow();
  }

  private Call sendAfter(long millis, PeerChannel.Probe probe) throws InterruptedException {
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    CompletableFuture<Status> end = new CompletableFuture<>();
    peer.send(probe, HealthGrpc.getCheckMethod(), REQUEST, (any, status) -> end.complete(status));
    return new Call(received.poll(30, TimeUnit.SECONDS), end);
  }

  @Test
  void aVoteGetsANewConnectionAfter250MillisOfSilence() throws Exception {
    Call unanswered = sendAfter(0, VOTE);
    assertThat(sendAfter(250, VOTE).connection()).isEqualTo(first);
    assertThat(sendAfter(1, VOTE).connection()).isNotEqualTo(first);

    unanswered.respond(); // a call in flight survives
  }

  @Test
  void aSlowPeerGetsTwiceAsLongAfterEachReplacement() throws Exception {
    sendAfter(0, VOTE);
    SocketAddress second = sendAfter(251, VOTE).connection();
    assertThat(sendAfter(500, VOTE).connection()).isEqualTo(second);
    assertThat(sendAfter(1, VOTE).connection()).isNotEqualTo(second);
  }

  @Test
  void aHealthCheckGetsANewConnectionAfterFiveSecondsOfSilence() throws Exception {
    sendAfter(0, HEALTH_CHECK);
    assertThat(sendAfter(5_000, HEALTH_CHECK).connection()).isEqualTo(first);
    assertThat(sendAfter(1, HEALTH_CHECK).connection()).isNotEqualTo(first);
  }

  @Test
  void aVoteGivesUpAHandshakeAfterFiveSeconds() throws Exception {
    try (ServerSocket mute = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      mute.setSoTimeout(30_000);
      peer.close();
      peer =
          new PeerChannel(
              NettyChannelBuilder.forAddress(mute.getLocalSocketAddress()).usePlaintext().build(),
              nanos::get);
      peer.send(VOTE, HealthGrpc.getCheckMethod(), REQUEST, (any, status) -> {});
      try (Socket stuck = mute.accept()) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(5_001));
        peer.send(VOTE, HealthGrpc.getCheckMethod(), REQUEST, (any, status) -> {});
        try (Socket next = mute.accept()) {
          assertThat(next.getPort()).isNotEqualTo(stuck.getPort());
        }
      }
    }
  }

  @Test
  void aResponseToAnyProbeShowsThatTheConnectionWorks() throws Exception {
    sendAfter(0, VOTE);
    sendAfter(200, HEALTH_CHECK).respond();
    assertThat(sendAfter(200, VOTE).connection()).isEqualTo(first);
  }

  @Test
  void aDistantPeerKeepsItsConnectionUnlessVotesWaitForEachOther() throws Exception {
    sendAfter(0, HEALTH_CHECK);
    assertThat(sendAfter(400, VOTE).connection()).isEqualTo(first);

    nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    var _ = HealthGrpc.newFutureStub(peer.forCall(null)).check(REQUEST);
    Call other = new Call(received.poll(30, TimeUnit.SECONDS), new CompletableFuture<>());
    assertThat(other.connection()).isEqualTo(first);
  }
}
