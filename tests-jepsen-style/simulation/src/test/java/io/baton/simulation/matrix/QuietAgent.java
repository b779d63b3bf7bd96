package io.baton.simulation.matrix;

import static io.baton.simulation.matrix.QuietCluster.GROUP;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.DriverRules;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.protocol.WorkFacts;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.files.internal.fitness.Condition;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.WireRoundTrip;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** One process of a member: the real core, whose messages pass the real codecs in a millisecond. */
final class QuietAgent implements CoreEffects {
  private final Machine machine;
  private final QuietCluster cluster;
  private final String incarnation;
  private final AgentCore core;
  private final Service service;
  private final Alarm alarm;
  private final Set<String> conditionKeys = new HashSet<>();
  private CoordinatorApi.AgentConnection connection;
  private Runnable onClosed = () -> {};
  private boolean dead;

  QuietAgent(Machine machine, QuietAgent predecessor) {
    this.machine = machine;
    this.cluster = machine.cluster;
    this.incarnation = machine.id + "-" + cluster.millis();
    boolean sharded = machine.way == Way.SLOTS;
    var member =
        new MemberConfig(
            GROUP,
            machine.id,
            incarnation,
            "directory-of-" + machine.id,
            predecessor == null ? List.of() : List.of(predecessor.incarnation),
            "",
            Map.of(),
            new ReportedLocation(machine.id, "", 1, ""),
            Readiness.SYNCING,
            sharded,
            sharded,
            false,
            null,
            DurationVariable.ROLLOUT_TRIAL.defaultValue().toNanos());
    long closeNanos = CoreConfig.DEFAULT_CLOSE_TIMEOUT;
    var config =
        new CoreConfig(
            incarnation, List.of("c:7000"), List.of(member), 0, false, closeNanos, false, false);
    core =
        new AgentCore(config, new SplittableRandom(1), WorkFacts.NONE, Connections.UNKNOWN, this);
    alarm = new Alarm(cluster.scheduler, () -> drive(AgentCore::tick));
    service =
        machine.way.mode == null
            ? new JavaService(machine, this)
            : new SupervisedService(machine, this);
    drive(AgentCore::start);
    service.start();
    after(1, () -> drive((agent, now) -> agent.setReadiness(now, GROUP, Readiness.READY, "")));
    stepLater();
  }

  private void stepLater() {
    after(
        QuietCluster.STEP_MILLIS - cluster.millis() % QuietCluster.STEP_MILLIS,
        () -> {
          service.step();
          stepLater();
        });
  }

  long nanos() {
    return cluster.scheduler.now() + 1;
  }

  /** Runs a task of this process later, unless the process has died by then. */
  void after(long millis, Runnable task) {
    cluster.after(
        millis,
        () -> {
          if (!dead) {
            task.run();
          }
        });
  }

  void drive(BiConsumer<AgentCore, AgentInstant> input) {
    after(
        0,
        () -> {
          input.accept(core, new AgentInstant(nanos(), 0));
          alarm.set(DriverRules.DEFAULT.nextWake(core, nanos(), false));
        });
  }

  /** Sets or clears a condition, if that is a change. */
  void setOnce(String key, boolean present, Condition condition) {
    if (present ? conditionKeys.add(key) : conditionKeys.remove(key)) {
      List<Condition> conditions = present ? List.of(condition) : List.of();
      drive((agent, now) -> agent.setConditions(now, GROUP, key, conditions));
    }
  }

  void returnFrom(CallbackType callback, LeaseLifecycle lease, String error) {
    drive((agent, now) ->
        agent.onCallbackReturned(now, GROUP, lease.slot(), lease.epoch(), callback, error));
  }

  void close(Runnable then) {
    onClosed = then;
    drive(AgentCore::close);
  }

  void die() {
    dead = true;
  }

  @Override
  public void openStream(long number, String address, OutboundMessage.Open open) {
    WireRoundTrip wire = new WireRoundTrip(cluster.core);
    AgentStream stream =
        new AgentStream() {
          @Override
          public void send(ToAgent message) {
            InboundMessage inbound = WireRoundTrip.decodeToAgent(wire.encodeToAgent(message));
            after(1, () -> drive((agent, now) -> agent.onMessage(now, number, inbound)));
          }

          @Override
          public void close(RequestFailure why) {
            var reason = new StreamCloseReason.Broken(why.toString());
            drive((agent, now) -> agent.onStreamClosed(now, number, reason));
          }
        };
    var request = WireRoundTrip.decodeOpen(WireRoundTrip.encodeFromAgent(open));
    cluster.inCoordinator(() -> connection = cluster.core.open(request.withRelay(true), stream));
  }

  @Override
  public void send(long number, OutboundMessage message) {
    var request = WireRoundTrip.decodeFromAgent(WireRoundTrip.encodeFromAgent(message));
    cluster.inCoordinator(() -> connection.received(request));
  }

  @Override
  public void runOnActive(List<LeaseLifecycle> leases) {
    after(0, () -> service.onActive(leases));
  }

  @Override
  public void runOnPassive(List<LeaseLifecycle> leases, Cause cause) {
    after(0, () -> service.onPassive(leases, cause));
  }

  @Override
  public void interrupt(LeaseLifecycle lease) {
    after(0, service::interrupt);
  }

  @Override
  public void closed() {
    after(0, onClosed);
  }

  @Override
  public void log(String line) {
    cluster.trace(machine.id + ": " + line);
  }

  @Override
  public void closeStream(long number) {}

  @Override
  public void runEmergencyHook(LeaseLifecycle lease) {}

  @Override
  public void halt(LeaseLifecycle lease) {}

  @Override
  public void requestPromise(long number, PeerMember peer, PromiseRequest request) {}

  @Override
  public void phaseChanged(LeaseLifecycle lease) {}

  @Override
  public void groupJoined(String group) {}

  @Override
  public void viewChanged(String group, int slots, List<ActiveMember> active) {}

  @Override
  public void reportProblem(String group, AgentProblem problem) {}
}
