package io.baton.coordinator.rpc;

import io.baton.coordinator.raft.peer.RaftPortFilter;
import io.baton.coordinator.raft.peer.RaftPortServices;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.port.RelayTargets;
import io.baton.internal.v1.RelayGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;

/** A leader and a follower with real API ports, and the leader's real Raft port without a log. */
final class RelayPair implements RelayTargets, AutoCloseable {
  static final LeaderHint HINT = new LeaderHint(1, "n1", "n1:7420");

  final FakeCoordinator leader;
  final FakeCoordinator follower;
  final Server raftPort;
  volatile Optional<String> leaderAddress;

  @SuppressWarnings("deprecation") // The replacement exists only in newer versions of Netty.
  private final EventLoopGroup loops =
      new org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup(8);

  private final RaftPortServices service = new RaftPortServices();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  RelayPair(TrustSettings trust, ClientLimits leaderLimits) throws IOException {
    leader = new FakeCoordinator("n1", trust, leaderLimits);
    follower = new FakeCoordinator("n2", trust, ClientLimits.DEFAULT);
    follower.api.injectedFailure = new RequestFailure.NotLeader(HINT);
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .channelType(NioServerSocketChannel.class)
            .bossEventLoopGroup(loops)
            .workerEventLoopGroup(loops);
    raftPort =
        GrpcConfigKeys.Server.servicesCustomizer(
                RaftPortFilter.parameters(
                    RaftPeerId.valueOf("n1"), trust, 100, service, () -> false, () -> {}))
            .customize(builder, EnumSet.allOf(GrpcServices.Type.class))
            .build()
            .start();
    leaderAddress = Optional.of("127.0.0.1:" + raftPort.getPort());
    follower.server.relayTo(this);
  }

  /** Without this, the leader responds to tunnels as it does during startup. */
  RelayPair accepting() {
    service.serve(RelayGrpc.getTunnelMethod(), leader.server.relayEndpoint());
    return this;
  }

  /** Silences the only connection to the Raft port, by blocking the event loop that it got. */
  void silenceConnection() {
    for (int i = 1; i < 8; i++) {
      var _ = loops.next();
    }
    loops.next().execute(closed::join);
  }

  /** Blocks a core thread until the end of the test. */
  void stall(FakeCoordinator coordinator) {
    coordinator.execute(closed::join);
  }

  @Override
  public Optional<String> leader() {
    return leaderAddress;
  }

  @Override
  public boolean isLeader() {
    return false;
  }

  @Override
  public List<String> otherVoters() {
    return List.of();
  }

  @Override
  public void close() {
    closed.complete(true);
    follower.close();
    raftPort.shutdownNow();
    var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    leader.close();
  }
}
