package io.baton.coordinator.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.raft.CoordinatorRegistry;
import io.baton.coordinator.raft.PeerDigests;
import io.baton.coordinator.raft.PeerService;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.Replica;
import io.baton.coordinator.raft.TestCluster;
import io.baton.coordinator.raft.digest.StateComparison;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.raft.voters.ClusterBootstrapper;
import io.baton.coordinator.raft.voters.LeadershipAvoidance;
import io.baton.coordinator.raft.voters.PeerPoller;
import io.baton.coordinator.raft.voters.RatisVoterChanges;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.storage.RocksStore;
import io.baton.coordinator.task.DaemonThreads;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A coordinator without its client API. It has a data directory, a store, a core thread, a peer
 * service and a Raft log.
 */
public final class TestNode {
  private static final Logger LOG = LoggerFactory.getLogger(TestNode.class);

  public final RaftConfig config;
  public final List<String> faults = new CopyOnWriteArrayList<>();
  public final List<StateVerdict> contradicted = new CopyOnWriteArrayList<>();
  public final DataDirectory directory;
  public final RocksStore store;
  public final RatisLog log;
  public final AtomicLong syncedNanos = new AtomicLong();
  public final Replica replica;
  public final CoordinatorRegistry registry;
  public final RatisVoterChanges voterChanges;
  private final UUID proposer = UUID.randomUUID();
  private final AtomicLong rounds = new AtomicLong();
  private final ExecutorService core =
      Executors.newSingleThreadExecutor(DaemonThreads.named("test-core"));
  public final PeerClients peers;
  private final PeerService service;
  private final Server server;
  private final FaultHandler handler;
  private final List<Runnable> onClose = new CopyOnWriteArrayList<>();
  private @Nullable Thread startupThread;
  private volatile @Nullable Exception startupFailure;
  private volatile boolean isStarted;

  public TestNode(RaftConfig config) throws IOException {
    this.config = config;
    handler =
        (message, cause) -> {
          faults.add(message + (cause == null ? "" : " " + cause));
          return new IllegalStateException(message, cause);
        };
    directory = DataDirectory.open(config.directory(), config.clusterName(), config.self());
    store = new RocksStore(config.directory(), Disks.UNLIMITED, handler);
    replica = new Replica(store);
    peers = new PeerClients(config, TrustSettings.NONE);
    service = new PeerService(config, directory, store, TrustSettings.NONE);
    registry =
        id ->
            CompletableFuture.supplyAsync(
                () ->
                    new CoordinatorRegistry.Entry(
                        0,
                        replica.state.cluster().id(),
                        replica.state.cluster().featureLevel(),
                        false,
                        Optional.ofNullable(replica.state.coordinators().get(id))),
                core);
    service.setRegistry(registry);
    log =
        new RatisLog(
            config, directory, store, peers, ClientLimits.DEFAULT.connections(), core, handler);
    log.onSync(syncedNanos::addAndGet);
    service.setPeerDownCheck(log::checkPeerDown);
    voterChanges = new RatisVoterChanges(config, directory, log, peers, registry, this::propose);
    server =
        Grpc.newServerBuilderForPort(apiPort(), InsecureServerCredentials.create())
            .addService(service)
            .build()
            .start();
  }

  private int apiPort() {
    String address = config.ownAddresses().apiAddress();
    return Integer.parseInt(address.substring(address.indexOf(':') + 1));
  }

  /**
   * Starts the node on a separate thread, because a first start blocks until the other nodes
   * respond.
   */
  public void start() {
    Thread thread =
        DaemonThreads.named("test-start")
            .newThread(() -> {
              try {
                new ClusterBootstrapper(config, directory, service, peers).await(false);
                startLog();
                onClose.add(new PeerPoller(log, peers, voterChanges)::close);
                onClose.add(new LeadershipAvoidance(config, log, peers)::close);
                isStarted = true;
              } catch (IOException | RuntimeException | InterruptedException e) {
                LOG.info("{} failed to start", config.self(), e);
                startupFailure = e;
              }
            });
    startupThread = thread;
    thread.start();
  }

  /** Compares the states often, so that every test of a cluster also checks for false alarms. */
  private void startLog() throws IOException {
    Supplier<Stream<Entity>> state = () -> replica.state.unorderedEntities();
    StateComparison comparison =
        new StateComparison(
            Duration.ofSeconds(1),
            new PeerDigests(log, peers),
            replica,
            () -> replica.state,
            (voter, progress, hasOtherLog) -> CompletableFuture.allOf(),
            core,
            handler);
    onClose.add(comparison::close);
    log.start(comparison.listener(), state, () -> 0);
    service.setStateComparison(comparison);
    comparison.start(contradicted::add);
  }

  public boolean isStarted() {
    return isStarted;
  }

  public @Nullable Exception startupFailure() {
    return startupFailure;
  }

  /** Runs the query on the core thread and returns its result. */
  public <T> T callOnCore(Callable<T> query) {
    try {
      return core.submit(query).get(30, TimeUnit.SECONDS);
    } catch (ExecutionException | java.util.concurrent.TimeoutException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  public SnapshotStore.Position takeSnapshot() {
    return new SnapshotTaker(store, () -> replica.state.unorderedEntities(), core)
        .take()
        .orElseThrow();
  }

  public boolean isReadyLeader() {
    return isStarted && callOnCore(() -> replica.readyTerm > 0);
  }

  public RoundId proposeRound(List<Renewal> renewals, List<CommandRequest> requests) {
    RoundId id = new RoundId(proposer, rounds.incrementAndGet());
    log.propose(TestCommands.round(id, System.currentTimeMillis(), renewals, requests));
    return id;
  }

  /**
   * Proposes one command. The future completes with its outcome, or exceptionally if the proposal
   * fails.
   */
  public CompletableFuture<Outcome> propose(Command command, Actor actor) {
    RoundId id = proposeRound(List.of(), List.of(new CommandRequest(null, actor, command)));
    return CompletableFuture.supplyAsync(() -> await(id));
  }

  private Outcome await(RoundId id) {
    Awaitility.await()
        .atMost(TestCluster.TIMEOUT)
        .pollInterval(Duration.ofMillis(5))
        .until(() ->
            callOnCore(() -> replica.outcomes.containsKey(id) || replica.failed.contains(id)));
    List<Outcome> outcomes = callOnCore(() -> replica.outcomes.getOrDefault(id, List.of()));
    if (outcomes.isEmpty()) {
      throw new IllegalStateException("the proposal of round " + id + " failed");
    }
    return outcomes.get(0);
  }

  public void close() throws IOException, InterruptedException {
    Thread waiting = startupThread;
    if (waiting != null) {
      waiting.interrupt();
      waiting.join(30_000);
    }
    server.shutdownNow().awaitTermination();
    onClose.forEach(Runnable::run);
    voterChanges.close();
    log.close();
    peers.close();
    core.shutdown();
    if (!core.awaitTermination(30, TimeUnit.SECONDS)) {
      throw new AssertionError("the core thread did not terminate");
    }
    store.close();
    directory.close();
    assertThat(contradicted)
        .as("the digests of %s that a majority contradicted", config.self())
        .isEmpty();
  }
}
