package io.baton.simulation.node;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.DrainOrder;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the administrator of the groups, who drains members, hosts and zones, pauses groups,
 * revokes leases, and periodically checks whether a group is waiting for a decision.
 */
public final class SimAdministrator {
  private static final long REVIEW_INTERVAL_NANOS = 7 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final HandoverOperator handovers;

  public SimAdministrator(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.handovers = new HandoverOperator(cluster);
  }

  public HandoverOperator handovers() {
    return handovers;
  }

  /** Starts the periodic review of the groups. */
  public void begin() {
    cluster
        .scheduler()
        .after(
            REVIEW_INTERVAL_NANOS,
            () -> {
              ClusterState state = randomState();
              if (state != null) {
                state.groups().values().forEach(group -> review(state, group));
              }
              begin();
            });
  }

  /** Returns whether the group waits for an operator to declare its last holder dead. */
  public boolean waitsForDeadHolder(String name) {
    ClusterState state = randomState();
    Group group = state == null ? null : state.groups().get(name);
    return state != null && group != null && waitsForDeadHolder(state, group);
  }

  private boolean waitsForDeadHolder(ClusterState state, Group group) {
    PeerAgreement agreement = state.agreement(group.info().name());
    return agreement != null
        && agreement.mayBeRunningWithoutLease(group)
        && isDead(agreement.holder());
  }

  private void review(ClusterState state, Group group) {
    String name = group.info().name();
    handovers.review(group);
    if (waitsForDeadHolder(state, group)) {
      cluster.recordCase(CoverageCase.HOLDER_VOUCHED_DEAD);
      cluster.operator().sendWithRetries(new OperatorCommand.Failover(name, 0, "", true, false));
    }
    if (group.info().operating().isFlapping()) {
      cluster.operator().sendWithRetries(new OperatorCommand.Acknowledge(name));
    }
    DrainOrder drains = new DrainOrder(state);
    if (group.slots().values().stream().anyMatch(s -> drains.waitsFor(group, s.lease()) != null)) {
      cluster.coverage().recordRule(FailoverRule.NOT_ITS_TURN);
    }
    for (Map.Entry<Slot, FailoverRule> each :
        PlacementExplanation.heldBack(state, group).entrySet()) {
      cluster.coverage().recordRule(each.getValue());
      if (each.getValue() == FailoverRule.MANUAL
          || each.getValue() == FailoverRule.OBSERVE
          || each.getValue() == FailoverRule.CROSS_ZONE) {
        cluster
            .operator()
            .sendWithRetries(
                new OperatorCommand.Failover(name, each.getKey().index(), "", false, false));
      }
    }
  }

  /**
   * Returns whether the holder's process is really dead, as an operator would verify on the
   * machine.
   */
  private boolean isDead(Peer holder) {
    return cluster.agents().stream().noneMatch(agent -> agent.isAlive(holder.incarnation()));
  }

  /**
   * Returns the state of a random coordinator, which may be stale, or null if that coordinator is
   * not running.
   */
  private @Nullable ClusterState randomState() {
    List<SimCoordinator> all = cluster.coordinators();
    SimCoordinator coordinator = all.get(random.nextInt(all.size()));
    return coordinator.process().isRunning() ? coordinator.state() : null;
  }

  // ------------------------------------------------------------------ actions triggered by faults

  public void drain(SimAgent agent, long nanos) {
    String group = agent.randomGroup();
    drain(group, agent, true, durationMillis(nanos));
    cluster.scheduler().after(nanos, () -> drain(group, agent, false, 0));
  }

  private void drain(String group, SimAgent agent, boolean drained, long millis) {
    cluster
        .operator()
        .sendWithRetries(new OperatorCommand.DrainMember(group, agent.member(), drained, millis));
  }

  public void drainHost(SimAgent agent, long nanos) {
    drainHost(agent.host(), true, durationMillis(nanos), parallel(nanos));
    cluster.scheduler().after(nanos, () -> drainHost(agent.host(), false, 0, 0));
  }

  private void drainHost(String host, boolean drained, long millis, int parallel) {
    cluster
        .operator()
        .sendWithRetries(new OperatorCommand.DrainHost(host, drained, millis, parallel));
  }

  public void drainZone(SimAgent agent, long nanos) {
    drainZone(agent.zone(), true, durationMillis(nanos), parallel(nanos));
    cluster.scheduler().after(nanos, () -> drainZone(agent.zone(), false, 0, 0));
  }

  private void drainZone(String zone, boolean drained, long millis, int parallel) {
    if (cluster.has(Feature.ZONES) && !zone.isEmpty()) {
      cluster
          .operator()
          .sendWithRetries(new OperatorCommand.DrainZone(zone, drained, millis, parallel));
    }
  }

  /**
   * Returns the duration of a drain, or 0 for none. A third of the drains end by themselves before
   * the undrain.
   */
  private static long durationMillis(long faultNanos) {
    long millis = faultNanos / SimScheduler.MILLI;
    return millis % 3 == 0 ? millis * 3 / 4 : 0;
  }

  /** Lets a quarter of the drains move two groups at once. */
  private static int parallel(long faultNanos) {
    return faultNanos / SimScheduler.MILLI % 4 == 0 ? 2 : 0;
  }

  /**
   * Pauses a random group or the whole cluster. The pause either expires on its own or is ended by
   * a resume command.
   */
  public void pause(long nanos) {
    String group = random.nextInt(3) == 0 ? "" : randomGroup();
    boolean expires = random.nextBoolean();
    long millis = expires ? nanos / SimScheduler.MILLI : 0;
    cluster.operator().sendWithRetries(new OperatorCommand.Pause(group, millis));
    if (!expires) {
      cluster.scheduler().after(nanos, () -> resume(group));
    }
  }

  private void resume(String group) {
    cluster.operator().sendWithRetries(new OperatorCommand.Resume(group));
  }

  /** Requests a failover of a random slot regardless of its state. Usually the slot needs none. */
  public void failover() {
    String group = randomGroup();
    String to = random.nextBoolean() ? "" : randomMember();
    cluster
        .operator()
        .sendWithRetries(new OperatorCommand.Failover(group, randomSlot(group), to, false, false));
  }

  public void revoke() {
    String group = randomGroup();
    cluster.operator().sendWithRetries(new OperatorCommand.Revoke(group, randomSlot(group), ""));
  }

  /**
   * Requests a switchover of a random slot. Sometimes names a target, which may not be ready yet,
   * and a time to wait for it.
   */
  public void switchover(boolean force) {
    String group = randomGroup();
    boolean named = random.nextBoolean();
    long waitMillis = named ? random.nextInt(5_000) : 0;
    String to = named ? randomMember() : "";
    cluster
        .operator()
        .sendWithRetries(
            new OperatorCommand.Switchover(group, randomSlot(group), "", to, waitMillis, force));
  }

  /** Undrains all members, hosts and zones, and resumes all groups. */
  public void undoDrainsAndPauses() {
    for (SimAgent each : cluster.agents()) {
      if (!each.host().isEmpty()) {
        each.groups().forEach(group -> drain(group, each, false, 0));
        drainHost(each.host(), false, 0, 0);
        drainZone(each.zone(), false, 0, 0);
      }
    }
    cluster.groups().forEach(this::resume);
    resume("");
  }

  private String randomGroup() {
    return cluster.groups().get(random.nextInt(cluster.groups().size()));
  }

  private String randomMember() {
    return cluster.agents().get(random.nextInt(cluster.agents().size())).member();
  }

  private int randomSlot(String name) {
    ClusterState state = randomState();
    Group group = state == null ? null : state.group(name);
    List<Integer> slots = group == null ? List.of() : List.copyOf(group.slots().keySet());
    return slots.isEmpty() ? 0 : slots.get(random.nextInt(slots.size()));
  }
}
