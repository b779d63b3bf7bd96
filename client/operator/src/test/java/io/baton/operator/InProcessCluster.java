package io.baton.operator;

import static io.baton.operator.OperatorAssertions.eventually;

import ch.qos.logback.classic.LoggerContext;
import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.coordinator.backup.OnlineBackupSource;
import io.baton.coordinator.logs.LogConfig;
import io.baton.coordinator.logs.LogLevels;
import io.baton.coordinator.logs.LogSetup;
import io.baton.coordinator.memory.InMemoryCoordinator;
import io.baton.coordinator.rpc.ApiServer;
import io.baton.coordinator.rpc.CoordinatorIdentity;
import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.rpc.LoggingEndpoint;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.security.AuditLog;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.CoordinatorCore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A cluster of one real coordinator in this process. The admin client uses a second API port in
 * front of the same core, because the port of {@link InMemoryCoordinator} has no TLS, log levels or
 * membership changes.
 */
final class InProcessCluster implements AutoCloseable {
  static final String ACTOR = "deployer";

  final RecordingVoters voters = new RecordingVoters();

  private final ScheduledExecutorService coreThread = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Agent> agents = new HashMap<>();
  private final List<Operator> operators = new ArrayList<>();
  private final InMemoryCoordinator coordinator;
  private final ApiServer adminPort;
  private final Operator observer;

  InProcessCluster() {
    this(TrustSettings.NONE);
  }

  InProcessCluster(TrustSettings trust) {
    try {
      coordinator = new InMemoryCoordinator(coreThread, System::nanoTime, api -> api);
      CoordinatorCore core = coordinator.callOnCore(node -> node).join();
      var _ = coreThread.scheduleWithFixedDelay(core::tick, 0, 5, TimeUnit.MILLISECONDS);
      adminPort = openAdminPort(core, trust);
    } catch (IOException e) {
      coreThread.shutdownNow();
      throw new UncheckedIOException(e);
    }
    observer = connect(Operator.builder(coordinator.endpoint()));
    eventually(() -> !observer.cluster().hello().getClusterId().isEmpty());
  }

  private ApiServer openAdminPort(CoordinatorCore core, TrustSettings trust) throws IOException {
    AuthInterceptor auth =
        new AuthInterceptor(trust, ClientLimits.DEFAULT, core::access, AuditLog.open());
    var logLevels =
        LogSetup.apply(
            new LoggerContext(),
            new LogConfig(
                LogLevels.parse("raft=warn"), false, LogConfig.DEFAULT_EVENTS_PER_SECOND));
    ApiServer server =
        ApiServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new CoordinatorIdentity("test", "n1", "test", 1_000),
            auth,
            core,
            new UnboundedQueue(coreThread),
            voters,
            new OnlineBackupSource("test", core, coreThread),
            System::currentTimeMillis,
            state -> "",
            List.of(new LoggingEndpoint("n1", auth, logLevels)));
    server.startServing();
    server.ready(true);
    return server;
  }

  String endpoint() {
    return "127.0.0.1:" + adminPort.port();
  }

  /** Returns a client without credentials, which is closed with the cluster. */
  Operator connect() {
    return connect(Operator.builder(endpoint()));
  }

  /** Returns a client with the credentials in a directory, which is closed with the cluster. */
  Operator connect(Path credentials) {
    return connect(Operator.builder(endpoint()).credentials(credentials));
  }

  private Operator connect(OperatorBuilder builder) {
    Operator operator = builder.name(ACTOR).timeout(Duration.ofSeconds(30)).connect();
    operators.add(operator);
    return operator;
  }

  /** Starts a ready member, and waits until it has joined the group. */
  Agent join(String group, String member) {
    Agent agent =
        Agent.builder()
            .endpoints(coordinator.endpoint())
            .group(group)
            .member(member)
            .readiness(Readiness.READY)
            .closeTimeout(Duration.ofSeconds(3))
            .start();
    agents.put(member, agent);
    GroupAdmin groups = observer.groups();
    eventually(() -> groups.members("").stream().anyMatch(each -> each.getId().equals(member)));
    return agent;
  }

  Agent member(String id) {
    return Objects.requireNonNull(agents.get(id));
  }

  @Override
  public void close() {
    agents.values().forEach(Agent::close);
    operators.forEach(Operator::close);
    adminPort.close();
    coordinator.close();
    coreThread.shutdownNow();
  }

  private record UnboundedQueue(Executor thread) implements CoreQueue {
    @Override
    public boolean offer(Runnable work) {
      thread.execute(work);
      return true;
    }

    @Override
    public void execute(Runnable work) {
      thread.execute(work);
    }
  }
}
