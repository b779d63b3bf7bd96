package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.service.FaultHandler;
import io.baton.coordinator.service.LogListener;
import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.ReplicatedLog;
import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.Entity;
import io.baton.internal.v1.Testimony;
import java.io.IOException;
import java.net.BindException;
import java.util.Comparator;
import java.util.List;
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
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ReplicatedLog} implementation based on Apache Ratis. The listener is called on the core thread, in log order, and the methods of that interface do not block. An instance can be started only once.
 */
public final class RatisLog implements ReplicatedLog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);
  private static final long SNAPSHOT_TIMEOUT_MILLIS = 60_000;

  private final RaftConfig config;
  private final DataDirectory directory;
  private final SnapshotStore snapshots;
  private final Executor core;
  private final FaultHandler faults;
  private final RaftPeerId self;
  private final PeerClients peers;
  private final int connections;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /**
   * Runs leadership transfers, which may block on Ratis's lock and thus on the disk. One queued transfer is enough, so further ones are dropped.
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
  private volatile LongConsumer syncs = nanos -> {};

  /**
   * The components that exist between start and close.
   */
  private record Running(
      RaftGroupId group,
      RaftServer server,
      RaftServer.Division division,
      RatisStateMachine machine,
      SnapshotFetcher fetcher,
      RoundProposer proposer,
      RatisMonitor watch,
      RemovalDetector retirement,
      FastElection succession) {}

  /**
   * Creates the log without starting it.
   * @param connections the maximum number of connections to the Raft port per address
   * @param core a single-threaded executor with an unbounded queue, which must outlive the log
   */
  public RatisLog(
      RaftConfig config,
      DataDirectory directory,
      SnapshotStore snapshots,
      PeerClients peers,
      int connections,
      Executor core,
      FaultHandler faults) {
    this.config = config;
    this.directory = directory;
    this.snapshots = snapshots;
    this.core = core;
    this.faults = faults;
    this.self = RaftPeerId.valueOf(config.self());
    this.peers = peers;
    this.connections = connections;
  }

  /**
   * Sets a listener for the duration of each log fsync, in nanoseconds. Must be called before {@link #start}.
   */
  public void onSync(LongConsumer listener) {
    syncs = listener;
  }

  /**
   * Validates the Raft directory and starts Ratis. The store must already be open at the newest snapshot. Blocks for a few seconds.
   * @param state supplies the applied state for a snapshot; called on the core thread
   * @param served the number of client messages that the core thread has handled
   * @throws IOException if startup fails; the message gives the reason
   */
  public void start(LogListener listener, Supplier<Stream<Entity>> state, LongSupplier served)
      throws IOException {
    RatisExitGuard.keepOurs();
    RaftProperties properties = RaftSettings.of(config);
    RaftDirectory.prepare(config, directory, properties, snapshots.newest());
    String groupName = directory.marker().group();
    RaftGroupId group = RaftGroupId.valueOf(UUID.fromString(groupName));
    RatisTimers.onSync(self, group, syncs);
    SnapshotFetcher fetcher = new SnapshotFetcher(groupName, snapshots, peers);
    RatisStateMachine machine = new RatisStateMachine(listener, snapshots, fetcher, core, faults);
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(self)
            .setGroup(RaftGroup.valueOf(group, RaftPeers.founders(config, directory.marker())))
            .setOption(StartupOption.RECOVER)
            .setProperties(properties)
            .setParameters(
                RaftPortFilter.parameters(
                    peers.trust(), connections, this::follows, this::entriesEnded))
            .setStateMachine(machine)
            .build();
    // Register the address overrides first, because Ratis keeps the first address that it sees for
    // each id (Ratis pitfall 24).
    server.getServerRpc().addRaftPeers(RaftPeers.dialed(config));
    RaftServer.Division division = server.getDivision(group);
    RoundProposer proposer =
        new RoundProposer(
            division, round -> core.execute(() -> listener.proposalFailed(round)), faults);
    SnapshotScheduler schedule =
        new SnapshotScheduler(
            this,
            config,
            machine::appliedBytes,
            snapshots,
            new SnapshotTaker(snapshots, state, core));
    CommitIndexFile mark = CommitIndexFile.open(config, group.getUuid());
    RatisMonitor watch =
        new RatisMonitor(
            this,
            config,
            groupName,
            server,
            division,
            () -> machine.work() + served.getAsLong(),
            mark,
            schedule,
            listener,
            core,
            faults);
    RemovalDetector retirement =
        new RemovalDetector(config, groupName, peers, this::status, faults);
    FastElection succession = new FastElection(config, server, division, peers);
    running =
        new Running(
            group, server, division, machine, fetcher, proposer, watch, retirement, succession);
    try {
      server.start();
    } catch (ExitUtils.ExitException e) {
      throw portTrouble(e);
    }
    mark.restore(division);
    proposer.start();
    watch.start();
    retirement.start();
  }

  /**
   * Converts an exit exception from Ratis to a bind error. During startup, Ratis throws one only if it cannot open its port.
   */
  private IOException portTrouble(ExitUtils.ExitException failure) {
    Throwable why = failure;
    while (why.getCause() != null) {
      why = why.getCause();
    }
    IOException named =
        new BindException(
            "cannot open the Raft port %s:%d: %s".formatted(config.bindHost(), config.bindPort(), why.getMessage()));
    named.initCause(failure);
    return named;
  }

  private boolean follows() {
    Running now = running;
    return now != null && now.division().getInfo().isFollower();
  }

  private void entriesEnded() {
    Running now = running;
    if (now != null) {
      now.succession().begin();
    }
  }

  /**
   * Reports whether this coordinator sees the given coordinator's process as down. Blocks briefly.
   */
  public Testimony testify(String about) {
    Running now = running;
    return now == null ? Testimony.getDefaultInstance() : now.succession().testify(about);
  }

  @Override
  public void propose(Round round) {
    running().proposer().propose(round);
  }

  @Override
  public LogStatus status() {
    Running now = running;
    return now == null ? RaftStatusReader.NOT_STARTED : RaftStatusReader.read(now.division());
  }

  @Override
  public OptionalLong committedByLeader() {
    Running now = running;
    return now == null ? OptionalLong.empty() : RaftStatusReader.committedByLeader(now.division());
  }

  @Override
  public void stepDown(String why) {
    LOG.info("stepping down as leader: {}", why);
    transfer(null);
  }

  @Override
  public void transferLeadership(String why) {
    Optional<String> next =
        status().peers().stream()
            .filter(LogStatus.LogCopy::voter)
            .max(
                Comparator.comparingLong(LogStatus.LogCopy::matchIndex)
                    .thenComparing(
                        Comparator.comparingLong(LogStatus.LogCopy::silentMillis).reversed())
                    .thenComparing(LogStatus.LogCopy::id))
            .map(LogStatus.LogCopy::id);
    if (next.isPresent()) {
      LOG.info("transferring leadership to {}: {}", next.get(), why);
      transfer(RaftPeerId.valueOf(next.get()));
    }
  }

  private void transfer(@Nullable RaftPeerId next) {
    transfers.execute(
        () -> {
          var unused =
              inRatis(
                  (server, group) ->
                      server.transferLeadershipAsync(
                          new TransferLeadershipRequest(
                              client,
                              self,
                              group,
                              calls.incrementAndGet(),
                              next,
                              config.elections().maxMillis())));
        });
  }

  /**
   * Lets Ratis purge the log entries that the newest snapshot covers. May be called from any thread.
   */
  CompletableFuture<RaftClientReply> forgetBehindSnapshot() {
    return inRatis(
        (server, group) ->
            server.snapshotManagementAsync(
                SnapshotManagementRequest.newCreate(
                    client, self, group, calls.incrementAndGet(), SNAPSHOT_TIMEOUT_MILLIS, 1)));
  }

  /**
   * Changes the voters to {@code next}, provided that they are exactly {@code current}. May be called from any thread.
   */
  CompletableFuture<RaftClientReply> changeVoters(List<RaftPeer> current, List<RaftPeer> next) {
    // Ratis pitfall 23: use the builder, because the overload with two arrays confuses peers with
    // listeners.
    SetConfigurationRequest.Arguments arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(current)
            .setServersInNewConf(next)
            .build();
    return inRatis(
        (server, group) ->
            server.setConfigurationAsync(
                new SetConfigurationRequest(
                    client, self, group, calls.incrementAndGet(), arguments)));
  }

  /**
   * Returns the current voters according to this coordinator.
   */
  List<RaftPeer> voters() {
    return List.copyOf(division().getRaftConf().getCurrentPeers());
  }

  /**
   * A Ratis call that may throw instead of returning a failed future.
   */
  private interface Call {
    CompletableFuture<RaftClientReply> on(RaftServer server, RaftGroupId group) throws IOException;
  }

  private CompletableFuture<RaftClientReply> inRatis(Call call) {
    try {
      Running now = running();
      return call.on(now.server(), now.group());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Returns the Ratis division. The log must be started.
   */
  RaftServer.Division division() {
    return running().division();
  }

  private Running running() {
    Running now = running;
    if (now == null) {
      throw new IllegalStateException("the Raft log has not been started");
    }
    return now;
  }

  /**
   * Stops Ratis without transferring leadership, and waits until the committed entries are applied.
   */
  @Override
  public void close() throws IOException {
    Running now = running;
    if (now != null) {
      now.machine().expectClose();
      now.watch().close();
      now.retirement().close();
      now.succession().close();
      now.proposer().close();
      now.server().close();
      now.fetcher().close();
    }
    transfers.shutdownNow();
  }
}
