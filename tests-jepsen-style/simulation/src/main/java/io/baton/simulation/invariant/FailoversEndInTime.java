package io.baton.simulation.invariant;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.HealthTracker;
import io.baton.simulation.tracking.KeepaliveInterval;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.testing.checks.ComesBack;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that while the log commits, a holder that is dead, unhealthy or revoked loses its lease
 * within two TTLs and its time to stop, whatever it requests (guarantee 9). The injected faults and
 * the service's work decide whether a holder has failed. For an unhealthy holder, the failover
 * rules take over once the log has recorded its health. {@link RecoversInTime} follows the same
 * failures up to the successor's work.
 *
 * <p>The exemptions are those of the manual. Only the time counts in which the leader and one
 * majority commit without delay. It begins again after a restart or a snapshot of one of them, a
 * change of the voters or the TTL, or a request that the network has delayed. Up to three changes
 * of the leader add their grace periods.
 */
public final class FailoversEndInTime extends Invariant {
  private static final long INTERVAL = SimulatedCluster.CHECK_INTERVAL_NANOS;

  /** The margin for clock drift, messages and commits. */
  private static final long MARGIN = SimScheduler.SECOND;

  private enum Kind {
    DEAD,
    REVOKED,
    UNHEALTHY,
    STOPPED
  }

  /** A lease whose holder has failed, and how long each coordinator has committed since. */
  private final class Failure {
    final long session;
    final Kind kind;
    final long at = cluster.scheduler().now();
    final long[] waited = new long[cluster.coordinatorCount()];
    long ttlMillis;
    long longestTtlMillis;
    int leaderChanges;

    Failure(long session, Kind kind) {
      this.session = session;
      this.kind = kind;
    }

    void beginAgain() {
      Arrays.fill(waited, 0);
    }
  }

  private final SimulatedCluster cluster;
  private final HealthTracker health;
  private Map<Long, Failure> failures = new HashMap<>();
  private long appliedAtLastCheck;

  public FailoversEndInTime(SimulatedCluster cluster, HealthTracker health) {
    this.cluster = cluster;
    this.health = health;
  }

  public void onLeaderReady() {
    cluster.recordCase(CoverageCase.ELECTED_AMONG_FIVE, cluster.coordinatorCount() == 5);
    failures.values().forEach(each -> each.leaderChanges++);
  }

  public void onRestored() {
    failures.clear();
  }

  /** Handles a renewal or a join, which a disturbed stream may have carried past a failure. */
  public void onRenewed(long session) {
    onDelayedRequest(session, Long.MIN_VALUE, health.connectedSince(session));
  }

  /** Handles the arrival of a request for an extension at a voter. */
  public void onExtended(long session, long sentAt) {
    onDelayedRequest(session, sentAt, Long.MAX_VALUE);
  }

  private void onDelayedRequest(long session, long failedAfter, long failedBefore) {
    for (Failure each : failures.values()) {
      if (each.session == session && each.at > failedAfter && each.at < failedBefore) {
        each.beginAgain();
      }
    }
  }

  public void checkPeriodically() {
    SimCoordinator leader = health.leader();
    if (leader == null || !cluster.isWithinDriftBound()) {
      return;
    }
    List<SimCoordinator> committing = committingWith(leader);
    appliedAtLastCheck = leader.applied();
    Map<Long, Failure> current = new HashMap<>();
    for (Group group : leader.state().groups().values()) {
      for (Slot slot : group.slots().values()) {
        Lease lease = slot.lease();
        Kind kind = lease == null ? null : failureOf(group, lease);
        if (lease != null && kind != null) {
          Failure known = failures.get(lease.epoch());
          Failure failure = known == null ? new Failure(lease.session(), kind) : known;
          current.put(lease.epoch(), failure);
          advance(failure, group.info(), committing);
          check(failure, group.info(), lease, leader);
        }
      }
    }
    failures = current;
  }

  /** Returns the coordinators that have just committed without delay, if they are a majority. */
  private List<SimCoordinator> committingWith(SimCoordinator leader) {
    long since = cluster.scheduler().now() - INTERVAL;
    List<SimCoordinator> inStep =
        cluster.coordinators().stream()
            .filter(each -> cluster.raft().isVoter(each) && each.process().runningSince() <= since)
            .filter(each -> each.disk().fastSince() <= since)
            .filter(each -> cluster.links().workingSince(leader.index(), each.index()) <= since)
            .filter(each -> each.applied() >= appliedAtLastCheck)
            .toList();
    boolean commits =
        inStep.contains(leader)
            && isMajority(inStep.size())
            && leader.raft().oldestInFlightNanos() < INTERVAL;
    return commits ? inStep : List.of();
  }

  private boolean isMajority(long coordinators) {
    return 2 * coordinators > cluster.coordinatorCount();
  }

  private @Nullable Kind failureOf(Group group, Lease lease) {
    SimAgent holder =
        cluster.agents().stream()
            .filter(each -> each.process().isRunning() && each.session() == lease.session())
            .findFirst()
            .orElse(null);
    if (lease.isRevoked()) {
      return Kind.REVOKED;
    } else if (holder == null) {
      return Kind.DEAD;
    }
    Member member = group.member(lease.member());
    if (holder.membership(lease.group()).isUnhealthy()
        && member != null
        && member.readiness() != MemberReadiness.UNHEALTHY) {
      return Kind.UNHEALTHY;
    }
    return hasStopped(holder, lease) ? Kind.STOPPED : null;
  }

  private boolean hasStopped(SimAgent holder, Lease lease) {
    LeaseHistory history = cluster.releases().held(lease.epoch());
    LeaseWork work = history == null ? null : history.work;
    return work != null
        && (work.serviceFailed
            || holder.membership(lease.group()).work().of(lease.epoch()) == null);
  }

  private void advance(Failure failure, GroupInfo group, List<SimCoordinator> committing) {
    long since = cluster.scheduler().now() - INTERVAL;
    if (failure.ttlMillis != group.spec().ttlMillis() || cluster.raft().votersChangedSince(since)) {
      failure.ttlMillis = group.spec().ttlMillis();
      failure.beginAgain();
    }
    failure.longestTtlMillis =
        group.holds().stream()
            .mapToLong(GroupInfo.Hold::oldTtlMillis)
            .reduce(Math.max(failure.longestTtlMillis, failure.ttlMillis), Math::max);
    for (SimCoordinator each : cluster.coordinators()) {
      if (!each.process().alive() || each.stateLoadedAt() > since) {
        failure.waited[each.index()] = 0;
      } else if (committing.contains(each)) {
        failure.waited[each.index()] += INTERVAL;
      }
    }
  }

  private void check(Failure failure, GroupInfo group, Lease lease, SimCoordinator leader) {
    long ttl = failure.longestTtlMillis * SimScheduler.MILLI;
    // A holder that is revoked for its failure has one TTL to stop.
    long toStop = lease.isRevoked() && failure.kind != Kind.REVOKED ? ttl : 0;
    Duration grace = Duration.ofNanos(KeepaliveInterval.graceNanos(group.spec()));
    long limit =
        ComesBack.failoverLimit(Duration.ofNanos(ttl), grace, failure.leaderChanges).toNanos()
            + toStop
            + MARGIN;
    long waited = failure.waited[leader.index()];
    boolean unreported = failure.kind == Kind.UNHEALTHY || failure.kind == Kind.STOPPED;
    cluster.recordCase(CoverageCase.FAILURE_STAYED_UNREPORTED, unreported && waited == ttl);
    cluster.recordCase(
        CoverageCase.FAILOVER_OUTLASTED_LEADERS,
        failure.leaderChanges > ComesBack.GRACE_PERIODS && waited == ttl);
    if (waited > limit
        && isMajority(Arrays.stream(failure.waited).filter(each -> each > limit).count())) {
      recordViolation(
          "%s is %s, but still has epoch %d of %s after the log has committed for %d ms, with a TTL of %d ms"
              .formatted(
                  lease.member(),
                  failure.kind,
                  lease.epoch(),
                  lease.group(),
                  waited / SimScheduler.MILLI,
                  failure.longestTtlMillis));
    }
  }
}
