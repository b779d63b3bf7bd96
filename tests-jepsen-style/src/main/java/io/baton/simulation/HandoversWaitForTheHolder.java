package io.baton.simulation;

import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.GroupSpec;
import io.baton.coordinator.state.HistoryEvent;
import io.baton.coordinator.state.OnDemoteDeadline;
import io.baton.coordinator.state.OperatorCommand;
import java.util.HashSet;
import java.util.Set;

/**
 * A planned move of a started lease does not revoke it before {@code demote-deadline}, unless an
 * operator forces it, the holder is unhealthy, or its agent does not handle release requests. At
 * the deadline, the group's {@code on-demote-deadline} policy applies.
 */
final class HandoversWaitForTheHolder extends Invariant {
  /** Clocks run up to half a percent fast. */
  private static final double FAST = 0.99;

  private final Set<String> forcingActors = new HashSet<>();
  private final Set<Long> forcedLater = new HashSet<>();
  private final Set<String> unhealthy = new HashSet<>();

  /** An operator sends a command under an actor name of its own. */
  void ordered(String actor, Command command) {
    if (command instanceof OperatorCommand.ForceHandover
        || (command instanceof OperatorCommand.Switchover switchover && switchover.force())) {
      forcingActors.add(actor);
    }
  }

  /** A member joined, or its readiness changed. */
  void readinessChanged(HistoryEvent event) {
    String member = event.group() + "/" + event.member();
    if ("UNHEALTHY".equals(event.details().get("readiness"))) {
      unhealthy.add(member);
    } else {
      unhealthy.remove(member);
    }
  }

  /** A switchover waits for a candidate. */
  void planned(HistoryEvent event) {
    if (isForced(event)) {
      forcedLater.add(event.epoch());
    }
  }

  /** {@code obeysRequests}: the coordinators know that the holder handles release requests. */
  void revoked(
      HistoryEvent event, LeaseStory lease, boolean obeysRequests, GroupSpec spec, World world) {
    String trigger = Moves.trigger(event);
    boolean forced =
        isForced(event) || (event.cause() == Cause.SWITCHOVER && forcedLater.contains(lease.epoch));
    if (trigger.equals(Cause.DEADLINE_PASSED.name())) {
      boolean again = lease.release == Cause.HANDOVER_ABORTED;
      world.covered(again ? Case.REVOKED_AFTER_ABORT : Case.FORCED_AT_DEADLINE);
      deadlinePassed(
          lease, spec, again ? OnDemoteDeadline.of(spec) : OnDemoteDeadline.FORCE, world);
    } else if (trigger.equals(Cause.REQUESTED.name())) {
      world.covered(Case.FORCED_BY_OPERATOR);
      world.covered(Case.SWITCHED_WITHOUT_WAITING, lease.changedAt == world.scheduler().now());
      if (!forced) {
        violated(lease + " is forced, but no operator asked for that");
      }
    } else if (trigger.isEmpty()
        && Moves.isPlanned(event.cause())
        && lease.started
        && obeysRequests) {
      boolean redirected = forced && lease.release != null;
      if (!redirected && !unhealthy.contains(event.group() + "/" + event.member())) {
        violated(lease + " is revoked (" + event.cause() + ") without a release request");
      }
    }
  }

  void withdrawn(HistoryEvent event, LeaseStory lease, GroupSpec spec, World world) {
    if (event.cause() == Cause.DEADLINE_PASSED) {
      world.covered(Case.ABORTED_AT_DEADLINE);
      deadlinePassed(lease, spec, OnDemoteDeadline.ABORT, world);
    }
  }

  private void deadlinePassed(
      LeaseStory lease, GroupSpec spec, OnDemoteDeadline applied, World world) {
    long waited = (world.scheduler().now() - lease.changedAt) / Scheduler.MILLI;
    if (waited < spec.demoteMillis() * FAST && world.withinDrift()) {
      violated("%s is out of time after %d of %d ms".formatted(lease, waited, spec.demoteMillis()));
    }
    if (applied != OnDemoteDeadline.of(spec)) {
      violated(
          applied + " is applied to " + lease + ", but the policy is " + OnDemoteDeadline.of(spec));
    }
  }

  private boolean isForced(HistoryEvent event) {
    return forcingActors.contains(event.actor().name());
  }
}
