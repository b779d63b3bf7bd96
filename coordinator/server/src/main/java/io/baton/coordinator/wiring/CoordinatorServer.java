package io.baton.coordinator.wiring;

import io.baton.coordinator.backup.BackupDirectory;
import io.baton.coordinator.backup.BackupOutcomes;
import io.baton.coordinator.backup.BackupScheduler;
import io.baton.coordinator.backup.OnlineBackupSource;
import io.baton.coordinator.codec.StateHash;
import io.baton.coordinator.condition.ConditionBoard;
import io.baton.coordinator.condition.OwnCondition;
import io.baton.coordinator.condition.ResourceMonitor;
import io.baton.coordinator.config.CoordinatorEntry;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryOwner;
import io.baton.coordinator.disk.DiskMonitor;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.disk.FileErrors;
import io.baton.coordinator.disk.UnfinishedRestore;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.coordinator.hook.FailoverHooks;
import io.baton.coordinator.launch.ServerMode;
import io.baton.coordinator.launch.StartupChecks;
import io.baton.coordinator.logs.LogLevelController;
import io.baton.coordinator.ops.OpsServer;
import io.baton.coordinator.ops.ReadinessMonitor;
import io.baton.coordinator.process.CoreThread;
import io.baton.coordinator.process.HangDetector;
import io.baton.coordinator.process.IdleGarbageCollector;
import io.baton.coordinator.raft.PeerDigests;
import io.baton.coordinator.raft.PeerService;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.digest.Quarantine;
import io.baton.coordinator.raft.digest.StateComparison;
import io.baton.coordinator.raft.extension.RatisVoter;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.raft.peer.PeerPortProbe;
import io.baton.coordinator.raft.voters.BootstrapPolicy;
import io.baton.coordinator.raft.voters.ClusterBootstrapper;
import io.baton.coordinator.raft.voters.LeadershipAvoidance;
import io.baton.coordinator.raft.voters.PeerPoller;
import io.baton.coordinator.raft.voters.RatisLevelSurvey;
import io.baton.coordinator.raft.voters.RatisVoterChanges;
import io.baton.coordinator.rpc.ApiServer;
import io.baton.coordinator.rpc.BootstrapEndpoint;
import io.baton.coordinator.rpc.CoordinatorIdentity;
import io.baton.coordinator.rpc.CoreQueue.Lane;
import io.baton.coordinator.rpc.DoctorEndpoint;
import io.baton.coordinator.rpc.ExtensionEndpoint;
import io.baton.coordinator.rpc.LoggingEndpoint;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.query.FailureTracker;
import io.baton.coordinator.rpc.relay.RoutableCheck;
import io.baton.coordinator.rpc.text.EventText;
import io.baton.coordinator.security.AuditLog;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.CoreSettings;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.extension.Extensions;
import io.baton.coordinator.service.extension.VotedExtensions;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.service.level.LevelSurvey;
import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.round.InFlightLimit;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.storage.RocksStore;
import io.baton.coordinator.ui.ProblemMonitor;
import io.baton.coordinator.ui.StatusPage;
import io.baton.files.internal.LeaseFormulas;
import io.baton.health.problem.DiskRules;
import io.baton.http.PageAuthorizer;
import io.baton.internal.v1.RelayGrpc;
import io.baton.metrics.MetricsPage;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles and runs one coordinator: its data directory, Raft log, core thread and network
 * servers.
 */
public final class CoordinatorServer {
  private static final Logger LOG = LoggerFactory.getLogger(CoordinatorServer.class);
  private static final long SETTLE_MILLIS = 30;
  private static final long TRANSFER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ServerConfig config;
  private final RaftConfig raft;
  private final ServerMode mode;
  private final String version;
  private final FaultHandler faults;
  private final LogLevelController levels;
  private final Ticker ticker = System::nanoTime;
  private final CloseableStack resources = new CloseableStack();
  private volatile Runnable beforeClose = () -> {};
  private volatile Optional<DirectoryOwner> owner = Optional.empty();
  private volatile int bootstrapLevel = LevelPolicy.CURRENT.oldestServed();

  public CoordinatorServer(
      ServerConfig config,
      RaftConfig raft,
      ServerMode mode,
      String version,
      FaultHandler faults,
      LogLevelController levels) {
    this.config = config;
    this.raft = raft;
    this.mode = mode;
    this.levels = levels;
    this.version = version;
    this.faults = faults;
  }

  /**
   * Starts all components and blocks until this coordinator is serving. On the first start, this
   * includes waiting for the other coordinators, and for the order to bootstrap.
   *
   * @throws IOException if startup fails; the message gives the reason
   */
  public void start() throws IOException, InterruptedException {
    try {
      startComponents();
    } catch (IOException e) {
      returnFiles();
      throw DirectoryOwner.adviceOnForeignFiles(config.node().dataDir())
          .map(advice -> new IOException(e.getMessage() + "; " + advice, e))
          .orElse(e);
    }
  }

  /** Runs the steps of startup. Shutdown closes their resources in the reverse order. */
  private void startComponents() throws IOException, InterruptedException {
    TrustSettings trust = RaftWiring.readTrust(config);
    StartupChecks.checkAddresses(config, trust, InetAddress::getByName).forEach(LOG::warn);
    resources.add(trust.credentials().warningOfExpiry().startReloading(LOG::info, LOG::warn));
    Storage storage = openStorage(raft.directory());
    Consensus consensus = createConsensus(trust, storage);
    Api api = openApi(trust, storage, consensus);
    startStorageMonitors(trust, storage, consensus, api);
    StateComparison comparison = startConsensus(storage, consensus);
    startServing(consensus, api);
    startMonitors(storage, consensus, api, comparison);
  }

  /** The data directory and its contents. */
  private record Storage(
      Path data,
      DataDirectory directory,
      Quarantine quarantine,
      DiskSpaceGuard disk,
      RocksStore store) {}

  /** The Raft log, the state machine on the core thread, and the connections to peers. */
  private record Consensus(
      CoreThread core,
      PeerClients peers,
      RatisLog log,
      RatisVoter votes,
      CoreSettings settings,
      CoordinatorCore node,
      CoreThreadQueries queries,
      RatisVoterChanges voterChanges,
      PeerService peerService,
      ClusterBootstrapper bootstrapper,
      Monitors monitors) {}

  /** The observers that the log and the state machine report to from their first event. */
  private record Monitors(
      BackupOutcomes backupOutcomes,
      MetricsWiring metrics,
      DiskMonitor diskMonitor,
      FailureTracker failures) {}

  /** The servers on the API and HTTP ports, and their parts that later steps use. */
  private record Api(
      ApiServer grpc,
      OpsServer ops,
      AuthInterceptor auth,
      ExtensionEndpoint extensions,
      ReadinessMonitor readiness,
      OnlineBackupSource backups) {}

  private Storage openStorage(Path data) throws IOException {
    UnfinishedRestore.requireNone(data);
    DirectoryOwner directoryOwner = inDirectory(data, () -> DirectoryOwner.of(data));
    DataDirectory directory =
        resources.add(
            inDirectory(
                data, () -> DataDirectory.open(data, config.cluster(), config.node().id())));
    owner = Optional.of(directoryOwner);
    directoryOwner
        .otherUser()
        .ifPresent(user ->
            LOG.warn(
                "running as root, but {} belongs to {}; that user gets the new files at a graceful shutdown",
                data,
                user.owner().getName()));
    Quarantine quarantine = Quarantine.check(data, config.node().id());
    DiskSpaceGuard disk = resources.add(DiskSpaceGuard.of(data, diskBounds()));
    RocksStore store =
        resources.add(inDirectory(data, () -> new RocksStore(data.resolve("store"), disk, faults)));
    if (!directory.restoredFrom().isEmpty() && store.newest().isEmpty()) {
      // Releases up to 0.4.0 leave no other sign of an interrupted restore.
      throw UnfinishedRestore.refusal(data);
    }
    return new Storage(data, directory, quarantine, disk, store);
  }

  /** Loads the state. The Raft log starts later, in {@link #startConsensus}. */
  private Consensus createConsensus(TrustSettings trust, Storage storage) throws IOException {
    Path data = storage.data();
    DataDirectory directory = storage.directory();
    RocksStore store = storage.store();
    CoreThread core =
        new CoreThread(
            config.advanced().coreQueue(),
            ticker,
            error -> {
              throw faults.fatal("the core thread failed", error);
            });
    resources.add(core::stop);
    resources.add(new HangDetector(core, core::cpuNanos)).start(faults);
    PeerClients peers = resources.add(new PeerClients(raft, trust));
    RatisLog log =
        resources.add(
            new RatisLog(
                raft, directory, store, peers, config.limits().connections(), core, faults));
    CoreSettings settings =
        new CoreSettings(
            config.cluster(),
            config.node().id(),
            config.timing().electionMax().toMillis(),
            LeaseFormulas.DRIFT_PERMILLE,
            InFlightLimit.DEFAULT,
            mode.isDevelopment());
    FailoverHooks hooks =
        resources.add(
            new FailoverHooks(
                config.cluster(), config.hooks(), () -> isLeader(log), EventText::of));
    BackupOutcomes backupOutcomes = new BackupOutcomes(config.backup(), data);
    MetricsWiring metrics = new MetricsWiring(config, log, ticker, backupOutcomes);
    DiskMonitor diskMonitor = resources.add(new DiskMonitor(data, DiskRules::isSlow));
    log.onSync(diskMonitor::recordSync);
    FailureTracker failures = new FailureTracker();
    CoordinatorCore.Ports ports =
        new CoordinatorCore.Ports(
            UUID.randomUUID(),
            ticker,
            System::currentTimeMillis,
            metrics.log(),
            store,
            () -> bootstrapCommands(directory),
            () -> storage.disk().level() != DiskSpaceGuard.Level.OK,
            new EventLogger(ticker, config.log().eventsPerSecond())
                .withListener(hooks::onEvent)
                .withListener(failures::onEvent)
                .withListener(metrics::onEvent),
            core,
            core.lane(Lane.WATCHES));
    RatisVoter votes = new RatisVoter(peers, core, ticker);
    log.onConfiguration(votes);
    Extensions extensions = new VotedExtensions(votes.voter(), LOG::warn);
    LevelSurvey survey = new RatisLevelSurvey(raft.self(), log, peers, core);
    CoordinatorCore node =
        callOnCore(
            core,
            () ->
                new CoordinatorCore(
                    settings, ports, extensions, LevelPolicy.CURRENT, survey, store.reload()));
    CoreThreadQueries queries = new CoreThreadQueries(node, core);
    RatisVoterChanges voterChanges =
        resources.add(
            new RatisVoterChanges(
                raft, directory, log, peers, queries::registryEntry, queries::submit));
    PeerService peerService = new PeerService(raft, directory, store, trust);
    Monitors monitors = new Monitors(backupOutcomes, metrics, diskMonitor, failures);
    return new Consensus(
        core,
        peers,
        log,
        votes,
        settings,
        node,
        queries,
        voterChanges,
        peerService,
        new ClusterBootstrapper(raft, directory, peerService, peers),
        monitors);
  }

  /**
   * Opens the ports before the Raft log starts, because coordinators bootstrap through the API
   * port. Clients are rejected until {@link #startServing}.
   */
  private Api openApi(TrustSettings trust, Storage storage, Consensus consensus)
      throws IOException {
    CoreThread core = consensus.core();
    PeerClients peers = consensus.peers();
    RatisLog log = consensus.log();
    CoreSettings settings = consensus.settings();
    CoordinatorCore node = consensus.node();
    CoordinatorEntry own = config.localEntry();
    ReadinessMonitor readiness = resources.add(new ReadinessMonitor(node::following, log::isVoter));
    AuthInterceptor auth =
        new AuthInterceptor(trust, config.limits(), node::access, AuditLog.open());
    OpsServer ops = openHttp(trust, storage, consensus, auth, readiness);
    CoordinatorIdentity identity =
        new CoordinatorIdentity(
            config.cluster(),
            config.node().id(),
            version,
            settings.safeTtlMillis(),
            settings.electionMillisMax(),
            mode.isTemporary());

    DoctorEndpoint doctor =
        new DoctorEndpoint(
            identity,
            node,
            core.lane(Lane.REQUESTS),
            new LocalDiagnostics(config, mode, trust, new PeerPortProbe(raft, peers)));
    OnlineBackupSource backups =
        new OnlineBackupSource(config.cluster(), node, core.lane(Lane.READS));
    ElectionGate requests = new ElectionGate(core, ticker);
    log.onLeaderDown(term -> requests.holdUntil(() -> node.hasLeaderAfter(term)));
    ExtensionEndpoint extensions =
        resources.add(new ExtensionEndpoint(consensus.votes().voter(), auth));
    BootstrapEndpoint bootstrap =
        new BootstrapEndpoint(
            new BootstrapTarget(consensus.bootstrapper(), config), auth, config.bootstrapAdmin());
    ApiServer grpc =
        resources.add(
            openPort(
                "API",
                own.api().bind(),
                bind ->
                    ApiServer.start(
                        bind,
                        identity,
                        auth,
                        node,
                        requests,
                        consensus.voterChanges(),
                        backups,
                        System::currentTimeMillis,
                        StateHash::of,
                        List.of(
                            consensus.peerService(),
                            consensus.votes(),
                            extensions,
                            doctor,
                            bootstrap,
                            new LoggingEndpoint(own.id(), auth, levels)))));

    grpc.connectPeers(peers::channel);
    grpc.setWaitingReason(consensus.bootstrapper()::waitingReason);
    grpc.reportAlive();
    if (config.node().statusPage()) {
      StatusPage page =
          resources.add(
              new StatusPage(
                  grpc.inProcess(),
                  peers::channel,
                  trust,
                  List.of(own.http().advertise().host(), own.http().bind().host())));
      StatusPage.PATHS.forEach(path -> ops.route(path, page));
    }
    return new Api(grpc, ops, auth, extensions, readiness, backups);
  }

  private OpsServer openHttp(
      TrustSettings trust,
      Storage storage,
      Consensus consensus,
      AuthInterceptor auth,
      ReadinessMonitor readiness)
      throws IOException {
    CoordinatorEntry own = config.localEntry();
    PageAuthorizer pages =
        new PageAuthorizer(
            trust.credentials(), (name, page) -> auth.canSeeIdentity(name), AuditLog.open());
    Supplier<Optional<String>> notReady =
        () -> consensus.bootstrapper().waitingReason().or(readiness::notReadyReason);
    OpsServer ops = resources.add(openOps(own.http().bind(), pages, notReady));
    PageAuthorizer viewers =
        new PageAuthorizer(
            trust.credentials(),
            (name, page) -> !auth.scopeOf(name).equals(GroupScope.NONE),
            AuditLog.open());
    ops.route(
        MetricsPage.PATH,
        viewers.restrict(
            new ScopedMetrics(
                resources.add(
                    consensus
                        .monitors()
                        .metrics()
                        .page(
                            consensus.node(),
                            consensus.core(),
                            storage.store(),
                            trust.credentials())),
                auth::scopeOf)));
    return ops;
  }

  /** Starts the disk space checks and scheduled backups, and publishes their condition. */
  private void startStorageMonitors(
      TrustSettings trust, Storage storage, Consensus consensus, Api api) throws IOException {
    DiskSpaceGuard disk = storage.disk();
    BackupOutcomes backupOutcomes = consensus.monitors().backupOutcomes();
    disk.startMonitoring(faults);
    ConditionBoard conditions =
        new ConditionBoard(
            new OwnCondition(
                config,
                version,
                mode.isDevelopment(),
                disk,
                consensus.monitors().diskMonitor(),
                backupOutcomes,
                trust,
                resources.add(new ResourceMonitor(consensus.core()::cpuNanos))::usage),
            consensus.peers().paths(),
            api.auth().clients(),
            consensus.queries()::state);
    api.grpc().publish(conditions);
    api.grpc().setSmallestHeap(conditions::smallestHeapBytes);
    consensus.peers().setConditions(conditions);
    consensus.peerService().setConditions(conditions);
    BooleanSupplier hasRoom =
        () -> !backupOutcomes.isInDataDirectory() || disk.level() == DiskSpaceGuard.Level.OK;
    resources
        .add(
            new BackupScheduler(
                config.backup(), BackupDirectory.prefix(config), api.backups(), hasRoom))
        .start(backupOutcomes);
  }

  /** Waits for the other coordinators on the first start, and then starts the Raft log. */
  private StateComparison startConsensus(Storage storage, Consensus consensus)
      throws IOException, InterruptedException {
    CoreThread core = consensus.core();
    PeerClients peers = consensus.peers();
    RatisLog log = consensus.log();
    CoordinatorCore node = consensus.node();
    CoreThreadQueries queries = consensus.queries();
    PeerService peerService = consensus.peerService();
    CoordinatorEntry own = config.localEntry();
    if (mode.isDevelopment()) {
      var _ = consensus.bootstrapper().order();
    }
    bootstrapLevel = consensus.bootstrapper().await(config.isTlsOptional());
    StateComparison comparison =
        resources.add(
            new StateComparison(
                StateComparison.INTERVAL,
                new PeerDigests(log, peers),
                consensus.monitors().metrics().listener(node),
                queries::state,
                queries::checkForRollback,
                core,
                faults));
    inDirectory(
        storage.data(),
        () -> log.start(comparison.listener(), queries::entities, core::completedClientTasks));
    consensus.votes().start(log);
    logBound("Raft", own.raft().bind().resolve());
    core.scheduleTicks(node::tick, node::nextDeadlineNanos);
    peerService.setRegistry(queries::registryEntry);
    peerService.setPeerDownCheck(log::checkPeerDown);
    return comparison;
  }

  private void startServing(Consensus consensus, Api api) {
    RatisLog log = consensus.log();
    ApiServer grpc = api.grpc();
    ReadinessMonitor readiness = api.readiness();
    RoutableCheck routable = grpc.relayTo(log.relayTargets());
    api.ops().setRoutableCheck(routable::run);
    beforeClose =
        () -> {
          routable.stop();
          readiness.close();
          drainAndTransferLeadership(consensus.node(), consensus.core(), log);
        };
    ProblemMonitor problems =
        resources.add(new ProblemMonitor(grpc.inProcess(), () -> isLeader(log)));
    grpc.publish(consensus.monitors().failures());
    grpc.publish(problems);
    grpc.publish(api.extensions());
    api.extensions().keepWarm();
    consensus.monitors().metrics().problems(problems::read);
    log.services().serve(RelayGrpc.getTunnelMethod(), grpc.relayEndpoint());
    grpc.startServing();
    readiness.start(ready -> {
      grpc.ready(ready);
      routable.setReady(ready);
    });
  }

  private void startMonitors(
      Storage storage, Consensus consensus, Api api, StateComparison comparison) {
    PeerClients peers = consensus.peers();
    RatisLog log = consensus.log();
    Runnable stopServing =
        () -> {
          api.grpc().close();
          api.ops().close();
          comparison.sendFinalReport();
          beforeClose.run();
        };
    consensus.peerService().setStateComparison(comparison);
    comparison.start(verdict -> storage.quarantine().enter(verdict, stopServing, faults));
    resources.add(new PeerPoller(log, peers, consensus.voterChanges()));
    resources.add(new LeadershipAvoidance(raft, log, peers));
    consensus.monitors().diskMonitor().start(() -> isBehind(log.status()));
    resources.add(
        IdleGarbageCollector.start(
            () -> isLeader(log),
            () -> consensus.core().execute(() -> allowForGcPauses(consensus))));
  }

  private static void allowForGcPauses(Consensus consensus) {
    ClusterState state = consensus.queries().state();
    LongStream ttls =
        state.groups().values().stream().mapToLong(group -> group.info().spec().ttlMillis());
    consensus
        .log()
        .allowForGcPause(consensus.settings().gcPauseAllowanceMillis(state.size(), ttls));
  }

  /**
   * Shuts down gracefully: rejects new work, transfers leadership and closes all components. Blocks
   * for up to about two seconds for the transfer, plus the time that Ratis needs to close.
   */
  public void stop() {
    beforeClose.run();
    resources.close();
    returnFiles();
  }

  private void returnFiles() {
    try {
      if (owner.isPresent()) {
        owner.get().close();
      }
    } catch (IOException e) {
      LOG.warn(e.getMessage());
    }
  }

  // ------------------------------------------------------------------ startup helpers

  private DiskSpaceGuard.Bounds diskBounds() {
    return new DiskSpaceGuard.Bounds(
        config.advanced().disk().watermarkBytes(), config.advanced().disk().floorBytes());
  }

  private List<Command> bootstrapCommands(DataDirectory directory) {
    if (!directory.restoredFrom().isEmpty()) {
      return List.of(
          new ClusterCommand.Restore(
              directory.restoredClusterId(),
              Instant.now().getEpochSecond(),
              BootstrapPolicy.founders(directory.marker(), RaftWiring.coordinators(config)),
              directory.restoreVouchedBy()));
    }
    List<Command> commands =
        new ArrayList<>(
            BootstrapPolicy.commands(
                bootstrapLevel,
                System.currentTimeMillis(),
                directory.marker(),
                UUID.randomUUID().toString(),
                config.lease().maxTtl().toMillis(),
                config.lease().defaultTtl().toMillis(),
                RaftWiring.coordinators(config)));
    config.bootstrapAdmin().map(BootstrapPolicy::accessCommands).ifPresent(commands::addAll);
    return commands;
  }

  private OpsServer openOps(
      HostPort bind, PageAuthorizer pages, Supplier<Optional<String>> notReady) throws IOException {
    return openPort(
        "HTTP",
        bind,
        address ->
            new OpsServer(address, config.cluster(), config.node().id(), version, pages, notReady));
  }

  /** A startup step that accesses a directory and returns a result. */
  private interface DirectoryTask<T> {
    T run() throws IOException;
  }

  /** A startup step that accesses a directory and has no result. */
  private interface StartAction {
    void run() throws IOException;
  }

  /**
   * Runs a step and makes sure that an I/O error names both the path and the reason, because the
   * JDK often omits one of them. Unusable-directory and bind errors already name both.
   */
  private static <T> T inDirectory(Path directory, DirectoryTask<T> work) throws IOException {
    try {
      return work.run();
    } catch (UnusableDirectoryException | BindException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(FileErrors.format(directory, e), e);
    }
  }

  private static void inDirectory(Path directory, StartAction step) throws IOException {
    inDirectory(
        directory,
        () -> {
          step.run();
          return directory;
        });
  }

  /** Starts a server on an address. */
  private interface PortOpener<T> {
    T open(InetSocketAddress address) throws IOException;
  }

  private static <T> T openPort(String name, HostPort bind, PortOpener<T> opener)
      throws IOException {
    try {
      InetSocketAddress address = bind.resolve();
      T server = opener.open(address);
      logBound(name, address);
      return server;
    } catch (IOException | IllegalArgumentException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new IOException(
          "cannot open the " + name + " port " + bind + ": " + cause.getMessage(), e);
    }
  }

  private static void logBound(String name, InetSocketAddress address) {
    LOG.info(
        "the {} port listens on {}",
        name,
        new HostPort(address.getAddress().getHostAddress(), address.getPort()));
  }

  private static boolean isBehind(LogStatus log) {
    return log.committedIndex() > log.flushedIndex();
  }

  private static <T> T callOnCore(CoreThread core, Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, core).join();
  }

  // ------------------------------------------------------------------ shutdown

  private static void drainAndTransferLeadership(
      CoordinatorCore node, CoreThread core, RatisLog log) {
    core.execute(node::drain);
    if (log.status().role() != LogStatus.RaftRole.LEADER) {
      return;
    }
    LOG.info("shutting down; transferring leadership");
    try {
      // Let in-flight writes finish first, because a transfer often fails during writes.
      TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
      log.transferLeadership("shutting down");
      long deadline = System.nanoTime() + TRANSFER_TIMEOUT_NANOS;
      // Stepping down is not enough: the successor may need this coordinator's vote.
      while (!hasSuccessor(log) && !hasNoPeers(log) && System.nanoTime() < deadline) {
        TimeUnit.MILLISECONDS.sleep(10);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isLeader(RatisLog log) {
    return log.status().role() == LogStatus.RaftRole.LEADER;
  }

  private static boolean hasSuccessor(RatisLog log) {
    LogStatus status = log.status();
    return status.role() != LogStatus.RaftRole.LEADER && !status.leaderId().isEmpty();
  }

  private static boolean hasNoPeers(RatisLog log) {
    return log.status().peers().isEmpty();
  }
}
