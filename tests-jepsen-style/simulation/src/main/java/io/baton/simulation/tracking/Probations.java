package io.baton.simulation.tracking;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks, from the history, the former holder to which each slot returns while its successor is on
 * probation, even if that holder is drained (docs/concepts/handovers.md).
 *
 * <p>The return is <em>owed</em> until the successor has held the slot for the probation. It is
 * <em>allowed</em> somewhat longer, because the probation begins again with each new leader, and
 * with each slot that the successor gains or loses.
 */
public final class Probations {
  /** The manual's limit on the successors of one move. */
  public static final int MAX_ATTEMPTS = 8;

  private static final long PROBATION_NANOS = 600 * SimScheduler.SECOND;
  private static final long SHARDED_PROBATION_NANOS = 120 * SimScheduler.SECOND;

  /** The margin for clock drift, and for the commit that ends a probation. */
  private static final long MARGIN_NANOS = 20 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final Roster roster;
  private final Map<SimSlot, LastResort> lastResorts = new HashMap<>();

  private final class LastResort {
    final String member;
    final long session;
    final long stoppedAt = now();
    final List<String> tried = new ArrayList<>();
    boolean owed = true;
    boolean returnedDrained;

    /** The successor whose start is confirmed, or 0. */
    long successor;

    long confirmedAt;
    long undisturbedSince;

    LastResort(String member, long session) {
      this.member = member;
      this.session = session;
    }
  }

  public Probations(SimulatedCluster cluster, Roster roster) {
    this.cluster = cluster;
    this.roster = roster;
  }

  /** Records that a planned move has stopped a holder, which replaces any earlier one. */
  public void onMoveBegan(SimSlot slot, String from, long session) {
    lastResorts.put(slot, new LastResort(from, session));
  }

  /** Records that an operator has revoked or failed over the slot, or that it no longer exists. */
  public void forget(SimSlot slot) {
    lastResorts.remove(slot);
  }

  public void onRestored() {
    lastResorts.clear();
  }

  /** Records that no leader is ready to measure the time. */
  public void onLeaderless() {
    lastResorts.values().forEach(each -> each.undisturbedSince = now());
  }

  /** Returns the member to which the slot may return, or null if there is none. */
  public @Nullable String formerHolder(SimSlot slot) {
    LastResort former = lastResorts.get(slot);
    return former != null && roster.session(slot.group(), former.member) == former.session
        ? former.member
        : null;
  }

  /** Returns whether the slot must return to the member if no successor works. */
  public boolean isOwedTo(SimSlot slot, String member) {
    LastResort former = lastResorts.get(slot);
    return former != null
        && former.owed
        && !former.tried.isEmpty()
        && member.equals(formerHolder(slot));
  }

  /** Returns whether the grant goes to the former holder, and no other candidate is left to try. */
  public boolean allows(HistoryEvent grant) {
    SimSlot slot = new SimSlot(grant.group(), grant.slot());
    LastResort former = lastResorts.get(slot);
    if (former == null || !grant.member().equals(formerHolder(slot))) {
      return false;
    }
    return former.tried.size() >= MAX_ATTEMPTS
        || grant.candidates().stream()
            .filter(each -> each.rule() == FailoverRule.NOT_FIRST)
            .map(Candidate::member)
            .allMatch(former.tried::contains);
  }

  /** Records a history event, before a move that it begins. */
  public void onEvent(HistoryEvent event, ClusterState state) {
    SimSlot slot = new SimSlot(event.group(), event.slot());
    LastResort former = lastResorts.get(slot);
    switch (event.type()) {
      case LEASE_GRANTED -> {
        if (former != null) {
          onGranted(event, former, state.group(event.group()));
        }
      }
      case LEASE_STARTED, LEASE_CONFIRMED, LEASE_RESUMED -> {
        if (!event.details().containsKey("unconfirmed")) {
          onConfirmed(event, slot);
        }
      }
      case LEASE_REVOKED -> {
        // Such a move may be meant to leave the slot free.
        if (former != null
            && (event.cause() == ChangeCause.DRAINED
                || event.cause() == ChangeCause.SPEC_CHANGED)) {
          former.owed = false;
        }
      }
      case LEASE_ENDED -> {
        beginAgain(event);
        if (former != null) {
          former.successor = 0;
        }
      }
      case GROUP_REMOVED -> lastResorts.keySet().removeIf(s -> s.group().equals(event.group()));
      default -> {}
    }
  }

  private void onGranted(HistoryEvent event, LastResort former, @Nullable Group group) {
    boolean returns = event.member().equals(former.member);
    // A drain that found no member without an obstacle was meant to leave the slot free.
    boolean hadSuccessor =
        now() == former.stoppedAt
            && group != null
            && !WorkExceptions.hasObstacle(group, event.member());
    former.owed &= !returns && (!former.tried.isEmpty() || hadSuccessor);
    former.returnedDrained =
        returns
            && (roster.isDrained(event.group(), former.member)
                || Roster.hasNegativePriority(roster.spec(event.group()), former.member));
    former.tried.add(event.member());
  }

  private void onConfirmed(HistoryEvent event, SimSlot slot) {
    LastResort former = lastResorts.get(slot);
    if (former != null) {
      boolean returned = event.member().equals(former.member) && formerHolder(slot) != null;
      if (returned && !former.returnedDrained) {
        lastResorts.remove(slot);
      } else if (!returned) {
        former.successor = roster.session(event.group(), event.member());
        former.confirmedAt = now();
      }
    }
    beginAgain(event);
  }

  private void beginAgain(HistoryEvent event) {
    long session = roster.session(event.group(), event.member());
    lastResorts.forEach(
        (slot, former) -> {
          if (former.successor == session && slot.group().equals(event.group())) {
            former.undisturbedSince = now();
          }
        });
  }

  /** Ends the probations that are over. */
  public void update() {
    lastResorts.entrySet().removeIf(each -> hasPassed(each.getKey(), each.getValue()));
  }

  private boolean hasPassed(SimSlot slot, LastResort former) {
    if (former.successor == 0) {
      return false;
    }
    long nanos =
        roster.spec(slot.group()).mode().isSharded() ? SHARDED_PROBATION_NANOS : PROBATION_NANOS;
    former.owed &= now() - former.confirmedAt < nanos / 100 * 99;
    boolean passed = now() - former.undisturbedSince > nanos + MARGIN_NANOS;
    cluster.recordCase(CoverageCase.PROBATION_PASSED, passed);
    return passed;
  }

  private long now() {
    return cluster.scheduler().now();
  }
}
