package io.baton.simulation.invariant;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.spec.CrossZoneFailover;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import io.baton.simulation.tracking.Probations;
import io.baton.simulation.tracking.Roster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no planned move leaves a group without an active member while its former holder could
 * serve. The slot must not stay free, and must not go back to a member that has failed in this
 * move. A move is complete only when a program really works, whatever the cluster believes. Applies
 * to groups without replication.
 */
public final class PlannedMovesKeepServing extends Invariant {
  private final SimulatedCluster cluster;
  private final Roster roster;
  private final Probations probations;
  private final Map<SimSlot, Move> open = new HashMap<>();
  private final Set<SimSlot> held = new HashSet<>();
  private final Map<Long, ChangeCause> revocations = new HashMap<>();

  /** The revision from which each started lease has had its holder, by epoch. */
  private final Map<Long, Long> heldSince = new HashMap<>();

  private final Set<Long> brokenEpochs = new HashSet<>();

  /** {@code owed} is false if the group's settings allow the move to leave the slot free. */
  private record Move(
      String from, long session, ChangeCause cause, boolean owed, List<String> tried) {
    Move excused() {
      return new Move(from, session, cause, false, tried);
    }
  }

  public PlannedMovesKeepServing(SimulatedCluster cluster, Roster roster, Probations probations) {
    this.cluster = cluster;
    this.roster = roster;
    this.probations = probations;
  }

  /** Records that the program under this lease fails at its start, or soon after. */
  public void onBrokenStart(long epoch) {
    cluster.recordCase(CoverageCase.BROKEN_START);
    brokenEpochs.add(epoch);
  }

  /** Returns whether the event's slot is in a planned move that no holder has completed. */
  boolean isOpen(HistoryEvent event) {
    return open.containsKey(slotOf(event));
  }

  /** Returns whether the event gives up on a successor, which is part of the planned move. */
  boolean rejectsSuccessor(HistoryEvent event) {
    return isOpen(event)
        && (event.cause() == ChangeCause.UNHEALTHY || event.cause() == ChangeCause.ROLE_UNUSED);
  }

  /** Returns whether the grant returns a slot to the process that a planned move has stopped. */
  boolean isReturn(HistoryEvent grant) {
    Move move = open.get(slotOf(grant));
    return move != null && move.from.equals(grant.member()) && isPresent(grant.group(), move);
  }

  /** Checks a history event. Call it after the queries above. */
  public void onEvent(HistoryEvent event) {
    switch (event.type()) {
      case LEASE_GRANTED -> onGranted(event);
      case LEASE_STARTED, LEASE_CONFIRMED, LEASE_RESUMED -> {
        boolean resumed = event.type() == HistoryEvent.Type.LEASE_RESUMED;
        heldSince.merge(event.epoch(), resumed ? event.revision() : event.epoch(), Math::max);
        held.add(slotOf(event));
        if (!event.details().containsKey("unconfirmed") && !brokenEpochs.contains(event.epoch())) {
          open.remove(slotOf(event));
        }
      }
      case LEASE_REVOKED -> revocations.put(event.epoch(), Objects.requireNonNull(event.cause()));
      case LEASE_ENDED -> onEnded(event);
      case GROUP_CHANGED, GROUP_REMOVED ->
          open.keySet()
              .removeIf(
                  slot ->
                      slot.group().equals(event.group())
                          && (event.type() == HistoryEvent.Type.GROUP_REMOVED || isRemoved(slot)));
      default -> {}
    }
  }

  public void onRestored() {
    open.clear();
    held.clear();
  }

  private void onEnded(HistoryEvent event) {
    SimSlot slot = slotOf(event);
    GroupSpec spec = roster.spec(event.group());
    ChangeCause cause = revocations.remove(event.epoch());
    long joined = roster.joinRevision(event.group(), event.member());
    Long since = heldSince.remove(event.epoch());
    boolean served =
        since != null
            && joined != 0
            && joined < since
            && roster.wantsRole(event.group(), event.member());
    held.remove(slot);
    if (cause == ChangeCause.REVOKED
        || cause == ChangeCause.FAILOVER
        || isRemoved(slot)
        || cluster.isReplicated(event.group())) {
      open.remove(slot);
      probations.forget(slot);
    } else if (served && cause != null && LeaseMoveClassifier.isPlanned(cause)) {
      boolean owed = spec.minActive() > 0 && isVacant(event.group());
      long session = roster.session(event.group(), event.member());
      open.put(slot, new Move(event.member(), session, cause, owed, new ArrayList<>()));
      probations.onMoveBegan(slot, event.member(), session);
    } else {
      open.computeIfPresent(
          slot, (same, move) -> mayStayFree(move, event, cause) ? move.excused() : move);
    }
  }

  /**
   * The manual leaves a successor that falls silent in another zone to an operator, and retries a
   * shard with a backoff if it has failed on its former holder too.
   */
  private boolean mayStayFree(Move move, HistoryEvent ended, @Nullable ChangeCause revocation) {
    GroupSpec spec = roster.spec(ended.group());
    boolean silentElsewhere =
        ended.cause() != ChangeCause.STOPPED
            && CrossZoneFailover.of(spec) == CrossZoneFailover.MANUAL
            && !shareZone(move.from, ended.member());
    boolean returnFailed =
        move.from.equals(ended.member()) && revocation != null && revocation.isFailureOfWork();
    return silentElsewhere || (returnFailed && spec.mode() == GroupMode.SHARDED);
  }

  private void onGranted(HistoryEvent event) {
    SimSlot slot = slotOf(event);
    Move move = open.get(slot);
    if (move != null && isReturn(event)) {
      cluster.recordCase(
          CoverageCase.RETURNED_TO_DRAINED, roster.isDrained(event.group(), move.from));
      cluster.recordCase(CoverageCase.RETURNED_AFTER_TRIAL, move.cause == ChangeCause.ROLLOUT);
    } else if (move != null && !LeaseMoveClassifier.isTaken(event.cause())) {
      boolean repeats =
          roster.spec(event.group()).mode() != GroupMode.SHARDED
              && move.tried.contains(event.member());
      if ((repeats || move.tried.size() >= Probations.MAX_ATTEMPTS)
          && couldServe(event.group(), move)) {
        recordViolation(
            "%s went to %s instead of returning: %s".formatted(slot, event.member(), move));
      }
    }
    if (move != null) {
      move.tried.add(event.member());
    }
    held.add(slot);
  }

  /** Checks, between two rounds, that no group is left empty. A lock delay must pass first. */
  public void check(ClusterState state) {
    open.forEach(
        (slot, move) -> {
          // The manual lets a slot wait for its peers while its last holder may claim it.
          if (couldServe(slot.group(), move)
              && ClaimRules.expiredLease(state, slot.group()) == null
              && state.pendingDelay(
                      PendingDelay.keyOf(slot.group(), PendingDelay.Kind.LOCK_DELAY, slot.slot()))
                  == null) {
            recordViolation(
                "%s is free, although its former holder is ready: %s".formatted(slot, move));
          }
        });
  }

  /** Returns whether nobody holds a slot, and neither its health, data nor peers bar the member. */
  private boolean couldServe(String group, Move move) {
    return move.owed
        && isVacant(group)
        && isPresent(group, move)
        && roster.is(MemberReadiness.READY, group, move.from)
        && roster.isAllowedByPeers(group, move.from)
        && roster.spec(group).preference().maxLag() == Preference.ANY_LAG;
  }

  private boolean isPresent(String group, Move move) {
    return roster.session(group, move.from) == move.session;
  }

  private boolean isRemoved(SimSlot slot) {
    GroupSpec spec = roster.spec(slot.group());
    return !held.contains(slot)
        && (spec.mode() == GroupMode.ALL_ACTIVE || slot.slot() >= spec.slots());
  }

  private boolean shareZone(String one, String other) {
    String zone = cluster.agent(one).zone();
    return !zone.isEmpty() && zone.equals(cluster.agent(other).zone());
  }

  private boolean isVacant(String group) {
    return held.stream().noneMatch(slot -> slot.group().equals(group));
  }

  private static SimSlot slotOf(HistoryEvent event) {
    return new SimSlot(event.group(), event.slot());
  }
}
