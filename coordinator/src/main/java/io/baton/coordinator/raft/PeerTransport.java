package io.baton.coordinator.raft;

import io.baton.tls.Credentials;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigurator;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;

/**
 * Ratis's gRPC between coordinators, with fewer threads to wake for each entry: what a peer says is
 * dealt with on the event loop that read it, and {@link EagerCommitAppender}s send. On two cores a
 * wake-up costs as much as the work that it hands on.
 *
 * <p>Ratis makes it by its name, so it needs a constructor without arguments.
 */
final class PeerTransport implements RpcType {
  /**
   * Event loops of the process, dealt out to connections in turn: answers may wait for a lock that
   * is held while old entries are read, and so few others wait with them. Threads start as needed.
   * Loops of Ratis's own would make each stop two seconds longer.
   */
  private static final int LOOPS = 16;

  private static final String CREDENTIALS = "baton.credentials";

  private static final Executor ELSEWHERE =
      Executors.newCachedThreadPool(DaemonThreads.named("raft-call"));

  /** Makes Ratis use it for that server, and for all its connections. */
  static void use(RaftProperties properties) {
    RaftConfigKeys.Rpc.setType(properties, new PeerTransport());
    Connections.prepare();
  }

  /** Has the server of these parameters connect to others with these credentials. */
  static void dialWith(Parameters parameters, Credentials credentials) {
    parameters.put(CREDENTIALS, credentials, Credentials.class);
  }

  /**
   * Runs it at once on an event loop, where it is short. Any other thread may hold a lock of
   * Ratis's, and gets it run elsewhere.
   */
  static void run(Runnable task, boolean brief) {
    if (brief && ThreadExecutorMap.currentExecutor() != null) {
      task.run();
    } else {
      ELSEWHERE.execute(task);
    }
  }

  @Override
  public String name() {
    return PeerTransport.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new GrpcFactory(parameters) {
      @Override
      public LogAppender newLogAppender(
          RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        return new EagerCommitAppender(server, leader, follower);
      }

      @Override
      public GrpcServices newRaftServerRpc(RaftServer server) {
        Credentials credentials =
            parameters == null ? null : parameters.get(CREDENTIALS, Credentials.class);
        RaftServer kept = DuplicateEntryFilter.keptFrom(server);
        return credentials == null || !credentials.isSecure()
            ? super.newRaftServerRpc(kept)
            : GrpcServicesImpl.newBuilder()
                .setServer(kept)
                .setCustomizer(GrpcConfigKeys.Server.servicesCustomizer(parameters))
                .setServerSslContextForClient(new RaftClientContext(credentials))
                .build();
      }
    };
  }

  /** Ratis lets nobody near the channels that it builds; its gRPC does, once a process. */
  private static final class Connections implements InternalConfigurator {
    static {
      // Read once, when the first connection is made.
      System.setProperty(
          "org.apache.ratis.thirdparty.io.netty.eventLoopThreads", Integer.toString(LOOPS));
      InternalConfiguratorRegistry.setConfigurators(List.of(new Connections()));
    }

    /** Has done its work when the class is loaded. */
    static void prepare() {}

    @Override
    public void configureChannelBuilder(ManagedChannelBuilder<?> channel) {
      channel.executor(task -> run(task, true));
    }
  }
}
