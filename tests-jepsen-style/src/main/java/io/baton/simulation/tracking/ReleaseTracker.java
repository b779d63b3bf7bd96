package io.baton.simulation.tracking;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.AbortRestoresTheHolder;
import io.baton.simulation.invariant.CloseReportsNoFalseStop;
import io.baton.simulation.invariant.ForcedStopIsNeverClean;
import io.baton.simulation.invariant.HandoversWaitForTheHolder;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.OldAgentsAreRevoked;
import io.baton.simulation.invariant.ReleasesEndInTime;
import io.baton.simulation.invariant.StoppedEpochIsNeverRevived;
import io.baton.simulation.invariant.StoppingWorkIsCovered;
import io.baton.simulation.invariant.StoppingWorkIsLeftAlone;
import io.baton.simulation.invariant.ValidLeaseIsCovered;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each lease through the history and in its holder's process, and forwards its events to the invariants for graceful handovers (feature level 3).
 */
public final class ReleaseTracker {
  /** A release that lasts this many TTLs could not have finished under a revocation. */
  private static final int MANY_TTLS = 3;

  private final SimulatedCluster world;
  private final StoppingWorkIsCovered covered;
  private final HandoversWaitForTheHolder waiting = new HandoversWaitForTheHolder();
  private final StoppingWorkIsLeftAlone leftAlone = new StoppingWorkIsLeftAlone();
  private final StoppedEpochIsNeverRevived revival = new StoppedEpochIsNeverRevived();
  private final ReleasesEndInTime ending = new ReleasesEndInTime();
  private final AbortRestoresTheHolder aborts = new AbortRestoresTheHolder();
  private final OldAgentsAreRevoked oldAgents = new OldAgentsAreRevoked();
  private final CloseReportsNoFalseStop closes = new CloseReportsNoFalseStop();
  private final ForcedStopIsNeverClean stops = new ForcedStopIsNeverClean();
  private final Map<Long, LeaseHistory> leases = new HashMap<>();
  private final Map<Long, LeaseHistory> held = new LinkedHashMap<>();
  private final Map<Long, Integer> agentLevels = new HashMap<>();
  private final Map<String, GroupSpec> specs = new HashMap<>();
  private final Map<String, Long> specChangedAt = new HashMap<>();
  private int level = FeatureLevel.FIRST;

  /**
   * The sessions that the coordinators have recorded as handling release requests.
   */
  private final Set<Long> obeying = new HashSet<>();

  public ReleaseTracker(SimulatedCluster world, ValidLeaseIsCovered belief) {
    this.world = world;
    this.covered = new StoppingWorkIsCovered(belief);
  }

  public List<Invariant> invariants() {
    return List.of(revival, closes, oldAgents, covered, waiting, leftAlone, aborts, stops, ending);
  }

  // ------------------------------------------------------------------ the history

  /**
   * Records a command that an operator sends. Each command has a unique actor name.
   */
  public void ordered(String actor, Command command) {
    waiting.ordered(actor, command);
  }

  /**
   * Handles a history event when it is first applied.
   * @param state the state after the event's round
   */
  public void happened(HistoryEvent event, ClusterState state) {
    LeaseHistory lease = held.get(event.epoch());
    aborts.happened(event, lease, world);
    Group group = state.group(event.group());
    switch (event.type()) {
      case GROUP_CREATED, GROUP_CHANGED -> specChanged(group);
      case LEVEL_RAISED -> raised(state.cluster().featureLevel());
      case MEMBER_JOINED -> joined(event, group == null ? null : group.member(event.member()));
      case READINESS_CHANGED -> waiting.readinessChanged(event);
      case RELEASE_REQUESTS_ENABLED -> {
        obeying.add(event.session());
        world.covered(CoverageCase.ENABLED_BY_RAISE);
      }
      case LEASE_GRANTED -> granted(new LeaseHistory(event));
      default -> {
        if (lease != null) {
          changed(event, lease);
        }
      }
    }
  }

  private void specChanged(@Nullable Group group) {
    if (group != null) {
      specs.put(group.info().name(), group.info().spec());
      specChangedAt.put(group.info().name(), world.scheduler().now());
      held.values().forEach(this::notePolicy);
    }
  }

  private void raised(int to) {
    world.covered(CoverageCase.LEVEL_RAISED, !specs.isEmpty());
    world.covered(CoverageCase.RAISED_TWO_LEVELS, !specs.isEmpty() && to == level + 2);
    world.covered(
        CoverageCase.RAISED_DURING_HANDOVER,
        to == FeatureLevel.THIRD && held.values().stream().anyMatch(lease -> lease.revoked));
    level = to;
  }

  private void joined(HistoryEvent event, @Nullable Member member) {
    waiting.readinessChanged(event);
    if (member != null && member.session() == event.session() && member.handlesReleaseRequests()) {
      obeying.add(event.session());
    } else {
      obeying.remove(event.session());
    }
  }

  private void granted(LeaseHistory lease) {
    leases.put(lease.epoch, lease);
    held.put(lease.epoch, lease);
    notePolicy(lease);
  }

  private void notePolicy(LeaseHistory lease) {
    lease.fenced |=
        spec(lease).failover().onCoordinatorLoss() == FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED;
  }

  private GroupSpec spec(LeaseHistory lease) {
    return specs.getOrDefault(lease.slot.group(), GroupSpec.DEFAULT);
  }

  private void changed(HistoryEvent event, LeaseHistory lease) {
    if (LeaseMoveClassifier.begins(event)) {
      oldAgents.moved(event, lease, agentLevels.getOrDefault(lease.session, level), level, world);
    }
    switch (event.type()) {
      case LEASE_STARTED -> lease.started = true;
      case SWITCHOVER_PLANNED -> waiting.planned(event);
      case LEASE_RELEASE_REQUESTED -> releasing(event.cause(), lease);
      case LEASE_RELEASE_ABORTED -> {
        if (LeaseMoveClassifier.withdraws(event)) {
          waiting.withdrawn(event, lease, spec(lease), world);
          lease.release = null;
          lease.aborted = true;
          lease.changedAt = world.scheduler().now();
        }
      }
      case LEASE_REVOKED -> revoked(event, lease);
      case LEASE_ENDED -> ended(event, lease);
      default -> {}
    }
  }

  private void releasing(@Nullable Cause cause, LeaseHistory lease) {
    lease.release = cause;
    lease.aborted &= cause == Cause.HANDOVER_ABORTED;
    lease.changedAt = world.scheduler().now();
    world.covered(CoverageCase.RELEASE_REQUESTED, LeaseMoveClassifier.isPlanned(cause));
  }

  private void revoked(HistoryEvent event, LeaseHistory lease) {
    GroupSpec spec = spec(lease);
    waiting.revoked(event, lease, obeying.contains(lease.session), spec, world);
    String trigger = LeaseMoveClassifier.trigger(event);
    long millis = (world.scheduler().now() - lease.changedAt) / SimScheduler.MILLI;
    if (trigger.equals(Cause.STOPPED.name()) && millis > MANY_TTLS * spec.ttlMillis()) {
      world.covered(CoverageCase.WAITED_MANY_TTLS, LeaseMoveClassifier.isPlanned(lease.release));
      world.covered(CoverageCase.RESIGNED_SLOWLY, lease.release == Cause.RESIGNED);
      world.covered(CoverageCase.CLOSED_SLOWLY, lease.release == Cause.LEFT);
    }
    world.covered(
        CoverageCase.EXPIRED_DURING_REQUEST, trigger.equals(Cause.SESSION_EXPIRED.name()));
    world.covered(CoverageCase.SERVICE_FAILED, event.cause() == Cause.SERVICE_FAILED);
    lease.revoked = true;
    lease.aborted &= event.cause() == Cause.HANDOVER_ABORTED;
  }

  private void ended(HistoryEvent event, LeaseHistory lease) {
    lease.ended = true;
    held.remove(lease.epoch);
    stops.ended(event, lease, world);
    for (SimAgent agent : world.agents()) {
      LeaseWork work = agent.life().alive() ? agent.work().of(lease.epoch) : null;
      if (work != null) {
        covered.look(agent, work, lease, world);
      }
    }
  }

  /**
   * Checks that pending releases finish in time. Called ten times a second.
   */
  public void look(HealthTracker health) {
    if (level < FeatureLevel.THIRD || health.leader() == null || !world.withinDrift()) {
      return;
    }
    for (LeaseHistory lease : held.values()) {
      if (!lease.revoked && (lease.release != null || lease.aborted)) {
        ending.look(
            lease, spec(lease), specChangedAt.getOrDefault(lease.slot.group(), 0L), health, world);
      }
    }
  }

  // ------------------------------------------------------------------ agents

  /**
   * Records the feature level of an agent whose session a coordinator has accepted.
   */
  public void welcomed(long session, int agentLevel) {
    agentLevels.put(session, agentLevel);
  }

  /**
   * Handles a call to {@code onActive}.
   */
  public void began(SimAgent agent, LeaseWork work) {
    LeaseHistory lease = story(work);
    lease.work = work;
    for (SimAgent other : world.agents()) {
      if (other != agent && other.life().alive()) {
        for (LeaseWork theirs : other.work().unfinished()) {
          if (story(theirs).slot.equals(lease.slot)) {
            covered.succeeded(other, theirs, story(theirs), agent, world);
          }
        }
      }
    }
  }

  public void acted(SimAgent agent) {
    for (LeaseWork work : agent.work().unfinished()) {
      revival.look(agent, work);
      if (work.tenure.phase() == LeaseLifecycle.Phase.STOPPING) {
        covered.look(agent, work, story(work), world);
        leftAlone.look(agent, work, story(work));
      }
    }
  }

  public void interrupted(SimAgent agent, LeaseWork work) {
    leftAlone.interrupted(agent, work, story(work), world);
  }

  public void sent(SimAgent agent, OutboundMessage message) {
    closes.sent(agent, message);
  }

  private LeaseHistory story(LeaseWork work) {
    LeaseHistory lease = leases.get(work.epoch());
    if (lease == null) {
      throw new IllegalStateException("epoch " + work.epoch() + " was never granted");
    }
    return lease;
  }
}
