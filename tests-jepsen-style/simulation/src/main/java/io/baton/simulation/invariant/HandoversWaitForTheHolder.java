package io.baton.simulation.invariant;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.OnDemoteDeadline;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that a planned move does not revoke a started lease before {@code demote-deadline}, unless
 * an operator forces it, the holder is unhealthy, or its agent does not handle release requests. At
 * the deadline, the group's {@code on-demote-deadline} policy must apply.
 */
public final class HandoversWaitForTheHolder extends Invariant {
  /** The tolerance for clocks, which run up to 0.5% fast. */
  private static final double CLOCK_TOLERANCE = 0.99;

  private final Set<String> forcingActors = new HashSet<>();
  private final Set<Long> forcedLater = new HashSet<>();
  private final Set<String> unhealthy = new HashSet<>();

  /** Records a command that an operator sends. Each command has a unique actor name. */
  public void onCommandSent(String actor, Command command) {
    if (command instanceof OperatorCommand.ForceHandover
        || (command instanceof OperatorCommand.Switchover switchover && switchover.force())) {
      forcingActors.add(actor);
    }
  }

  /** Records a member's readiness when it joins or its readiness changes. */
  public void onReadinessChanged(HistoryEvent event) {
    String member = event.group() + "/" + event.member();
    if ("UNHEALTHY".equals(event.details().get("readiness"))) {
      unhealthy.add(member);
    } else {
      unhealthy.remove(member);
    }
  }

  /** Records a switchover that is waiting for a candidate. */
  public void onSwitchoverPlanned(HistoryEvent event) {
    if (isForced(event)) {
      forcedLater.add(event.epoch());
    }
  }

  /**
   * Checks a revocation.
   *
   * @param handlesRequests whether the holder's agent handles release requests
   */
  public void onLeaseRevoked(
      HistoryEvent event,
      LeaseHistory lease,
      boolean handlesRequests,
      GroupSpec spec,
      SimulatedCluster cluster) {
    String trigger = LeaseMoveClassifier.trigger(event);
    boolean forced =
        isForced(event)
            || (event.cause() == ChangeCause.SWITCHOVER && forcedLater.contains(lease.epoch));
    if (trigger.equals(ChangeCause.DEADLINE_PASSED.name())) {
      boolean afterAbort = lease.release == ChangeCause.HANDOVER_ABORTED;
      cluster.recordCase(
          afterAbort ? CoverageCase.REVOKED_AFTER_ABORT : CoverageCase.FORCED_AT_DEADLINE);
      checkDeadline(
          lease, spec, afterAbort ? OnDemoteDeadline.of(spec) : OnDemoteDeadline.FORCE, cluster);
    } else if (trigger.equals(ChangeCause.REQUESTED.name())) {
      cluster.recordCase(CoverageCase.FORCED_BY_OPERATOR);
      cluster.recordCase(
          CoverageCase.SWITCHED_WITHOUT_WAITING, lease.changedAt == cluster.scheduler().now());
      if (!forced) {
        recordViolation(lease + " is forced, but no operator asked for that");
      }
    } else if (trigger.isEmpty()
        && LeaseMoveClassifier.isPlanned(event.cause())
        && lease.started
        && handlesRequests) {
      boolean redirected = forced && lease.release != null;
      if (!redirected && !unhealthy.contains(event.group() + "/" + event.member())) {
        recordViolation(lease + " is revoked (" + event.cause() + ") without a release request");
      }
    }
  }

  /** Checks a deadline after which the release goes on. */
  public void onDeadlineMissed(
      HistoryEvent event, LeaseHistory lease, GroupSpec spec, SimulatedCluster cluster) {
    boolean first = event.type() == HistoryEvent.Type.LEASE_RELEASE_OVERDUE;
    cluster.recordCase(first ? CoverageCase.INTERRUPTED_AT_DEADLINE : CoverageCase.STALLED);
    boolean afterAbort = lease.release == ChangeCause.HANDOVER_ABORTED;
    checkDeadline(
        lease, spec, afterAbort ? OnDemoteDeadline.of(spec) : OnDemoteDeadline.FORCE, cluster);
  }

  public void onRequestWithdrawn(
      HistoryEvent event, LeaseHistory lease, GroupSpec spec, SimulatedCluster cluster) {
    if ("not_stopped".equals(event.details().get("reason"))) {
      cluster.recordCase(CoverageCase.GIVEN_UP);
      checkDeadline(lease, spec, OnDemoteDeadline.FORCE, cluster);
    } else if (event.cause() == ChangeCause.DEADLINE_PASSED) {
      cluster.recordCase(CoverageCase.ABORTED_AT_DEADLINE);
      checkDeadline(lease, spec, OnDemoteDeadline.ABORT, cluster);
    }
  }

  private void checkDeadline(
      LeaseHistory lease, GroupSpec spec, OnDemoteDeadline applied, SimulatedCluster cluster) {
    long waited = (cluster.scheduler().now() - lease.changedAt) / SimScheduler.MILLI;
    if (waited < spec.demoteMillis() * CLOCK_TOLERANCE && cluster.isWithinDriftBound()) {
      recordViolation(
          "the release of %s timed out after only %d of %d ms"
              .formatted(lease, waited, spec.demoteMillis()));
    }
    if (applied != OnDemoteDeadline.of(spec)) {
      recordViolation(
          applied + " is applied to " + lease + ", but the policy is " + OnDemoteDeadline.of(spec));
    }
  }

  private boolean isForced(HistoryEvent event) {
    return forcingActors.contains(event.actor().name());
  }
}
