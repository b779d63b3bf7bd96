package io.baton.simulation.tracking;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Knows from the history for how long the manual lets a member that has failed be passed over: one
 * minute after the first failure of work that had become active, and otherwise ten minutes or more.
 */
public final class TriedMembers {
  private static final long FIRST_MARK_NANOS = 60 * SimScheduler.SECOND;
  private static final long LONGEST_MARK_NANOS = 3_600 * SimScheduler.SECOND;

  private record Name(String group, String member) {}

  private record Mark(long epoch, long since, long nanos) {}

  private final SimulatedCluster cluster;
  private final Roster roster;
  private final HealthTracker health;
  private final Map<Name, Mark> marks = new HashMap<>();

  /** The slots that only failures have moved since a planned move. */
  private final Set<SimSlot> afterPlannedMove = new HashSet<>();

  /** The slots of sharded groups that have failed, which have their own count. */
  private final Set<SimSlot> failedShards = new HashSet<>();

  public TriedMembers(SimulatedCluster cluster, Roster roster, HealthTracker health) {
    this.cluster = cluster;
    this.roster = roster;
    this.health = health;
  }

  /** Records an event, given its lease in the state before it. */
  public void onEvent(HistoryEvent event, @Nullable LeaseHistory lease) {
    Name name = new Name(event.group(), event.member());
    ChangeCause cause = event.cause();
    switch (event.type()) {
      case MEMBER_JOINED -> marks.remove(name);
      case LEASE_GRANTED -> {
        SimSlot slot = new SimSlot(event.group(), event.slot());
        if (LeaseMoveClassifier.isPlanned(cause)) {
          afterPlannedMove.add(slot);
        } else if (cause == ChangeCause.FREE_SLOT) {
          afterPlannedMove.remove(slot);
        }
      }
      case LEASE_REVOKED, LEASE_ENDED -> {
        if (lease != null
            && (cause == ChangeCause.PROMOTION_FAILED
                || cause == ChangeCause.SERVICE_FAILED
                || cause == ChangeCause.UNHEALTHY
                || roster.is(MemberReadiness.UNHEALTHY, name.group, name.member))) {
          onFailure(name, lease);
        }
      }
      default -> {}
    }
  }

  private void onFailure(Name name, LeaseHistory lease) {
    Mark earlier = marks.get(name);
    if (earlier == null || earlier.epoch != lease.epoch) {
      boolean shardAgain =
          roster.spec(name.group).mode().isSharded() && !failedShards.add(lease.slot);
      boolean brief =
          earlier == null && lease.started && !shardAgain && !afterPlannedMove.contains(lease.slot);
      long nanos = brief ? FIRST_MARK_NANOS : LONGEST_MARK_NANOS;
      marks.put(name, new Mark(lease.epoch, cluster.scheduler().now(), nanos));
    }
  }

  /** Returns whether the member may still be marked as tried. A new leader restarts all timers. */
  public boolean mayBeMarked(String group, String member) {
    Mark mark = marks.get(new Name(group, member));
    return mark != null
        && cluster.scheduler().now() < Math.max(mark.since, health.readyAt()) + mark.nanos;
  }
}
