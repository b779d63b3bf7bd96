package io.baton.simulation.tracking;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.CloseReportsNoFalseStop;
import io.baton.simulation.invariant.ForcedStopIsNeverClean;
import io.baton.simulation.invariant.HandoversWaitForTheHolder;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.MinimalAgentsAreRevoked;
import io.baton.simulation.invariant.StoppedEpochIsNeverRevived;
import io.baton.simulation.invariant.StoppingWorkIsCovered;
import io.baton.simulation.invariant.StoppingWorkIsNotInterrupted;
import io.baton.simulation.invariant.SuccessorWaitsForTheWork;
import io.baton.simulation.invariant.ValidLeaseIsCovered;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.platform.SimScheduler;
import io.baton.testing.checks.RunsOnce;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each lease through the history and in its holder's process, and forwards its events to the
 * invariants for graceful handovers.
 */
public final class ReleaseTracker {
  /** A release that lasts this many TTLs could not have finished under a revocation. */
  private static final int MANY_TTLS = 3;

  private final SimulatedCluster cluster;
  private final StoppingWorkIsCovered covered;
  private final HandoversWaitForTheHolder waiting = new HandoversWaitForTheHolder();
  private final StoppingWorkIsNotInterrupted leftAlone = new StoppingWorkIsNotInterrupted();
  private final SuccessorWaitsForTheWork overlaps = new SuccessorWaitsForTheWork();
  private final StoppedEpochIsNeverRevived revival = new StoppedEpochIsNeverRevived();
  private final MinimalAgentsAreRevoked minimalAgents = new MinimalAgentsAreRevoked();
  private final CloseReportsNoFalseStop closes = new CloseReportsNoFalseStop();
  private final ForcedStopIsNeverClean stops = new ForcedStopIsNeverClean();
  private final Map<Long, LeaseHistory> leases = new HashMap<>();
  private final Map<Long, LeaseHistory> held = new LinkedHashMap<>();
  private final Map<String, GroupSpec> specs = new HashMap<>();

  /** The sessions of agents that do not handle release requests. */
  private final Set<Long> minimalSessions = new HashSet<>();

  public ReleaseTracker(SimulatedCluster cluster, ValidLeaseIsCovered leaseValidity) {
    this.cluster = cluster;
    this.covered = new StoppingWorkIsCovered(leaseValidity);
  }

  public List<Invariant> invariants() {
    return List.of(revival, closes, minimalAgents, covered, overlaps, waiting, leftAlone, stops);
  }

  // ------------------------------------------------------------------ the history

  /** Returns the lease with this epoch, or null if it was never granted or has ended. */
  public @Nullable LeaseHistory held(long epoch) {
    return held.get(epoch);
  }

  /** Returns whether {@code hold-if-fenced} has ever applied to the lease with this epoch. */
  public boolean wasFenced(long epoch) {
    return Objects.requireNonNull(leases.get(epoch)).fenced;
  }

  /** Records a command that an operator sends. Each command has a unique actor name. */
  public void onCommandSent(String actor, Command command) {
    waiting.onCommandSent(actor, command);
  }

  /**
   * Handles a history event when it is first applied.
   *
   * @param state the state after the event's round
   */
  public void onEvent(HistoryEvent event, ClusterState state) {
    LeaseHistory lease = held.get(event.epoch());
    Group group = state.group(event.group());
    switch (event.type()) {
      case GROUP_CREATED, GROUP_CHANGED -> onSpecChanged(group);
      case MEMBER_JOINED, READINESS_CHANGED -> waiting.onReadinessChanged(event);
      case LEASE_GRANTED -> onLeaseGranted(new LeaseHistory(event));
      case LEASE_RESUMED ->
          onLeaseGranted(Objects.requireNonNull(leases.get(event.epoch())).resumedBy(event));
      default -> {
        if (lease != null) {
          onLeaseEvent(event, lease);
        }
      }
    }
  }

  /** Ends all leases, and continues from a restored backup. */
  public void onRestored(ClusterState restored) {
    held.values().forEach(lease -> lease.ended = true);
    held.clear();
    restored.groups().values().forEach(this::onSpecChanged);
  }

  private void onSpecChanged(@Nullable Group group) {
    if (group != null) {
      specs.put(group.info().name(), group.info().spec());
      held.values().forEach(this::recordPolicy);
    }
  }

  private void onLeaseGranted(LeaseHistory lease) {
    leases.put(lease.epoch, lease);
    held.put(lease.epoch, lease);
    recordPolicy(lease);
  }

  private void recordPolicy(LeaseHistory lease) {
    lease.fenced |=
        spec(lease).failover().onCoordinatorLoss() == FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED;
  }

  private GroupSpec spec(LeaseHistory lease) {
    return specs.getOrDefault(lease.slot.group(), GroupSpec.DEFAULT);
  }

  private void onLeaseEvent(HistoryEvent event, LeaseHistory lease) {
    if (LeaseMoveClassifier.startsMove(event) && minimalSessions.contains(lease.session)) {
      minimalAgents.onMoveStarted(event, lease, cluster);
    }
    switch (event.type()) {
      case LEASE_STARTED -> lease.started = true;
      case SWITCHOVER_PLANNED -> waiting.onSwitchoverPlanned(event);
      case LEASE_RELEASE_REQUESTED -> onReleaseRequested(event.cause(), lease);
      case RELEASE_PROGRESSED -> lease.changedAt = cluster.scheduler().now();
      case LEASE_RELEASE_OVERDUE, LEASE_RELEASE_STALLED -> {
        waiting.onDeadlineMissed(event, lease, spec(lease), cluster);
        lease.changedAt = cluster.scheduler().now();
        if (lease.work != null) {
          lease.work.overdue = true;
        }
      }
      case LEASE_RELEASE_ABORTED -> {
        if (LeaseMoveClassifier.withdrawsRequest(event)) {
          waiting.onRequestWithdrawn(event, lease, spec(lease), cluster);
          lease.release = null;
          lease.changedAt = cluster.scheduler().now();
        }
      }
      case LEASE_REVOKED -> onLeaseRevoked(event, lease);
      case LEASE_ENDED -> onLeaseEnded(event, lease);
      default -> {}
    }
  }

  private void onReleaseRequested(@Nullable ChangeCause cause, LeaseHistory lease) {
    lease.release = cause;
    lease.changedAt = cluster.scheduler().now();
    cluster.recordCase(CoverageCase.RELEASE_REQUESTED, LeaseMoveClassifier.isPlanned(cause));
  }

  private void onLeaseRevoked(HistoryEvent event, LeaseHistory lease) {
    GroupSpec spec = spec(lease);
    boolean handlesRequests = !minimalSessions.contains(lease.session);
    waiting.onLeaseRevoked(event, lease, handlesRequests, spec, cluster);
    String trigger = LeaseMoveClassifier.trigger(event);
    long millis = (cluster.scheduler().now() - lease.changedAt) / SimScheduler.MILLI;
    if (trigger.equals(ChangeCause.STOPPED.name()) && millis > MANY_TTLS * spec.ttlMillis()) {
      cluster.recordCase(
          CoverageCase.WAITED_MANY_TTLS, LeaseMoveClassifier.isPlanned(lease.release));
      cluster.recordCase(CoverageCase.RESIGNED_SLOWLY, lease.release == ChangeCause.RESIGNED);
      cluster.recordCase(CoverageCase.CLOSED_SLOWLY, lease.release == ChangeCause.LEFT);
    }
    cluster.recordCase(
        CoverageCase.EXPIRED_DURING_REQUEST, trigger.equals(ChangeCause.SESSION_EXPIRED.name()));
    cluster.recordCase(CoverageCase.SERVICE_FAILED, event.cause() == ChangeCause.SERVICE_FAILED);
    lease.revoked = true;
    lease.revocation = new RunsOnce.Revocation(String.valueOf(event.cause()), trigger);
  }

  private void onLeaseEnded(HistoryEvent event, LeaseHistory lease) {
    lease.ended = true;
    held.remove(lease.epoch);
    stops.onLeaseEnded(event, lease, cluster);
    for (SimMembership each : cluster.memberships(lease.slot.group())) {
      SimAgent agent = each.agent();
      LeaseWork work = agent.process().alive() ? each.work().of(lease.epoch) : null;
      if (work != null) {
        covered.check(agent, work, lease, cluster);
      }
    }
  }

  // ------------------------------------------------------------------ agents

  public void onStreamAccepted(long session, SimAgent agent) {
    if (!agent.handlesReleaseRequests()) {
      minimalSessions.add(session);
    }
  }

  /** Handles a call to {@code onActive}. */
  public void onActive(SimAgent agent, LeaseWork work) {
    LeaseHistory lease = historyOf(work);
    lease.work = work;
    for (SimAgent other : cluster.agents()) {
      if (other != agent && other.process().alive()) {
        for (LeaseWork theirs : other.unfinishedWork()) {
          if (historyOf(theirs).slot.equals(lease.slot)) {
            covered.onSuccessorStarted(other, theirs, historyOf(theirs), agent, cluster);
          }
        }
        checkOverlaps(other, agent, lease);
      }
    }
  }

  private void checkOverlaps(SimAgent other, SimAgent successor, LeaseHistory granted) {
    long now = cluster.scheduler().now();
    RunsOnce.Period started = new RunsOnce.Period(successor.id(), granted.epoch, now, now + 1);
    for (SimMembership membership : other.memberships()) {
      for (LeaseWork work : membership.work().running()) {
        LeaseHistory lease = historyOf(work);
        if (lease.slot.equals(granted.slot) && lease.epoch < granted.epoch) {
          overlaps.onOverlap(other, work, lease, started, cluster);
        }
      }
    }
  }

  public void onAgentStep(SimAgent agent) {
    for (LeaseWork work : agent.unfinishedWork()) {
      revival.check(agent, work);
      if (work.lifecycle.phase() == LeaseLifecycle.Phase.STOPPING) {
        covered.check(agent, work, historyOf(work), cluster);
        leftAlone.check(agent, work, historyOf(work));
      }
    }
  }

  public void onInterrupted(SimAgent agent, LeaseWork work) {
    leftAlone.onInterrupted(agent, work, historyOf(work), cluster);
  }

  public void onSent(SimAgent agent, OutboundMessage message) {
    closes.onSent(agent, message);
  }

  private LeaseHistory historyOf(LeaseWork work) {
    LeaseHistory lease = leases.get(work.epoch());
    if (lease == null) {
      throw new IllegalStateException("epoch " + work.epoch() + " was never granted");
    }
    return lease;
  }
}
