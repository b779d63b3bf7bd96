package io.baton.coordinator.service.round;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateSize;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;

/**
 * Estimates how many of a round's operations a command is worth. The time to apply a command grows
 * with the part of the state that it visits, which is one group or all of them.
 */
public final class CommandCost {
  /** Visiting this much of the state takes no longer than a small command. */
  private static final int STATE_BYTES_PER_OPERATION = 8 << 10;

  private static final String ALL_GROUPS = "";

  private CommandCost() {}

  /** Returns at least 1, which is also the cost of a command that visits no group. */
  public static long of(ClusterState state, Command command) {
    long visitedBytes =
        switch (command) {
          case GroupCommand.CreateGroup c -> StateSize.of(c.spec());
          case GroupCommand.UpdateGroup c ->
              Math.max(StateSize.of(c.spec()), sizeOf(state, c.group()));
          case GroupCommand.DeleteGroup c -> sizeOf(state, c.group());
          case OperatorCommand c -> sizeOf(state, groupOf(c));
          case AgentCommand.Join c -> slotsOf(state, c.group());
          case AgentCommand.Leave c -> slotsOf(state, c.group());
          case AgentCommand.SetReadiness c -> slotsOf(state, c.group());
          case AgentCommand.SetObstacle c -> slotsOf(state, c.group());
          case AgentCommand.Returns c -> slotsOf(state, c.group());
          case LeaderCommand.Expire c -> slotsOf(state, c.group());
          default -> 0;
        };
    return Math.max(1, Math.ceilDiv(visitedBytes, STATE_BYTES_PER_OPERATION));
  }

  /** A change of a member leads to a new placement of all slots. */
  private static long slotsOf(ClusterState state, String name) {
    Group group = state.group(name);
    return group == null ? 0 : StateSize.ofSlots(group.info().spec().slots());
  }

  private static long sizeOf(ClusterState state, String name) {
    if (name.equals(ALL_GROUPS)) {
      return StateSize.of(state);
    }
    Group group = state.group(name);
    return group == null ? 0 : group.estimatedBytes();
  }

  private static String groupOf(OperatorCommand command) {
    return switch (command) {
      case OperatorCommand.Switchover c -> c.group();
      case OperatorCommand.Failover c -> c.group();
      case OperatorCommand.Revoke c -> c.group();
      case OperatorCommand.DrainMember c -> c.group();
      case OperatorCommand.DrainHost _, OperatorCommand.DrainZone _ -> ALL_GROUPS;
      case OperatorCommand.Pause c -> c.group();
      case OperatorCommand.Resume c -> c.group();
      case OperatorCommand.Acknowledge c -> c.group();
      case OperatorCommand.StartReplicaTask c -> c.group();
      case OperatorCommand.ForgetReplica c -> c.group();
      case OperatorCommand.ForgetAbsent c -> c.group();
      case OperatorCommand.ForceHandover c -> groupOf(c.selector());
      case OperatorCommand.AbortHandover c -> groupOf(c.selector());
    };
  }

  private static String groupOf(HandoverSelector selector) {
    return switch (selector) {
      case HandoverSelector.OfSlot s -> s.group();
      case HandoverSelector.OfMember s -> s.group();
      case HandoverSelector.OfHost _, HandoverSelector.OfZone _ -> ALL_GROUPS;
    };
  }
}
