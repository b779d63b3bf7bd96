package io.baton.coordinator.memory;

import io.baton.coordinator.backup.OnlineBackupSource;
import io.baton.coordinator.codec.StateHash;
import io.baton.coordinator.rpc.ApiServer;
import io.baton.coordinator.rpc.CoordinatorIdentity;
import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.CoreSettings;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.port.EventJournal;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A single-coordinator cluster that keeps its state in memory and listens on a free loopback port.
 * The caller is responsible for calling the core's tick.
 */
public final class InMemoryCoordinator implements AutoCloseable {
  private static final String CLUSTER = "test";
  private static final String ID = "n1";
  private static final String LOOPBACK = "127.0.0.1";
  private static final long TERM = 1;
  private static final long MAX_TTL_MILLIS = 60_000;
  private static final long DEFAULT_TTL_MILLIS = 5_000;

  private final Executor core;
  private final CoordinatorCore node;
  private final ApiServer api;

  /**
   * Bootstraps the cluster and starts serving.
   *
   * @param core a single-threaded executor that acts as the core thread
   * @param apiDecorator wraps the core's API before it is passed to the gRPC server
   */
  public InMemoryCoordinator(
      Executor core, Ticker ticker, UnaryOperator<CoordinatorApi> apiDecorator) throws IOException {
    this(core, ticker, apiDecorator, ClusterState.empty());
  }

  /** Starts serving the given state, and bootstraps the cluster only if that state is empty. */
  public InMemoryCoordinator(
      Executor core, Ticker ticker, UnaryOperator<CoordinatorApi> apiDecorator, ClusterState loaded)
      throws IOException {
    this.core = core;
    InMemoryLog log = new InMemoryLog(ID, TERM, core);
    CoreSettings settings = new CoreSettings(CLUSTER, ID, 600, 10);
    node =
        new CoordinatorCore(
            settings,
            new CoordinatorCore.Ports(
                UUID.randomUUID(),
                ticker,
                System::currentTimeMillis,
                log,
                new InMemoryStore(),
                this::bootstrapCommands,
                () -> false,
                EventJournal.SILENT,
                core,
                core),
            loaded);
    api =
        ApiServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new CoordinatorIdentity(CLUSTER, ID, "test", settings.safeTtlMillis()),
            AuthInterceptor.open(),
            apiDecorator.apply(node),
            new UnboundedQueue(core),
            new SingleNodeVoters(),
            new OnlineBackupSource(CLUSTER, node, core),
            System::currentTimeMillis,
            StateHash::of,
            List.of());
    CompletableFuture.runAsync(() -> becomeLeader(log), core).join();
    api.startServing();
  }

  private void becomeLeader(InMemoryLog log) {
    log.setListener(node);
    node.leaderChanged(TERM, ID);
    node.ready(TERM);
  }

  private List<Command> bootstrapCommands() {
    CoordinatorInfo self =
        new CoordinatorInfo(ID, "directory", endpoint(), "n1:7002", "n1:7001", false);
    Command found =
        new ClusterCommand.Found("cluster", MAX_TTL_MILLIS, DEFAULT_TTL_MILLIS, List.of(self));
    int level = FeatureLevel.LATEST;
    return List.of(found, new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level)));
  }

  /** Returns the API address as {@code host:port}. */
  public String endpoint() {
    return LOOPBACK + ":" + api.port();
  }

  /** Runs a function with the coordinator core, on the core thread. */
  public <T> CompletableFuture<T> callOnCore(Function<CoordinatorCore, T> work) {
    return CompletableFuture.supplyAsync(() -> work.apply(node), core);
  }

  @Override
  public void close() {
    api.close();
  }

  private record UnboundedQueue(Executor core) implements CoreQueue {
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
