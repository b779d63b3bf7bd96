package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.AcknowledgedRenewals;
import io.baton.simulation.tracking.HealthTracker;
import io.baton.testing.checks.KeepsRunning;
import io.baton.testing.checks.KeepsRunning.Exemption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a healthy holder keeps its leases, locks and job runs while it reaches a coordinator
 * that reaches a running majority, until nearly {@code lease.max-ttl} after its last acknowledged
 * renewal (guarantee 5).
 *
 * <p>Whenever a holder runs out of time or is superseded, the injected faults must explain it:
 * within the preceding TTL, or since its last confirmation, they must have hit the holder's
 * process, or a process or link of every path to a majority. Disks, elections and broken streams
 * explain nothing.
 *
 * <p>The guarantee does not apply to agents without extensions. {@link KeepsRunning} has the other
 * exemptions.
 */
public final class HealthyHoldersKeepRoles extends Invariant {
  /**
   * With a shorter TTL, an agent whose connections are all dropped reaches no coordinator in time.
   */
  private static final long TTL_FOR_RECONNECT = 3 * SimScheduler.SECOND;

  /** A lease, lock or job run, and the true time at which it runs out. */
  private record Held(
      SimMembership membership,
      SimProcess process,
      long session,
      long epoch,
      @Nullable LockClaim claim,
      long until) {}

  /** A coordinator that has not learned of a session, because it is behind since a restore. */
  private record Lag(SimCoordinator coordinator, long session) {}

  private final SimulatedCluster cluster;
  private final HealthTracker health;
  private final Map<SimAgent, List<Held>> held = new HashMap<>();
  private final Map<Long, Long> revokedAt = new HashMap<>();
  private final Map<Long, Long> joinedAt = new HashMap<>();
  private final Map<String, String> ttlMillis = new HashMap<>();
  private final Map<String, Long> ttlChangedAt = new HashMap<>();
  private final Map<Lag, Long> laggedAt = new HashMap<>();
  private final Map<Long, Long> failingAt = new HashMap<>();

  /** By epoch. A lease that goes on by promises outlasts the agent's session. */
  private final Map<Long, Long> leaseSessions = new HashMap<>();

  public HealthyHoldersKeepRoles(SimulatedCluster cluster, HealthTracker health) {
    this.cluster = cluster;
    this.health = health;
  }

  /** Handles a history event when it is first applied. */
  public void onEvent(HistoryEvent event, ClusterState state) {
    long now = cluster.scheduler().now();
    // The state would hide a change that the same round has reverted.
    String ttl = event.details().get("ttl_millis");
    if (ttl != null && !ttl.equals(ttlMillis.put(event.group(), ttl))) {
      ttlChangedAt.put(event.group(), now);
    }
    switch (event.type()) {
      case LOCK_REVOKED ->
          state.locks().claims().stream()
              .filter(claim -> claim.phase() == LockClaimState.Phase.REVOKED)
              .forEach(claim -> onRevoked(claim.session()));
      case GROUP_DELETED ->
          cluster.agents().stream()
              .filter(each -> each.groups().contains(event.group()))
              .forEach(each -> onRevoked(each.session()));
      case CLUSTER_RESTORED ->
          state
              .groups()
              .forEach((name, group) ->
                  ttlMillis.put(name, Long.toString(group.info().spec().ttlMillis())));
      case LEASE_GRANTED, LEASE_RESUMED -> leaseSessions.put(event.epoch(), event.session());
      case MEMBER_JOINED -> joinedAt.put(event.session(), now);
      case SESSION_SUPERSEDED -> onSuperseded(event.session(), now);
      default -> {}
    }
  }

  private void onSuperseded(long session, long now) {
    for (SimAgent agent : cluster.agents()) {
      for (Held each : held.getOrDefault(agent, List.of())) {
        if (each.session == session && each.until > now) {
          checkLoss(agent, each, now, "a takeover");
        }
      }
    }
    onRevoked(session);
  }

  public void onRevoked(long session) {
    revokedAt.put(session, cluster.scheduler().now());
  }

  /** Checks an agent that has just processed an input. */
  public void check(SimAgent agent) {
    long now = cluster.scheduler().now();
    for (SimCoordinator each : cluster.coordinators()) {
      if (lagsSinceRestore(each, agent.session())) {
        laggedAt.put(new Lag(each, agent.session()), now);
      }
    }
    List<Held> current = held.computeIfAbsent(agent, _ -> new ArrayList<>());
    for (Held each : current) {
      if (each.until <= now && (each.claim == null || !each.claim.hasReachedMaxHoldTime())) {
        checkLoss(agent, each, each.until, "its deadline");
      }
    }
    // This comes later, because the loss of a lease must not excuse itself.
    if (agent.hasFailingRole()) {
      failingAt.put(agent.session(), now);
    }
    current.clear();
    for (SimMembership each : agent.memberships()) {
      for (LeaseLifecycle lease : each.validLeases()) {
        current.add(
            new Held(
                each,
                agent.process(),
                leaseSessions.getOrDefault(lease.epoch(), agent.session()),
                lease.epoch(),
                null,
                agent.trueEndOf(lease)));
      }
      for (LockClaim claim : each.locks().validClaims()) {
        current.add(
            new Held(
                each,
                agent.process(),
                agent.session(),
                claim.epoch(),
                claim,
                each.locks().trueEndOf(claim)));
      }
    }
  }

  private void checkLoss(SimAgent agent, Held lost, long at, String cause) {
    AcknowledgedRenewals.Acknowledged last = lost.membership.renewals().lastAt(at);
    // The peers' promises can keep a lease for long after the fault that has cost it.
    long since = Math.min(at - last.ttlNanos(), lost.membership.renewals().confirmedAt());
    // An acknowledgement that arrives just before its own deadline has not ended the stall.
    long renewedAt = lost.membership.renewals().lastAt(at - last.ttlNanos() / 4).sentAt();
    renewedAt = renewedAt == 0 ? last.sentAt() : renewedAt;
    if (!agent.isFull() || !cluster.guaranteesOneHolder(lost.membership.group())) {
      return;
    }
    // A join renews only its own group. The ticket of the others is that of the last keepalive.
    long ticketAt =
        agent.groups().size() == 1
            ? renewedAt
            : Math.min(
                renewedAt, lost.membership.renewals().lastKeepaliveAt(at - last.ttlNanos() / 4));
    // The agent subtracts its margin and the drift bound, and its clock may be fast.
    long limit =
        cluster.maxTtlMillis() * SimScheduler.MILLI * 98 / 100
            - Math.max(250 * SimScheduler.MILLI, last.ttlNanos() / 10);
    Set<Exemption> observed = circumstancesOfStall(agent, lost.session, since, ticketAt);
    addIf(observed, Exemption.UNHEALTHY_HOLDER, lost.process.runningSince() > since);
    addIf(
        observed,
        Exemption.NO_PATH_TO_A_MAJORITY,
        (last.ttlNanos() < TTL_FOR_RECONNECT && agent.connections().wasDroppedSince(since))
            || !reachesMajority(agent, since, each -> each.startedAt() <= since));
    addIf(observed, Exemption.UNREPORTED_FAILURE, hadUnreportedFailure(lost, since, ticketAt));
    boolean atLimit = at - renewedAt >= limit;
    addIf(observed, Exemption.STALL_OF_MAX_TTL, atLimit);
    Optional<Exemption> exemption =
        KeepsRunning.findExemption(
            observed, atLimit || renewalsStalled(agent, lost.session, since));
    if (exemption.isPresent()) {
      recordCase(exemption.get());
    } else {
      recordViolation(
          "%s lost its %s of epoch %d to %s, %d ms after its last renewal with a TTL of %d ms, although it reached a majority"
              .formatted(
                  agent.id(),
                  lost.claim == null ? "lease" : "lock",
                  lost.epoch,
                  cause,
                  (at - last.sentAt()) / SimScheduler.MILLI,
                  last.ttlNanos() / SimScheduler.MILLI));
    }
  }

  private boolean hadUnreportedFailure(Held lost, long since, long ticketAt) {
    return failingAt.getOrDefault(lost.session, 0L) > since
        && cluster.observer().votes().askedAt(lost.session) > ticketAt;
  }

  private void recordCase(Exemption exemption) {
    switch (exemption) {
      case UNHEALTHY_HOLDER, NO_PATH_TO_A_MAJORITY -> {}
      case UNREPORTED_FAILURE -> cluster.recordCase(CoverageCase.STOPPED_FOR_OTHER_ROLE);
      case STALL_OF_MAX_TTL -> cluster.recordCase(CoverageCase.EXTENDED_TO_THE_LIMIT);
      default -> cluster.recordCase(CoverageCase.STOPPED_UNDER_EXEMPTION);
    }
  }

  private Set<Exemption> circumstancesOfStall(
      SimAgent agent, long session, long since, long ticketAt) {
    Set<Exemption> observed = EnumSet.noneOf(Exemption.class);
    addIf(
        observed,
        Exemption.STALL_WITH_RESTARTS,
        !reachesMajority(
            agent,
            since,
            each ->
                each.stateLoadedAt() <= ticketAt
                    && laggedAt.getOrDefault(new Lag(each, session), 0L) <= since));
    addIf(observed, Exemption.STALL_WITH_VOTER_CHANGE, cluster.raft().votersChangedSince(ticketAt));
    addIf(
        observed,
        Exemption.STALL_WITH_TTL_CHANGE,
        agent.groups().stream().anyMatch(each -> ttlChangedAt.getOrDefault(each, 0L) >= ticketAt));
    addIf(
        observed, Exemption.STALL_WITH_REVOCATION, revokedAt.getOrDefault(session, 0L) >= ticketAt);
    addIf(
        observed,
        Exemption.STALL_WITH_UNANSWERED_JOIN,
        joinedAt.getOrDefault(session, 0L) >= ticketAt && !agent.joined());
    return observed;
  }

  private static void addIf(Set<Exemption> observed, Exemption exemption, boolean applies) {
    if (applies) {
      observed.add(exemption);
    }
  }

  /** Returns whether a coordinator has been behind since the wait after a restore, or before. */
  private static boolean lagsSinceRestore(SimCoordinator coordinator, long session) {
    ClusterState state = coordinator.state();
    return state.revision() < session
        && (state.cluster().id().isEmpty() || StateRestorer.awaitsOldCluster(state));
  }

  /** Returns whether anything that a renewal needs has been disturbed since the given time. */
  private boolean renewalsStalled(SimAgent agent, long session, long since) {
    SimCoordinator leader = health.leader();
    return leader == null
        || health.readyAt() > since
        || health.connectedSince(session) > since
        || cluster.coordinators().stream()
            .anyMatch(each ->
                each.disk().fastSince() > since
                    || !cluster.raft().isVoter(each)
                    || !reaches(leader.index(), each, since)
                    || !cluster.links().carriesRelaysSince(each.index(), leader.index(), since)
                    || !reaches(agent.index(), each, since));
  }

  /** Returns whether one path has worked throughout, to a majority of voters that count. */
  private boolean reachesMajority(SimAgent agent, long since, Predicate<SimCoordinator> counts) {
    List<SimCoordinator> voters =
        cluster.coordinators().stream()
            .filter(each -> cluster.raft().isVoter(each) && counts.test(each))
            .toList();
    return voters.stream()
        .filter(first -> reaches(agent.index(), first, since))
        .anyMatch(first ->
            2 * voters.stream().filter(each -> reaches(first.index(), each, since)).count()
                > cluster.coordinatorCount());
  }

  private boolean reaches(int from, SimCoordinator to, long since) {
    return to.networkThreads().runningSince() <= since
        && cluster.links().workingSince(from, to.index()) <= since;
  }
}
