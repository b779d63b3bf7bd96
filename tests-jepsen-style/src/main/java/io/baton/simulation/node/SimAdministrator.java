package io.baton.simulation.node;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.HostDrainOrder;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the administrator of the groups, who drains members and hosts, pauses groups, revokes leases, and periodically checks whether a group is waiting for a decision.
 */
public final class SimAdministrator {
  private static final long LOOKS_EVERY = 7 * SimScheduler.SECOND;

  private final SimulatedCluster world;
  private final RandomGenerator random;
  private final HandoverOperator handovers;

  public SimAdministrator(SimulatedCluster world) {
    this.world = world;
    this.random = world.random();
    this.handovers = new HandoverOperator(world);
  }

  public HandoverOperator handovers() {
    return handovers;
  }

  /**
   * Starts the periodic review of the groups.
   */
  public void begin() {
    world
        .scheduler()
        .after(
            LOOKS_EVERY,
            () -> {
              ClusterState state = someState();
              if (state != null) {
                state.groups().values().forEach(group -> decide(state, group));
              }
              begin();
            });
  }

  private void decide(ClusterState state, Group group) {
    String name = group.info().name();
    handovers.review(group);
    PeerAgreement agreement = state.agreement(name);
    if (agreement != null && agreement.isOpen(group) && isDead(agreement.holder())) {
      world.covered(CoverageCase.HOLDER_VOUCHED_DEAD);
      world.operator().insist(new OperatorCommand.Failover(name, 0, "", true));
    }
    if (group.info().operating().flapping()) {
      world.operator().insist(new OperatorCommand.Acknowledge(name));
    }
    HostDrainOrder drains = new HostDrainOrder(state);
    if (group.slots().values().stream().anyMatch(s -> drains.waitsFor(group, s.lease()) != null)) {
      world.coverage().met(FailoverRule.NOT_ITS_TURN);
    }
    for (Map.Entry<Slot, FailoverRule> each :
        PlacementExplanation.heldBack(state, group).entrySet()) {
      world.coverage().met(each.getValue());
      if (each.getValue() == FailoverRule.MANUAL || each.getValue() == FailoverRule.OBSERVE) {
        world
            .operator()
            .insist(new OperatorCommand.Failover(name, each.getKey().index(), "", false));
      }
    }
  }

  /**
   * Returns whether the holder's process is really dead, as an operator would verify on the machine.
   */
  private boolean isDead(Peer holder) {
    return world.agents().stream().noneMatch(agent -> agent.isAlive(holder.incarnation()));
  }

  /**
   * Returns the state of a random coordinator, which may be stale, or null if that coordinator is not running.
   */
  private @Nullable ClusterState someState() {
    List<SimCoordinator> all = world.coordinators();
    SimCoordinator one = all.get(random.nextInt(all.size()));
    return one.life().running() ? one.state() : null;
  }

  // ------------------------------------------------------------------ actions triggered by faults

  public void drain(SimAgent agent, long nanos) {
    drain(agent, true);
    world.scheduler().after(nanos, () -> drain(agent, false));
  }

  private void drain(SimAgent agent, boolean drained) {
    world
        .operator()
        .insist(new OperatorCommand.DrainMember(agent.group(), agent.member(), drained));
  }

  public void drainHost(SimAgent agent, long nanos) {
    drainHost(agent.host(), true);
    world.scheduler().after(nanos, () -> drainHost(agent.host(), false));
  }

  private void drainHost(String host, boolean drained) {
    world.operator().insist(new OperatorCommand.DrainHost(host, drained));
  }

  /**
   * Pauses a random group or the whole cluster. The pause either expires on its own or is ended by a resume command.
   */
  public void pause(long nanos) {
    String group = random.nextInt(3) == 0 ? "" : anyGroup();
    boolean byItself = random.nextBoolean();
    long millis = byItself ? nanos / SimScheduler.MILLI : 0;
    world.operator().insist(new OperatorCommand.Pause(group, millis));
    if (!byItself) {
      world.scheduler().after(nanos, () -> resume(group));
    }
  }

  private void resume(String group) {
    world.operator().insist(new OperatorCommand.Resume(group));
  }

  /**
   * Requests a failover of a random slot regardless of its state. Usually the slot needs none.
   */
  public void failover() {
    String group = anyGroup();
    String to = random.nextBoolean() ? "" : anyMember();
    world.operator().insist(new OperatorCommand.Failover(group, anySlot(group), to, false));
  }

  public void revoke() {
    String group = anyGroup();
    world.operator().insist(new OperatorCommand.Revoke(group, anySlot(group), ""));
  }

  /**
   * Requests a switchover of a random slot. Sometimes names a target, which may not be ready yet, and a time to wait for it.
   */
  public void switchover(boolean force) {
    String group = anyGroup();
    boolean named = random.nextBoolean();
    long patience = named ? random.nextInt(5_000) : 0;
    String to = named ? anyMember() : "";
    world
        .operator()
        .insist(
            new OperatorCommand.Switchover(
                group,
                anySlot(group),
                "",
                to,
                patience,
                force && world.versions().clusterLevel() >= FeatureLevel.THIRD));
  }

  /**
   * Undrains all members and hosts, and resumes all groups.
   */
  public void tidyUp() {
    for (SimAgent each : world.agents()) {
      if (!each.host().isEmpty()) {
        drain(each, false);
        drainHost(each.host(), false);
      }
    }
    world.groups().forEach(this::resume);
    resume("");
  }

  private String anyGroup() {
    return world.groups().get(random.nextInt(world.groups().size()));
  }

  private String anyMember() {
    return world.agents().get(random.nextInt(world.agents().size())).member();
  }

  private int anySlot(String name) {
    ClusterState state = someState();
    Group group = state == null ? null : state.group(name);
    List<Integer> slots = group == null ? List.of() : List.copyOf(group.slots().keySet());
    return slots.isEmpty() ? 0 : slots.get(random.nextInt(slots.size()));
  }
}
