package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.raft.durability.CommitIndexFile;
import io.baton.coordinator.raft.durability.ConfigurationListener;
import io.baton.coordinator.raft.durability.DurabilityGuard;
import io.baton.coordinator.raft.durability.RaftDirectory;
import io.baton.coordinator.raft.durability.StoredBoundKeeper;
import io.baton.coordinator.raft.fitness.PeerPaths;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.raft.peer.PeerTransport;
import io.baton.coordinator.raft.peer.RaftAddressOverrides;
import io.baton.coordinator.raft.peer.RaftPortFilter;
import io.baton.coordinator.raft.peer.RaftPortServices;
import io.baton.coordinator.raft.snapshot.SnapshotFetcher;
import io.baton.coordinator.raft.snapshot.SnapshotOfferFilter;
import io.baton.coordinator.raft.snapshot.SnapshotScheduler;
import io.baton.coordinator.raft.snapshot.SnapshotTaker;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.RelayTargets;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.internal.v1.Testimony;
import java.io.IOException;
import java.net.BindException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ReplicatedLog} implementation based on Apache Ratis. The listener is called on the
 * core thread, in log order, and the methods of that interface do not block. An instance can be
 * started only once.
 */
public final class RatisLog implements ReplicatedLog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);

  private final RaftConfig config;
  private final DataDirectory directory;
  private final SnapshotStore snapshots;
  private final Executor core;
  private final FaultHandler faults;
  private final PeerClients peers;
  private final int maxConnections;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();
  private final RaftStatusReader statusReader = new RaftStatusReader();
  private final RaftPortServices services = new RaftPortServices();
  private final DiskAllowance disk = new DiskAllowance();

  /**
   * Runs leadership transfers, which may block on Ratis's lock and thus on the disk. One queued
   * transfer is enough, so further ones are dropped.
   */
  private final ExecutorService transfers =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          DaemonThreads.named("raft-transfer"),
          new ThreadPoolExecutor.DiscardPolicy());

  private volatile @Nullable Running running;
  private volatile @Nullable AwaitToRun cacheEviction;
  private volatile LongConsumer syncListener =
      nanos -> disk.recordLogSync(TimeUnit.NANOSECONDS.toMillis(nanos));
  private volatile LongConsumer leaderDownListener = term -> {};
  private volatile ConfigurationListener configurations = ConfigurationListener.NONE;

  /** The components that exist between start and close. */
  private record Running(
      RaftGroupId group,
      RaftServer server,
      RaftServer.Division division,
      AdaptiveTimeouts timeouts,
      RatisStateMachine machine,
      StoredBoundKeeper boundKeeper,
      SnapshotFetcher fetcher,
      RoundProposer proposer,
      RatisMonitor monitor,
      RemovalDetector removalDetector,
      FastElection fastElection) {}

  /**
   * Creates the log without starting it.
   *
   * @param maxConnections the maximum number of connections to the Raft port per address
   * @param core a single-threaded executor with an unbounded queue, which must outlive the log
   */
  public RatisLog(
      RaftConfig config,
      DataDirectory directory,
      SnapshotStore snapshots,
      PeerClients peers,
      int maxConnections,
      Executor core,
      FaultHandler faults) {
    this.config = config;
    this.directory = directory;
    this.snapshots = snapshots;
    this.core = core;
    this.faults = faults;
    this.peers = peers;
    this.maxConnections = maxConnections;
  }

  /**
   * Adds a listener for the duration of each log fsync, in nanoseconds. Must be called before
   * {@link #start}.
   */
  public synchronized void onSync(LongConsumer listener) {
    syncListener = syncListener.andThen(listener);
  }

  /**
   * Sets a listener for the term of a leader whose process has died. The listener must not block.
   * Must be called before {@link #start}.
   */
  public void onLeaderDown(LongConsumer listener) {
    leaderDownListener = listener;
  }

  /** Sets the listener for configuration entries. Must be called before {@link #start}. */
  public void onConfiguration(ConfigurationListener listener) {
    configurations = listener;
  }

  /**
   * Validates the Raft directory and starts Ratis. The store must already be open at the newest
   * snapshot. Blocks for a few seconds.
   *
   * @param state supplies the applied state for a snapshot; called on the core thread
   * @param completedClientTasks the number of client messages that the core thread has handled
   * @throws IOException if startup fails; the message gives the reason
   */
  public void start(
      LogListener listener, Supplier<Stream<Entity>> state, LongSupplier completedClientTasks)
      throws IOException {
    RatisExitGuard.install();
    RaftProperties properties = RaftSettings.of(config);
    RaftDirectory.prepare(config, directory, properties, snapshots.newest());
    RaftGroupId group = RaftGroupId.valueOf(UUID.fromString(directory.marker().group()));
    CommitIndexFile commitIndexFile = CommitIndexFile.open(config, group.getUuid());
    Running parts =
        assemble(group, properties, commitIndexFile, listener, state, completedClientTasks);
    running = parts;
    try {
      parts.server().start();
    } catch (ExitUtils.ExitException e) {
      throw toBindException(e);
    }
    cacheEviction = RatisField.CACHE_EVICTION.get(parts.division().getRaftLog(), AwaitToRun.class);
    commitIndexFile.restore(parts.division().getRaftLog());
    parts.proposer().start();
    parts.monitor().start();
    parts.removalDetector().start();
  }

  /** Creates the Ratis server and the components around it, for {@link #start} to start. */
  private Running assemble(
      RaftGroupId group,
      RaftProperties properties,
      CommitIndexFile commitIndexFile,
      LogListener listener,
      Supplier<Stream<Entity>> state,
      LongSupplier completedClientTasks)
      throws IOException {
    String groupName = directory.marker().group();
    RaftPeerId self = RaftPeerId.valueOf(VoterId.of(directory.marker()).toString());
    StoredBoundKeeper boundKeeper =
        new StoredBoundKeeper(
            commitIndexFile,
            config.groupDirectory(groupName).resolve("current"),
            () -> division().getRaftLog().getFlushIndex(),
            () -> division().getRaftLog().getLastCommittedIndex(),
            failure -> running().machine().notifyLogFailed(failure, null));
    RatisTimers.observe(self, group, boundKeeper, syncListener);
    DurabilityGuard guard =
        new DurabilityGuard(config, directory.marker(), this::division, configurations);
    SnapshotFetcher fetcher =
        new SnapshotFetcher(groupName, snapshots, peers, guard, this::division);
    RemovalDetector removalDetector =
        new RemovalDetector(
            config, directory.marker(), peers, this::status, this::division, faults);
    RatisStateMachine machine =
        new RatisStateMachine(
            listener,
            snapshots,
            fetcher,
            new SnapshotOfferFilter(this::division)::accepts,
            guard,
            core,
            removalDetector::fatal);
    Parameters parameters =
        RaftPortFilter.parameters(
            self,
            peers.trust(),
            maxConnections,
            services,
            this::isFollower,
            this::onAppendStreamClosed);
    PeerTransport.setGuard(parameters, guard);
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(self)
            .setGroup(RaftGroup.valueOf(group, RaftPeers.founders(config, directory.marker())))
            .setOption(StartupOption.RECOVER)
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(machine)
            .build();
    RaftAddressOverrides.install(server, config.raftAddressOverrides());
    RaftServer.Division division = server.getDivision(group);
    AdaptiveTimeouts timeouts = AdaptiveTimeouts.install(config.elections(), disk, division);
    RoundProposer proposer =
        new RoundProposer(
            division, round -> core.execute(() -> listener.proposalFailed(round)), faults);
    SnapshotScheduler snapshotScheduler =
        new SnapshotScheduler(
            division,
            config,
            machine::appliedBytes,
            snapshots,
            new SnapshotTaker(snapshots, state, core));
    RatisMonitor monitor =
        new RatisMonitor(
            this,
            server,
            division,
            timeouts,
            () -> machine.work() + completedClientTasks.getAsLong(),
            commitIndexFile,
            snapshotScheduler,
            listener,
            core,
            removalDetector::fatal);
    FastElection fastElection =
        new FastElection(config, server, division, peers, leaderDownListener);
    return new Running(
        group,
        server,
        division,
        timeouts,
        machine,
        boundKeeper,
        fetcher,
        proposer,
        monitor,
        removalDetector,
        fastElection);
  }

  /**
   * Converts an exit exception from Ratis to a bind error. During startup, Ratis throws one only if
   * it cannot open its port.
   */
  private IOException toBindException(ExitUtils.ExitException failure) {
    Throwable reason = failure;
    while (reason.getCause() != null) {
      reason = reason.getCause();
    }
    IOException bindError =
        new BindException(
            "cannot open the Raft port %s:%d: %s"
                .formatted(config.bindHost(), config.bindPort(), reason.getMessage()));
    bindError.initCause(failure);
    return bindError;
  }

  private boolean isFollower() {
    Running started = running;
    return started != null && started.division().getInfo().isFollower();
  }

  private void onAppendStreamClosed() {
    Running started = running;
    if (started != null) {
      started.fastElection().onLeaderDisconnected();
    }
  }

  /**
   * Reports whether this coordinator sees the given coordinator's process as down. Blocks briefly.
   */
  public Testimony checkPeerDown(String peerId) {
    Running started = running;
    return started == null
        ? Testimony.getDefaultInstance()
        : started.fastElection().checkPeerDown(peerId);
  }

  @Override
  public void propose(Round round) {
    running().proposer().propose(round);
  }

  @Override
  public LogStatus status() {
    Running started = running;
    return started == null ? RaftStatusReader.NOT_STARTED : statusReader.read(started.division());
  }

  @Override
  public OptionalLong committedByLeader() {
    Running started = running;
    return started == null
        ? OptionalLong.empty()
        : RaftStatusReader.committedByLeader(started.division());
  }

  @Override
  public long electionTimeoutExtensionMillis() {
    return (long) timeouts().current().maxMillis() - config.elections().maxMillis();
  }

  /**
   * Extends the election timeout to outlast such a pause of the leader. The log must be started.
   */
  public void allowForGcPause(long millis) {
    timeouts().allowForGcPause(millis);
  }

  @Override
  public boolean isCpuContended() {
    Running started = running;
    return started != null && started.timeouts().isCpuContended();
  }

  /** Returns the election timeouts in effect. The log must be started. */
  AdaptiveTimeouts timeouts() {
    return running().timeouts();
  }

  @Override
  public void stepDown(String reason) {
    LOG.info("stepping down as leader: {}", reason);
    transferInBackground(null);
  }

  @Override
  public void transferLeadership(String reason) {
    successors().stream()
        .findFirst()
        .flatMap(next -> RaftPeers.find(voters(), next.id()))
        .ifPresent(next -> {
          LOG.info("transferring leadership to {}: {}", RaftPeers.name(next.getId()), reason);
          transferInBackground(next.getId());
        });
  }

  /** Sets the results of the state comparison that {@link #status} reports. */
  void setStateVerdicts(Map<String, StateVerdict> verdicts) {
    statusReader.setStateVerdicts(verdicts);
  }

  /** Returns the other voters, with the best successor of this leader first. */
  List<LogStatus.PeerStatus> successors() {
    return SuccessorRanking.bestFirst(
        status().peers(), config.elections(), peers::fitness, peers::uptimeMillis);
  }

  private void transferInBackground(@Nullable RaftPeerId next) {
    transfers.execute(() -> {
      var _ = transfer(next);
    });
  }

  /** Transfers leadership, or steps down if {@code next} is null. May block on Ratis's lock. */
  CompletableFuture<RaftClientReply> transfer(@Nullable RaftPeerId next) {
    return callRatis((server, group) ->
        server.transferLeadershipAsync(
            new TransferLeadershipRequest(
                client, server.getId(), group, callIds.incrementAndGet(), next, transferMillis())));
  }

  /** Returns the time that a successor has to catch up and to win its election. */
  long transferMillis() {
    return config.elections().maxMillis() + 2 * disk.expectedVoteMillis();
  }

  /**
   * Changes the voters to {@code next}, provided that they are exactly {@code current}. May be
   * called from any thread.
   */
  public CompletableFuture<RaftClientReply> changeVoters(
      List<RaftPeer> current, List<RaftPeer> next) {
    // Ratis pitfall 23: use the builder, because the overload with two arrays confuses peers with
    // listeners.
    SetConfigurationRequest.Arguments arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(current)
            .setServersInNewConf(next)
            .build();
    return callRatis((server, group) ->
        server.setConfigurationAsync(
            new SetConfigurationRequest(
                client, server.getId(), group, callIds.incrementAndGet(), arguments)));
  }

  /** Returns whether this coordinator's own log has made it a voter. The log must be started. */
  public boolean isVoter() {
    return division().getRaftConf().getPeer(division().getId()) != null;
  }

  PeerPaths paths() {
    return peers.paths();
  }

  /** Returns what this coordinator serves on the Raft port besides Raft. */
  public RaftPortServices services() {
    return services;
  }

  /** Returns the address at which this coordinator reaches each voter's Raft port. */
  public Function<RaftPeer, String> raftAddresses() {
    return RaftPeers.raftAddresses(config, directory.marker());
  }

  /** Returns where this coordinator can relay calls. The log must be started. */
  public RelayTargets relayTargets() {
    return new RatisRelayTargets(raftAddresses(), division());
  }

  /** Returns the current voters according to this coordinator. */
  public List<RaftPeer> voters() {
    return List.copyOf(division().getRaftConf().getCurrentPeers());
  }

  /** A Ratis call that may throw instead of returning a failed future. */
  private interface RatisCall {
    CompletableFuture<RaftClientReply> invoke(RaftServer server, RaftGroupId group)
        throws IOException;
  }

  private CompletableFuture<RaftClientReply> callRatis(RatisCall call) {
    try {
      Running started = running();
      return call.invoke(started.server(), started.group());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Returns the Ratis division. The log must be started. */
  public RaftServer.Division division() {
    return running().division();
  }

  private Running running() {
    Running started = running;
    if (started == null) {
      throw new IllegalStateException("the Raft log has not been started");
    }
    return started;
  }

  /**
   * Stops Ratis without transferring leadership, and waits until the committed entries are applied.
   */
  @Override
  public void close() throws IOException {
    Running started = running;
    if (started != null) {
      // Ratis would wait for this thread while it holds a lock that the thread may need (Ratis
      // pitfall 46, RATIS-2719).
      Optional.ofNullable(cacheEviction).ifPresent(AwaitToRun::close);
      started.machine().expectClose();
      started.monitor().close();
      started.removalDetector().close();
      started.fastElection().close();
      started.proposer().close();
      started.server().close();
      started.fetcher().close();
      started.boundKeeper().close();
    }
    transfers.shutdownNow();
  }
}
