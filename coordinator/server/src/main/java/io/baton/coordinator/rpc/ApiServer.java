package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.CoreQueue.Lane;
import io.baton.coordinator.rpc.admin.AdminEndpoint;
import io.baton.coordinator.rpc.admin.BackupEndpoint;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.load.CallAdmission;
import io.baton.coordinator.rpc.load.QueryQueue;
import io.baton.coordinator.rpc.load.RequestParsing;
import io.baton.coordinator.rpc.query.ClusterQueries;
import io.baton.coordinator.rpc.query.StatusFacts;
import io.baton.coordinator.rpc.query.SurvivalForecast;
import io.baton.coordinator.rpc.relay.RelayEndpoint;
import io.baton.coordinator.rpc.relay.RelayInterceptor;
import io.baton.coordinator.rpc.relay.RoutableCheck;
import io.baton.coordinator.service.BackupSource;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.service.port.RelayTargets;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Entity;
import io.baton.internal.v1.ExtensionVotesGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ExtensionServiceGrpc;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.tls.TlsOrPlain;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC server on the API port. It serves Baton's services, the standard health service and
 * server reflection. A health check without a service name reports liveness; a check for a named
 * service reports whether this coordinator is ready.
 *
 * <p>Thread-safe. {@link #close} blocks for at most one second.
 */
public final class ApiServer implements AutoCloseable {
  /** The maximum size of an inbound message, in bytes. */
  public static final int MAX_MESSAGE_BYTES = 256 * 1024;

  private static final int THREADS = 4;
  private static final long MIN_CLIENT_KEEPALIVE_MILLIS = 500;

  private final ExecutorService threads;
  private final StartupInterceptor startup;
  private final AuthInterceptor auth;
  private final RelayInterceptor relay;
  private final ClusterQueries cluster;
  private final PeerWatchers peerWatchers;
  private final GrowthLimit growth;
  private final HealthStatusManager health = new HealthStatusManager();
  private volatile boolean isReady;
  private final Server server;

  private ApiServer(
      ExecutorService threads,
      StartupInterceptor startup,
      AuthInterceptor auth,
      RelayInterceptor relay,
      ClusterQueries cluster,
      PeerWatchers peerWatchers,
      GrowthLimit growth,
      NettyServerBuilder builder) {
    this.growth = growth;
    this.cluster = cluster;
    this.peerWatchers = peerWatchers;
    this.auth = auth;
    this.relay = relay;
    this.threads = threads;
    this.startup = startup;
    this.server =
        builder
            .addService(RequestParsing.explaining(health.getHealthService().bindService()))
            .build();
  }

  /**
   * Starts the server. Until {@link #startServing} is called, Baton's services reject every call
   * with a "coordinator is starting" error.
   *
   * @param coreQueue the queue through which requests reach {@code api} on the core thread
   * @param wallMillis the wall clock, used only for timestamps that are shown to users
   * @param stateHash computes the SHA-256 hash of the entities in key order, in hex
   * @param startupServices services that are available immediately, because coordinators call them
   *     on each other during startup
   * @throws IOException if the port cannot be bound
   */
  public static ApiServer start(
      InetSocketAddress bind,
      CoordinatorIdentity identity,
      AuthInterceptor auth,
      CoordinatorApi api,
      CoreQueue coreQueue,
      VoterChanges voterChanges,
      BackupSource backups,
      LongSupplier wallMillis,
      Function<Stream<Entity>, String> stateHash,
      List<BindableService> startupServices)
      throws IOException {
    CoreQueue core = new AuthorizedQueue(coreQueue);
    CoreQueue requests = core.lane(Lane.REQUESTS);
    QueryQueue queries = new QueryQueue(api, core.lane(Lane.READS), System::nanoTime);
    GrowthLimit growth = new GrowthLimit(queries, auth.limits().groups());
    CallAdmission admission = new CallAdmission(Runtime.getRuntime().maxMemory(), System::nanoTime);
    StartupInterceptor startup = new StartupInterceptor();
    ExecutorService threads = Executors.newFixedThreadPool(THREADS, ApiServer::thread);
    SurvivalForecast survival = new SurvivalForecast(auth.clients().peerReports());
    ClusterQueries cluster = new ClusterQueries(identity, wallMillis, survival);
    PeerWatchers peerWatchers = new PeerWatchers(identity.coordinatorId(), threads);
    cluster.publish(new OldTokenUsers(api, requests, auth, peerWatchers));
    RelayInterceptor relay = new RelayInterceptor(identity.coordinatorId(), auth);
    NettyServerBuilder builder =
        TlsOrPlain.at(bind, auth.trust().credentials())
            .addTransportFilter(auth)
            .addTransportFilter(admission)
            .intercept(auth)
            .intercept(relay)
            .intercept(admission)
            .maxConcurrentCallsPerConnection(admission.maxStreamsPerConnection())
            // Connections take turns after each read, so a burst of calls delays no keepalive.
            .withChildOption(
                ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(1))
            .directExecutor()
            .intercept(new StatusTruncator())
            .callExecutor(new ExecutorSelector(threads))
            // A fixed window turns off bandwidth estimation, which sends a ping for most requests.
            .flowControlWindow(NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .handshakeTimeout(5, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .permitKeepAliveTime(MIN_CLIENT_KEEPALIVE_MILLIS, TimeUnit.MILLISECONDS)
            .keepAliveTime(10, TimeUnit.SECONDS)
            .keepAliveTimeout(20, TimeUnit.SECONDS);
    AccessReview review = new AccessReview(auth, voterChanges, peerWatchers);
    Stream<ServerServiceDefinition> guarded =
        Stream.<BindableService>of(
                new AdminEndpoint(queries, requests, voterChanges, cluster, growth, stateHash),
                new AccessEndpoint(queries, requests, auth, review),
                new SessionEndpoint(api, core, auth, growth, identity.devCluster()),
                new WatchEndpoint(api, core.lane(Lane.WATCHES)),
                new BackupEndpoint(queries, requests, auth, backups))
            .map(startup::guard);
    Stream<ServerServiceDefinition> immediate =
        Stream.concat(Stream.of(ProtoReflectionServiceV1.newInstance()), startupServices.stream())
            .map(BindableService::bindService);
    Stream.concat(guarded, immediate).map(RequestParsing::explaining).forEach(builder::addService);
    ApiServer server =
        new ApiServer(threads, startup, auth, relay, cluster, peerWatchers, growth, builder);
    server.health.setStatus(
        HealthStatusManager.SERVICE_NAME_ALL_SERVICES, ServingStatus.NOT_SERVING);
    server.ready(false);
    server.open();
    return server;
  }

  /**
   * Selects the executor for each call. The services listed here never block, so they run on the
   * transport thread: a thread handoff would cost more than their work. All other services use the
   * thread pool, since calls between coordinators may wait for disk I/O.
   */
  private record ExecutorSelector(Executor threads) implements ServerCallExecutorSupplier {
    private static final Set<String> NON_BLOCKING_SERVICES =
        Set.of(
            AdminServiceGrpc.SERVICE_NAME,
            ExtensionServiceGrpc.SERVICE_NAME,
            ExtensionVotesGrpc.SERVICE_NAME,
            HealthGrpc.SERVICE_NAME,
            SessionServiceGrpc.SERVICE_NAME,
            WatchServiceGrpc.SERVICE_NAME);

    @Override
    public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
      String service = call.getMethodDescriptor().getServiceName();
      return service != null && NON_BLOCKING_SERVICES.contains(service) ? null : threads;
    }
  }

  private static final AtomicInteger THREAD_NUMBER = new AtomicInteger();

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "baton-rpc-" + THREAD_NUMBER.incrementAndGet());
    thread.setDaemon(true);
    return thread;
  }

  private void open() throws IOException {
    try {
      server.start();
    } catch (IOException e) {
      threads.shutdownNow();
      throw e;
    }
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return server.getPort();
  }

  /** Returns a client for calling the same services from within this process. */
  public InProcessApi inProcess() {
    return new InProcessApi(auth, server.getServices());
  }

  /** Adds a source of facts to all later status responses. */
  public void publish(StatusFacts facts) {
    cluster.publish(facts);
  }

  /**
   * Sets the source of the smallest heap among a state's coordinators, which is called on the core
   * thread. Without one, the size of the state has no limit.
   */
  public void setSmallestHeap(ToLongFunction<ClusterState> bytes) {
    growth.setSmallestHeap(bytes);
  }

  /**
   * Sets the source of a channel for another coordinator's id and API address. Without one, an
   * access change considers only this coordinator's clients.
   */
  public void connectPeers(BiFunction<String, String, Channel> channels) {
    peerWatchers.connect(channels);
  }

  /**
   * Starts relaying the calls that ask for it while another coordinator leads, and returns the
   * check of those paths.
   */
  public RoutableCheck relayTo(RelayTargets targets) {
    return relay.start(targets);
  }

  /** Returns the handler of the calls that followers relay to this coordinator. */
  public RelayEndpoint relayEndpoint() {
    return new RelayEndpoint(auth, server, () -> isReady);
  }

  /**
   * Sets the source of the reason why the coordinator belongs to no cluster yet, for its errors.
   */
  public void setWaitingReason(Supplier<Optional<String>> source) {
    startup.setWaitingReason(source);
  }

  /** Starts accepting requests. */
  public void startServing() {
    startup.open();
    reportAlive();
  }

  /** Makes the health service report {@code SERVING} if no service is named. */
  public void reportAlive() {
    health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, ServingStatus.SERVING);
  }

  /**
   * Sets whether this coordinator is ready, which the health service reports for every named
   * service.
   */
  public void ready(boolean ready) {
    isReady = ready;
    if (ready) {
      auth.caughtUp();
    }
    ServingStatus status = ready ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    for (ServerServiceDefinition service : server.getServices()) {
      health.setStatus(service.getServiceDescriptor().getName(), status);
    }
  }

  /** Notifies health watchers, cancels all calls and closes the port. */
  @Override
  public void close() {
    health.enterTerminalState();
    relay.close();
    server.shutdownNow();
    try {
      server.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    threads.shutdownNow();
  }
}
