package io.baton.jepsen.inprocess;

import io.baton.coordinator.backup.LiveBackups;
import io.baton.coordinator.codec.StateHash;
import io.baton.coordinator.rpc.AccessGate;
import io.baton.coordinator.rpc.ApiServer;
import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.rpc.Identity;
import io.baton.coordinator.service.Journal;
import io.baton.coordinator.service.Node;
import io.baton.coordinator.service.NodeSettings;
import io.baton.coordinator.state.ClusterCommand;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.Coordinator;
import io.baton.simulation.MemoryStore;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A coordinator that is alone, with the decisions and the API that ship; its log and its store are
 * in memory. Its clock stands still until a test says otherwise: however slow the machine is,
 * nobody is silent for too long, and nothing is late.
 */
public final class TimelessCoordinator implements AutoCloseable {
  private static final String ID = "n1";
  private static final long TERM = 1;
  private static final long MAX_TTL_MILLIS = 60_000;
  private static final long DEFAULT_TTL_MILLIS = 5_000;

  private final ExecutorService core = Executors.newSingleThreadExecutor();
  private final Node node;
  private final ApiServer api;
  private final ManagedChannel channel;
  private volatile long nowNanos = 1;

  /** Founds a cluster, and serves it on a free port of the loopback interface. */
  public TimelessCoordinator() throws IOException {
    LogInMemory log = new LogInMemory(ID, TERM, core);
    node =
        new Node(
            new NodeSettings("test", ID, 600, 10),
            new Node.Ports(
                UUID.randomUUID(),
                () -> nowNanos,
                System::currentTimeMillis,
                log,
                new MemoryStore(),
                this::founding,
                () -> false,
                Journal.SILENT),
            ClusterState.empty());
    api =
        ApiServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new Identity("test", ID, "test", 3_500),
            AccessGate.open(),
            node,
            new Queue(),
            new NobodyElse(),
            new LiveBackups("test", node, core),
            System::currentTimeMillis,
            state -> StateHash.of(state.entities()),
            List.of());
    channel = NettyChannelBuilder.forAddress("127.0.0.1", api.port()).usePlaintext().build();
    CompletableFuture.runAsync(() -> lead(log), core).join();
    api.serving();
  }

  private void lead(LogInMemory log) {
    log.follow(node);
    node.leaderChanged(TERM, ID);
    node.ready(TERM);
  }

  private List<Command> founding() {
    Coordinator self = new Coordinator(ID, "directory", endpoint(), "n1:7002", "n1:7001", false);
    return List.of(
        new ClusterCommand.Found("cluster", MAX_TTL_MILLIS, DEFAULT_TTL_MILLIS, List.of(self)));
  }

  /** Where it answers. */
  public String endpoint() {
    return "127.0.0.1:" + api.port();
  }

  /** To it. */
  public ManagedChannel channel() {
    return channel;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    api.close();
    core.shutdownNow();
  }

  /** Lets time pass until the coordinator next has something to do: renewals wait for that. */
  public void passTick() {
    core.execute(
        () -> {
          nowNanos = node.nextTickNanos();
          node.tick();
        });
  }

  private final class Queue implements CoreQueue {
    @Override
    public boolean offer(Runnable work) {
      core.execute(work);
      return true;
    }

    @Override
    public void execute(Runnable work) {
      core.execute(work);
    }
  }
}
