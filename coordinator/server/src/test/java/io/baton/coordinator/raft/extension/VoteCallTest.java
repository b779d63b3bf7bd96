package io.baton.coordinator.raft.extension;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.baton.coordinator.raft.peer.PeerChannel;
import io.baton.coordinator.raft.peer.RaftPortFilter;
import io.baton.coordinator.raft.peer.RaftPortServices;
import io.baton.coordinator.security.TrustSettings;
import io.baton.internal.v1.ExtensionVotesGrpc;
import io.baton.internal.v1.VoteRequest;
import io.baton.internal.v1.VoteResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.EventExecutor;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sends votes to real Raft ports without a log. The test decides when each one responds. */
final class VoteCallTest {
  private static final BitSet AGREED = BitSet.valueOf(new byte[] {1});

  @SuppressWarnings("deprecation") // The replacement exists only in newer versions of Netty.
  private final EventLoopGroup loops =
      new org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup(8);

  private final AtomicLong nanos = new AtomicLong();
  private final List<Runnable> cleanup = new ArrayList<>();
  private final BlockingQueue<Optional<BitSet>> responses = new LinkedBlockingQueue<>();

  private record Received(StreamObserver<VoteResponse> out, EventExecutor loop) {}

  private final class Port {
    final RaftPortServices services = new RaftPortServices();
    final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    final ManagedChannel channel;
    final PeerChannel path;

    /** Opens a port that does not serve votes, like that of a starting coordinator. */
    Port() throws IOException {
      NettyServerBuilder builder =
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .channelType(NioServerSocketChannel.class)
              .bossEventLoopGroup(loops)
              .workerEventLoopGroup(loops);
      var parameters =
          RaftPortFilter.parameters(
              RaftPeerId.valueOf("n1"), TrustSettings.NONE, 100, services, () -> true, () -> {});
      Server server =
          GrpcConfigKeys.Server.servicesCustomizer(parameters)
              .customize(builder, EnumSet.allOf(GrpcServices.Type.class))
              .build()
              .start();
      channel =
          NettyChannelBuilder.forAddress(server.getListenSockets().get(0)).usePlaintext().build();
      path = new PeerChannel(channel, nanos::get);
      cleanup.add(channel::shutdownNow);
      cleanup.add(server::shutdownNow);
    }

    Port voting() {
      services.serve(
          ExtensionVotesGrpc.getVoteMethod(),
          ServerCalls.asyncUnaryCall((request, out) ->
              received.add(new Received(out, ThreadExecutorMap.currentExecutor()))));
      return this;
    }

    EventExecutor agree() throws InterruptedException {
      Received call = received.poll(30, TimeUnit.SECONDS);
      ByteString bits = ByteString.copyFrom(AGREED.toByteArray());
      call.out().onNext(VoteResponse.newBuilder().setAgreed(bits).build());
      call.out().onCompleted();
      return call.loop();
    }

    void awaitEndOfCalls() throws InterruptedException {
      assertThat(channel.shutdown().awaitTermination(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  @AfterEach
  void close() {
    cleanup.forEach(Runnable::run);
    var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Test
  void aVoterThatRespondsOnBothPathsCountsOnceAndAtOnce() throws Exception {
    Port fast = new Port().voting();
    Port slow = new Port().voting();
    send(fast, slow);

    fast.agree();
    assertThat(nextResponse()).contains(AGREED);
    slow.agree();
    slow.awaitEndOfCalls();
    assertThat(responses).isEmpty();
  }

  @Test
  void aPortThatServesNoVotesDoesNotSpeakForTheVoter() throws Exception {
    Port old = new Port();
    Port working = new Port().voting();
    send(old, working);

    old.awaitEndOfCalls();
    working.agree();
    assertThat(nextResponse()).contains(AGREED);
  }

  @Test
  void theCallFailsIfAllPathsDo() throws Exception {
    send(new Port(), new Port());
    assertThat(nextResponse()).isEmpty();
  }

  @Test
  void votesLeaveAnEventLoopThatRatisBlocks() throws Exception {
    Port port = new Port().voting();
    send(port);
    EventExecutor loop = port.agree();
    assertThat(nextResponse()).contains(AGREED);
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    cleanup.add(() -> released.complete(true));
    loop.execute(() -> {
      blocked.complete(true);
      released.join();
    });
    blocked.join();

    send(port);
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(251));
    send(port);

    assertThat((Object) port.agree()).isNotSameAs(loop);
  }

  private void send(Port... ports) {
    VoteCall.send(
        Stream.of(ports).map(port -> port.path).toList(),
        VoteRequest.getDefaultInstance(),
        response -> responses.add(Optional.ofNullable(response)));
  }

  private Optional<BitSet> nextResponse() throws InterruptedException {
    return responses.poll(30, TimeUnit.SECONDS);
  }
}
