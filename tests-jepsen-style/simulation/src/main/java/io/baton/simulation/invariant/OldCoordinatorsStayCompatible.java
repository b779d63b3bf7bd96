package io.baton.simulation.invariant;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Round;
import io.baton.simulation.node.SimCoordinator;

/**
 * Checks that an older coordinator never receives a round, command or snapshot from a feature level
 * that it does not support. It would ignore the new data and diverge from the other replicas.
 */
public final class OldCoordinatorsStayCompatible extends Invariant {
  /**
   * Checks a round that a coordinator is about to apply.
   *
   * @param supportedLevel the highest feature level that the coordinator supports
   */
  public void checkRound(SimCoordinator coordinator, int supportedLevel, Round round) {
    if (round.level() > supportedLevel) {
      recordViolation(
          coordinator.id()
              + " supports level "
              + supportedLevel
              + " but received a round of level "
              + round.level());
    }
    for (CommandRequest request : round.requests()) {
      if (levelOf(request.command()) > supportedLevel) {
        recordViolation(
            coordinator.id()
                + " supports level "
                + supportedLevel
                + " but received "
                + request.command());
      }
    }
  }

  /** Checks a snapshot that a coordinator has received from the leader. */
  public void checkSnapshot(SimCoordinator coordinator, int supportedLevel, ClusterState state) {
    if (state.cluster().featureLevel() > supportedLevel) {
      recordViolation(
          coordinator.id()
              + " supports level "
              + supportedLevel
              + " but received a snapshot of a higher level");
    }
  }

  private static int levelOf(Command command) {
    return command instanceof ClusterCommand.RaiseLevel raise
        ? raise.level()
        : command.neededLevel();
  }
}
