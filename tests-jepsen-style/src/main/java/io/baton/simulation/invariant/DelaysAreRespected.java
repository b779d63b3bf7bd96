package io.baton.simulation.invariant;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import io.baton.simulation.tracking.PendingHandovers;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that configured delays are respected. A delay that the state machine started must not end early, even across leader changes. A slot must not be granted during its lock delay, and no optional move may start during the cool-down after a failover.
 */
public final class DelaysAreRespected extends Invariant {
  /**
   * The tolerance for clocks, which run up to 0.5% fast.
   */
  private static final double FAST = 0.99;

  /**
   * The time at which each revision was first applied.
   */
  private final Map<Long, Long> happenedAt = new HashMap<>();

  private final Map<SimSlot, Long> freeFrom = new HashMap<>();
  private final Map<String, Long> movesFrom = new HashMap<>();
  private final Map<SimSlot, Long> lost = new HashMap<>();
  private final PendingHandovers unfinished = new PendingHandovers();

  /**
   * The member that originally lost each slot that is being handed over. If a successor fails before it becomes active, the loss is still attributed to that member.
   */
  private final Map<SimSlot, Loss> losses = new HashMap<>();

  private record Loss(String member, long epoch) {}

  /**
   * The revision at which a slot that a member lost was last granted again after a failure, by group and member.
   */
  private final Map<String, Map<String, Long>> failures = new HashMap<>();

  /**
   * Checks a command that a leader adds to a round.
   */
  public void proposed(Command command, ClusterState state, SimulatedCluster world) {
    if (command instanceof LeaderCommand.WaitOver over && world.withinDrift()) {
      for (PendingDelay wait : state.waits()) {
        if (wait.revision() == over.revision() && wait.kind() == over.kind()) {
          judge(wait, world);
        }
      }
    }
  }

  private void judge(PendingDelay wait, SimulatedCluster world) {
    long begun = happenedAt.getOrDefault(wait.revision(), 0L);
    long waited = world.scheduler().now() - begun;
    world.covered(CoverageCase.WAIT_OVER);
    if (waited < wait.millis() * SimScheduler.MILLI * FAST) {
      violated("the leader proposed to end " + wait + " after only " + waited / SimScheduler.MILLI + " ms");
    }
  }

  /**
   * Checks a history event when it is first applied.
   * @param spec the spec of the event's group
   */
  public void happened(HistoryEvent event, GroupSpec spec, SimulatedCluster world) {
    long now = world.scheduler().now();
    happenedAt.put(event.revision(), now);
    SimSlot slot = new SimSlot(event.group(), event.slot());
    switch (event.type()) {
      case LEASE_ENDED -> ended(event, slot, now + part(spec.failover().lockDelayMillis()));
      case LEASE_GRANTED -> granted(event, slot, spec, world);
      case LEASE_STARTED -> losses.remove(slot);
      case LEASE_REVOKED, LEASE_RELEASE_REQUESTED -> {
        if (LeaseMoveClassifier.begins(event)) {
          moved(event, world);
        }
      }
      case GROUP_REMOVED -> removed(event.group());
      default -> {}
    }
    unfinished.happened(event);
  }

  private static long part(long millis) {
    return (long) (millis * SimScheduler.MILLI * FAST);
  }

  private void ended(HistoryEvent event, SimSlot slot, long until) {
    freeFrom.remove(slot);
    lost.put(slot, event.epoch());
    boolean unsure = event.cause() == Cause.SESSION_EXPIRED || event.cause() == Cause.FORCED;
    if (unsure) {
      freeFrom.put(slot, until);
    }
  }

  private void granted(HistoryEvent event, SimSlot slot, GroupSpec spec, SimulatedCluster world) {
    long now = world.scheduler().now();
    Long from = freeFrom.remove(slot);
    world.covered(CoverageCase.GRANTED_AFTER_LOCK_DELAY, from != null);
    if (from != null && now < from && world.withinDrift()) {
      violated(slot + " was granted " + (from - now) / SimScheduler.MILLI + " ms before the end of its lock delay");
    }
    String previous = event.details().getOrDefault("previous", "");
    if (!previous.isEmpty()) {
      losses.putIfAbsent(slot, new Loss(previous, lost.getOrDefault(slot, Long.MAX_VALUE)));
    }
    Cause cause = event.cause();
    boolean begins = !unfinished.isApproved(slot) && mayBegin(unfinished.before(slot));
    if (cause != null && cause.isFailure() && begins) {
      failed(event, slot, now + part(spec.failover().coolDownMillis()));
    }
  }

  /**
   * Returns whether a grant can start a new cool-down. A grant that continues an unfinished handover cannot.
   */
  private static boolean mayBegin(PendingHandovers.@Nullable Why before) {
    return before == null || before == PendingHandovers.Why.FREE;
  }

  /**
   * Starts the cool-down after a failure. A member that loses several slots, at once or in sequence, fails only once. This check does not track when that failure ends: a later loss may belong to it, or may be a new failure with a shorter cool-down if the spec has changed. In that case the earlier end is used.
   */
  private void failed(HistoryEvent event, SimSlot slot, long until) {
    Loss loss = losses.getOrDefault(slot, new Loss("", Long.MAX_VALUE));
    boolean covered = isCovered(event.group(), loss.member(), loss.epoch());
    failures
        .computeIfAbsent(event.group(), g -> new HashMap<>())
        .put(loss.member(), event.revision());
    if (covered) {
      movesFrom.merge(event.group(), until, Math::min);
    } else {
      movesFrom.put(event.group(), until);
    }
  }

  private boolean isCovered(String group, String member, long epoch) {
    return epoch < failures.getOrDefault(group, Map.of()).getOrDefault(member, 0L);
  }

  private void moved(HistoryEvent event, SimulatedCluster world) {
    boolean goesOn = isCovered(event.group(), event.member(), event.epoch());
    boolean couldWait =
        event.cause() == Cause.FAILBACK
            || event.cause() == Cause.REBALANCED
            || (event.cause() == Cause.UNHEALTHY && !goesOn);
    long from = movesFrom.getOrDefault(event.group(), 0L);
    world.covered(CoverageCase.MOVED_AFTER_COOL_DOWN, couldWait && from > 0);
    if (couldWait && world.scheduler().now() < from && world.withinDrift()) {
      violated(
          "the lease of " + event.member() + " was moved (" + event.cause() + ") " + (from - world.scheduler().now()) / SimScheduler.MILLI + " ms before the end of the cool-down");
    }
  }

  private void removed(String group) {
    freeFrom.keySet().removeIf(slot -> slot.group().equals(group));
    losses.keySet().removeIf(slot -> slot.group().equals(group));
    movesFrom.remove(group);
    failures.remove(group);
  }
}
