package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.AgentCommand;
import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Command;
import io.baton.coordinator.state.DutyCommand;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.HandoverSelector;
import io.baton.coordinator.state.Lease;
import io.baton.coordinator.state.OperatorCommand;
import io.baton.coordinator.state.Readiness;
import io.baton.coordinator.state.Stop;
import io.baton.coordinator.state.Wait;
import java.util.List;
import java.util.Objects;

/** Draws a command of feature level 3, or one that starts or disturbs a graceful release. */
final class LikelyReleaseCommand {
  private LikelyReleaseCommand() {}

  static Command draw(ClusterState state, Dice dice, List<Lease> leases) {
    List<Lease> involved =
        leases.stream().filter(lease -> lease.leaving() || lease.withdrawn()).toList();
    Lease lease = dice.of(involved.isEmpty() || dice.oneIn(3) ? leases : involved);
    Group group = Objects.requireNonNull(state.group(lease.group()));
    String name = lease.group();
    long session = lease.session();
    int slot = lease.slot();
    long epoch = dice.about(lease.epoch());
    if (!lease.started() && !lease.leaving()) {
      return new AgentCommand.Started(session, name, slot, epoch);
    }
    Wait deadline = state.waitOf(Wait.keyOf(name, Wait.Kind.RELEASE, slot));
    HandoverSelector selector =
        dice.of(
            new HandoverSelector.OfSlot(name, slot),
            new HandoverSelector.OfMember(name, lease.member()),
            new HandoverSelector.OfHost(dice.of("h1", "h2")));
    return dice.of(
        new OperatorCommand.Switchover(name, slot, "", "", dice.of(0L, 5_000L), dice.oneIn(4)),
        new OperatorCommand.DrainMember(name, lease.member(), !dice.oneIn(4)),
        new OperatorCommand.DrainHost(dice.of("h1", "h2"), dice.oneIn(2)),
        dice.oneIn(3)
            ? new OperatorCommand.ForceHandover(selector)
            : new OperatorCommand.AbortHandover(selector),
        new DutyCommand.ReleaseOverdue(
            name,
            slot,
            deadline == null ? 0 : dice.about(deadline.revision()),
            dice.about(group.info().specRevision())),
        new AgentCommand.Releasing(
            session,
            name,
            slot,
            epoch,
            dice.oneIn(4)
                ? dice.of(Cause.LEFT, Cause.RESIGNED, Cause.LAPSED)
                : Cause.HANDOVER_ABORTED,
            ""),
        new AgentCommand.Stopped(
            session, name, slot, epoch, dice.of(Stop.CLEAN, Stop.forcedBecause("killed"))),
        new AgentCommand.SetReadiness(
            session, name, lease.joinRevision(), dice.of(Readiness.READY, Readiness.UNHEALTHY), ""),
        dice.oneIn(4)
            ? new AgentCommand.Lapsed(session, name, slot, epoch, Cause.SERVICE_FAILED, "")
            : new AgentCommand.EnableReleaseRequests(session, name, lease.joinRevision()));
  }
}
