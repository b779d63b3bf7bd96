package io.baton.simulation.invariant;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import io.baton.simulation.tracking.WorkExceptions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that no group stays without a working member while one that could work is present, unless
 * an operator or a failover rule forbids it. Each slot is judged alone, by the work that the
 * simulated services do.
 *
 * <p>A member <em>could work</em> if it is sound, is not being closed, and has no other slot or the
 * group is sharded. While such a member waits, the slot must not be idle for longer than a failover
 * takes. {@link WorkExceptions} has the manual's exceptions.
 */
public final class GroupsKeepWorking extends Invariant {
  /** The longest backoff of a member that has failed, and of a slot that keeps failing. */
  private static final long BACKOFF_NANOS = 4 * SimScheduler.SECOND;

  /** The margin for messages, commits, callbacks and samples. */
  private static final long MARGIN_NANOS = 2 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final WorkExceptions exceptions;
  private final Map<String, Long> coolDownEnds = new HashMap<>();
  private Map<Standby, Wait> waits = new LinkedHashMap<>();
  private long checkedAt;

  /** A member that could work in a slot. */
  private record Standby(SimSlot slot, SimMembership membership) {
    String id() {
      return membership.agent().member();
    }
  }

  /** For how long the slot has been idle while the standby could have worked there. */
  private static final class Wait {
    long idleNanos;
    long limitNanos;
  }

  public GroupsKeepWorking(SimulatedCluster cluster, WorkExceptions exceptions) {
    this.cluster = cluster;
    this.exceptions = exceptions;
  }

  public void onEvent(HistoryEvent event, GroupSpec spec) {
    if (event.type() == HistoryEvent.Type.LEASE_GRANTED
        && LeaseMoveClassifier.isFailure(event.cause())) {
      coolDownEnds.put(event.group(), now() + nanos(spec.failover().coolDownMillis()));
    }
  }

  /** Checks the groups, at a time at which only flaws and the operator disturb them. */
  public void check(ClusterState state) {
    Map<Standby, Wait> current = new LinkedHashMap<>();
    for (Group group : state.groups().values()) {
      if (!cluster.isReplicated(group.info().name())
          && !WorkExceptions.waitsForOperator(state, group)) {
        check(state, group, current);
      }
    }
    waits = current;
    checkedAt = now();
  }

  private void check(ClusterState state, Group group, Map<Standby, Wait> current) {
    String name = group.info().name();
    GroupSpec spec = group.info().spec();
    List<SimMembership> members = cluster.memberships(name);
    Map<Integer, SimMembership> workers = new HashMap<>();
    for (SimMembership each : members) {
      for (LeaseWork work : each.failures().running()) {
        workers.put(spec.mode().hasSlotPerMember() ? 0 : work.lifecycle.slot(), each);
      }
    }
    for (SimMembership member : members) {
      if (member.failures().soundNanos() <= BACKOFF_NANOS + MARGIN_NANOS
          || member.isClosing()
          || (!spec.mode().isSharded() && workers.containsValue(member))) {
        continue;
      }
      for (int index = 0; index < Math.max(1, spec.slots()); index++) {
        Standby standby = new Standby(new SimSlot(name, index), member);
        if (!workers.containsKey(index)
            && !exceptions.excludes(state, group, index, standby.id())) {
          Wait known = waits.get(standby);
          current.put(standby, known == null ? new Wait() : known);
          if (known != null) {
            checkIdle(group, standby, known, members);
          }
        }
      }
    }
  }

  private void checkIdle(Group group, Standby standby, Wait wait, List<SimMembership> members) {
    // Hung work looks idle until its verdict, and a cool-down postpones the next failover.
    if (members.stream().anyMatch(each -> each.failures().hangsUnnoticed())
        || now() < coolDownEnds.getOrDefault(standby.slot.group(), 0L)) {
      return;
    }
    wait.idleNanos += now() - checkedAt;
    wait.limitNanos = Math.max(wait.limitNanos, idleLimit(group, standby, members));
    cluster.recordCase(CoverageCase.STANDBY_WAITED, wait.idleNanos == now() - checkedAt);
    if (wait.idleNanos > wait.limitNanos) {
      recordViolation(
          "nobody has worked in %s for %d ms, although %s could"
              .formatted(standby.slot, wait.idleNanos / SimScheduler.MILLI, standby.id()));
    }
  }

  /** Each member that is not sound may cost one failover, of two TTLs and the lock delay. */
  private long idleLimit(Group group, Standby standby, List<SimMembership> members) {
    GroupSpec spec = group.info().spec();
    long unsound =
        members.stream()
            .filter(each -> !each.isOfTwin() && each.failures().soundNanos() < BACKOFF_NANOS)
            .count();
    long failover = nanos(2 * spec.ttlMillis() + spec.failover().lockDelayMillis());
    return Math.max(1, unsound) * failover
        + (exceptions.isRetried(group, standby.slot.slot(), standby.id()) ? BACKOFF_NANOS : 0)
        + MARGIN_NANOS;
  }

  private static long nanos(long millis) {
    return millis * SimScheduler.MILLI;
  }

  private long now() {
    return cluster.scheduler().now();
  }
}
