package io.baton.cli;

import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Readiness;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.coordinator.memory.InMemoryCoordinator;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.operator.Operator;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Mode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A real coordinator and real agents in this process, connected over the loopback interface. */
final class LiveCluster implements AutoCloseable {
  private final ScheduledExecutorService coreThread = Executors.newSingleThreadScheduledExecutor();
  private final AgentRuntime runtime = new AgentRuntime();
  private final List<Agent> agents = new ArrayList<>();
  private final InMemoryCoordinator coordinator;
  private final CoordinatorCore core;
  private final Operator operator;
  private volatile OptionalLong stoppedAtNanos = OptionalLong.empty();

  LiveCluster() throws IOException {
    coordinator = new InMemoryCoordinator(coreThread, this::nanos, api -> api);
    core = coordinator.callOnCore(node -> node).join();
    var _ = coreThread.scheduleWithFixedDelay(core::tick, 0, 5, TimeUnit.MILLISECONDS);
    operator = Operator.builder(coordinator.endpoint()).timeout(Duration.ofMinutes(1)).connect();
    eventually(() -> !operator.cluster().hello().getClusterId().isEmpty());
  }

  static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1)).until(condition);
  }

  void createGroup(String name, Mode mode) {
    GroupSpec.Builder spec =
        GroupSpec.newBuilder().setMode(mode).setTtlMillis(30_000).setKeepaliveMillis(200);
    if (mode != Mode.MODE_ALL_ACTIVE) {
      spec.setGatherMillis(0);
    }
    operator.groups().create(name, spec.build());
  }

  /** Starts a member without waiting for it. */
  Agent start(String group, String id, UnaryOperator<AgentBuilder> settings) {
    Agent agent =
        settings
            .apply(
                Agent.builder()
                    .endpoints(coordinator.endpoint())
                    .runtime(runtime)
                    .group(group)
                    .member(id)
                    .readiness(Readiness.READY))
            .start();
    agents.add(agent);
    return agent;
  }

  /** Starts a member, and waits until it is ready and has started any lease that it was granted. */
  Agent join(String group, String id, UnaryOperator<AgentBuilder> settings) {
    Agent agent = start(group, id, settings);
    eventually(() ->
        operator.groups().members(group).stream()
            .anyMatch(member ->
                member.getId().equals(id)
                    && member.getExcludedBy().isEmpty()
                    && !member.getStarting()));
    return agent;
  }

  /** Stops the coordinator's clock, so that no session expires. */
  void stopTime() {
    stoppedAtNanos = OptionalLong.of(System.nanoTime());
  }

  private long nanos() {
    return stoppedAtNanos.orElseGet(System::nanoTime);
  }

  /** Adds a member that never renews its session, which is far cheaper than an agent. */
  void joinWithoutAgent(String group, String id) {
    long session = ((Outcome.Opened) apply(new AgentCommand.OpenSession(id, "", false))).session();
    var _ =
        apply(
            new AgentCommand.Join(
                session,
                group,
                id,
                id,
                "",
                List.of(),
                "",
                Map.of(),
                new MemberLocation(id, "", 1, ""),
                false,
                true,
                MemberReadiness.READY,
                0,
                true));
  }

  private Outcome.Result apply(Command command) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    coreThread.execute(
        () -> core.submit(CommandRequest.of(command), ResponseHandler.into(outcome)));
    return ((Outcome.Applied) outcome.orTimeout(1, TimeUnit.MINUTES).join()).result();
  }

  /** Returns the holders of all leases, ordered by group. */
  List<String> holders() {
    return operator.groups().leases("").stream().map(Lease::getMember).toList();
  }

  Operator operator() {
    return operator;
  }

  /** Runs a query of the coordinator's state on the core thread. */
  <T> T read(Function<ClusterState, T> query) {
    CompletableFuture<T> result = new CompletableFuture<>();
    coreThread.execute(
        () -> core.read(false, view -> query.apply(view.state()), ResponseHandler.into(result)));
    return result.orTimeout(1, TimeUnit.MINUTES).join();
  }

  String endpoint() {
    return coordinator.endpoint();
  }

  CommandRun baton(String line) {
    return CommandRun.of((line + " --timeout 1m -e " + coordinator.endpoint()).split(" "));
  }

  @Override
  public void close() {
    agents.forEach(Agent::close);
    runtime.close();
    operator.close();
    coordinator.close();
    coreThread.shutdownNow();
  }
}
