package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import java.util.Objects;

/**
 * Generates a random command of feature level 3, or one that starts or interferes with a graceful
 * release.
 */
final class LikelyReleaseCommand {
  private LikelyReleaseCommand() {}

  static Command draw(ClusterState state, SeededRandom dice, List<Lease> leases) {
    List<Lease> involved =
        leases.stream().filter(lease -> lease.isLeaving() || lease.withdrawn()).toList();
    Lease lease = dice.pick(involved.isEmpty() || dice.oneIn(3) ? leases : involved);
    Group group = Objects.requireNonNull(state.group(lease.group()));
    String name = lease.group();
    long session = lease.session();
    int slot = lease.slot();
    long epoch = dice.maybeOffByOne(lease.epoch());
    if (state.cluster().has(ReplayRule.WORKING_SUCCESSORS)
        && !group.members().isEmpty()
        && dice.oneIn(4)) {
      Member member = dice.pick(List.copyOf(group.members().values()));
      Obstacle.Kind kind = dice.pick(Obstacle.Kind.CANNOT_START, Obstacle.Kind.ROLE_NOT_REQUESTED);
      return lease.works() || dice.oneIn(3)
          ? new AgentCommand.SetObstacle(
              member.session(),
              name,
              member.joinRevision(),
              dice.oneIn(2) ? null : new Obstacle(kind, "drawn"))
          : new AgentCommand.Started(session, name, slot, epoch, !lease.started());
    }
    if (!lease.started() && !lease.isLeaving()) {
      return new AgentCommand.Started(session, name, slot, epoch, false);
    }
    if (dice.oneIn(25)) {
      return new AgentCommand.ReportCrash(state.requireSession(lease.session()).agent());
    }
    PendingDelay deadline =
        state.pendingDelay(PendingDelay.keyOf(name, PendingDelay.Kind.RELEASE, slot));
    HandoverSelector selector =
        dice.pick(
            new HandoverSelector.OfSlot(name, slot),
            new HandoverSelector.OfMember(name, lease.member()),
            new HandoverSelector.OfHost(dice.pick("h1", "h2")));
    return dice.pick(
        new OperatorCommand.Switchover(name, slot, "", "", dice.pick(0L, 5_000L), dice.oneIn(4)),
        new OperatorCommand.DrainMember(name, lease.member(), !dice.oneIn(4), 0),
        new OperatorCommand.DrainHost(dice.pick("h1", "h2"), dice.oneIn(2), 0, 0),
        dice.oneIn(3)
            ? new OperatorCommand.ForceHandover(selector)
            : new OperatorCommand.AbortHandover(selector),
        new LeaderCommand.ReleaseOverdue(
            name,
            slot,
            deadline == null ? 0 : dice.maybeOffByOne(deadline.revision()),
            dice.maybeOffByOne(group.info().specRevision()),
            state.revision() % 3 != 0),
        new AgentCommand.Releasing(
            session,
            name,
            slot,
            epoch,
            dice.oneIn(4)
                ? dice.pick(ChangeCause.LEFT, ChangeCause.RESIGNED, ChangeCause.LAPSED)
                : ChangeCause.HANDOVER_ABORTED,
            ""),
        new AgentCommand.Stopped(
            session,
            name,
            slot,
            epoch,
            dice.pick(StopRecord.CLEAN, StopRecord.forcedBecause("killed"))),
        new AgentCommand.SetReadiness(
            session,
            name,
            lease.joinRevision(),
            dice.pick(MemberReadiness.READY, MemberReadiness.UNHEALTHY),
            "",
            null),
        dice.oneIn(4)
            ? new AgentCommand.Lapsed(session, name, slot, epoch, ChangeCause.SERVICE_FAILED, "")
            : new AgentCommand.EnableReleaseRequests(session, name, lease.joinRevision()));
  }
}
