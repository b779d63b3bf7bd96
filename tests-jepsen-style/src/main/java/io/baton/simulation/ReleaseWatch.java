package io.baton.simulation;

import io.baton.agent.internal.protocol.Outbound;
import io.baton.agent.internal.protocol.Tenure;
import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.FailoverPolicy;
import io.baton.coordinator.state.FeatureLevel;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.GroupSpec;
import io.baton.coordinator.state.HistoryEvent;
import io.baton.coordinator.state.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows each lease through the history and the holder's process, and shows it to the invariants
 * of handovers that wait (feature level 3).
 */
final class ReleaseWatch {
  /** A release that lasts this many TTLs could not have finished under a revocation. */
  private static final int MANY_TTLS = 3;

  private final World world;
  private final StoppingWorkIsCovered covered;
  private final HandoversWaitForTheHolder waiting = new HandoversWaitForTheHolder();
  private final StoppingWorkIsLeftAlone leftAlone = new StoppingWorkIsLeftAlone();
  private final StoppedEpochIsNeverRevived revival = new StoppedEpochIsNeverRevived();
  private final ReleasesEndInTime ending = new ReleasesEndInTime();
  private final AbortRestoresTheHolder aborts = new AbortRestoresTheHolder();
  private final OldAgentsAreRevoked oldAgents = new OldAgentsAreRevoked();
  private final CloseReportsNoFalseStop closes = new CloseReportsNoFalseStop();
  private final ForcedStopIsNeverClean stops = new ForcedStopIsNeverClean();
  private final Map<Long, LeaseStory> leases = new HashMap<>();
  private final Map<Long, LeaseStory> held = new LinkedHashMap<>();
  private final Map<Long, Integer> agentLevels = new HashMap<>();
  private final Map<String, GroupSpec> specs = new HashMap<>();
  private final Map<String, Long> specChangedAt = new HashMap<>();
  private int level = FeatureLevel.FIRST;

  /** The sessions that the coordinators know to handle release requests. */
  private final Set<Long> obeying = new HashSet<>();

  ReleaseWatch(World world, BeliefIsCovered belief) {
    this.world = world;
    this.covered = new StoppingWorkIsCovered(belief);
  }

  List<Invariant> invariants() {
    return List.of(revival, closes, oldAgents, covered, waiting, leftAlone, aborts, stops, ending);
  }

  // ------------------------------------------------------------------ the history

  /** An operator sends a command under an actor name of its own. */
  void ordered(String actor, Command command) {
    waiting.ordered(actor, command);
  }

  /** An event that was applied for the first time anywhere; {@code state} is after its round. */
  void happened(HistoryEvent event, ClusterState state) {
    LeaseStory lease = held.get(event.epoch());
    aborts.happened(event, lease, world);
    Group group = state.group(event.group());
    switch (event.type()) {
      case GROUP_CREATED, GROUP_CHANGED -> specChanged(group);
      case LEVEL_RAISED -> raised(state.cluster().featureLevel());
      case MEMBER_JOINED -> joined(event, group == null ? null : group.member(event.member()));
      case READINESS_CHANGED -> waiting.readinessChanged(event);
      case RELEASE_REQUESTS_ENABLED -> {
        obeying.add(event.session());
        world.covered(Case.ENABLED_BY_RAISE);
      }
      case LEASE_GRANTED -> granted(new LeaseStory(event));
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
    world.covered(Case.LEVEL_RAISED, !specs.isEmpty());
    world.covered(Case.RAISED_TWO_LEVELS, !specs.isEmpty() && to == level + 2);
    world.covered(
        Case.RAISED_DURING_HANDOVER,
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

  private void granted(LeaseStory lease) {
    leases.put(lease.epoch, lease);
    held.put(lease.epoch, lease);
    notePolicy(lease);
  }

  private void notePolicy(LeaseStory lease) {
    lease.fenced |=
        spec(lease).failover().onCoordinatorLoss() == FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED;
  }

  private GroupSpec spec(LeaseStory lease) {
    return specs.getOrDefault(lease.slot.group(), GroupSpec.DEFAULT);
  }

  private void changed(HistoryEvent event, LeaseStory lease) {
    if (Moves.begins(event)) {
      oldAgents.moved(event, lease, agentLevels.getOrDefault(lease.session, level), level, world);
    }
    switch (event.type()) {
      case LEASE_STARTED -> lease.started = true;
      case SWITCHOVER_PLANNED -> waiting.planned(event);
      case LEASE_RELEASE_REQUESTED -> releasing(event.cause(), lease);
      case LEASE_RELEASE_ABORTED -> {
        if (Moves.withdraws(event)) {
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

  private void releasing(@Nullable Cause cause, LeaseStory lease) {
    lease.release = cause;
    lease.aborted &= cause == Cause.HANDOVER_ABORTED;
    lease.changedAt = world.scheduler().now();
    world.covered(Case.RELEASE_REQUESTED, Moves.isPlanned(cause));
  }

  private void revoked(HistoryEvent event, LeaseStory lease) {
    GroupSpec spec = spec(lease);
    waiting.revoked(event, lease, obeying.contains(lease.session), spec, world);
    String trigger = Moves.trigger(event);
    long millis = (world.scheduler().now() - lease.changedAt) / Scheduler.MILLI;
    if (trigger.equals(Cause.STOPPED.name()) && millis > MANY_TTLS * spec.ttlMillis()) {
      world.covered(Case.WAITED_MANY_TTLS, Moves.isPlanned(lease.release));
      world.covered(Case.RESIGNED_SLOWLY, lease.release == Cause.RESIGNED);
      world.covered(Case.CLOSED_SLOWLY, lease.release == Cause.LEFT);
    }
    world.covered(Case.EXPIRED_DURING_REQUEST, trigger.equals(Cause.SESSION_EXPIRED.name()));
    world.covered(Case.SERVICE_FAILED, event.cause() == Cause.SERVICE_FAILED);
    lease.revoked = true;
    lease.aborted &= event.cause() == Cause.HANDOVER_ABORTED;
  }

  private void ended(HistoryEvent event, LeaseStory lease) {
    lease.ended = true;
    held.remove(lease.epoch);
    stops.ended(event, lease, world);
    for (SimAgent agent : world.agents()) {
      Work work = agent.life().alive() ? agent.work().of(lease.epoch) : null;
      if (work != null) {
        covered.look(agent, work, lease, world);
      }
    }
  }

  /** Checks what has not happened; called ten times a second. */
  void look(Health health) {
    if (level < FeatureLevel.THIRD || health.leader() == null || !world.withinDrift()) {
      return;
    }
    for (LeaseStory lease : held.values()) {
      if (!lease.revoked && (lease.release != null || lease.aborted)) {
        ending.look(
            lease, spec(lease), specChangedAt.getOrDefault(lease.slot.group(), 0L), health, world);
      }
    }
  }

  // ------------------------------------------------------------------ agents

  /** A coordinator has welcomed a session of an agent that knows the given feature level. */
  void welcomed(long session, int agentLevel) {
    agentLevels.put(session, agentLevel);
  }

  /** onActive is called. */
  void began(SimAgent agent, Work work) {
    LeaseStory lease = story(work);
    lease.work = work;
    for (SimAgent other : world.agents()) {
      if (other != agent && other.life().alive()) {
        for (Work theirs : other.work().unfinished()) {
          if (story(theirs).slot.equals(lease.slot)) {
            covered.succeeded(other, theirs, story(theirs), agent, world);
          }
        }
      }
    }
  }

  void acted(SimAgent agent) {
    for (Work work : agent.work().unfinished()) {
      revival.look(agent, work);
      if (work.tenure.phase() == Tenure.Phase.STOPPING) {
        covered.look(agent, work, story(work), world);
        leftAlone.look(agent, work, story(work));
      }
    }
  }

  void interrupted(SimAgent agent, Work work) {
    leftAlone.interrupted(agent, work, story(work), world);
  }

  void sent(SimAgent agent, Outbound message) {
    closes.sent(agent, message);
  }

  private LeaseStory story(Work work) {
    LeaseStory lease = leases.get(work.epoch());
    if (lease == null) {
      throw new IllegalStateException("epoch " + work.epoch() + " was never granted");
    }
    return lease;
  }
}
