package io.baton.simulation.invariant;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Round;
import io.baton.simulation.node.SimCoordinator;

/**
 * A coordinator of an older version meets nothing that it doesn't know: it would decide without it,
 * and so differently.
 */
public final class OldCoordinatorsStayCompatible extends Invariant {
  /** A coordinator that knows feature levels up to {@code known} is about to apply a round. */
  public void applying(SimCoordinator coordinator, int known, Round round) {
    if (round.level() > known) {
      violated(coordinator.id() + " knows level " + known + " and met a round of " + round.level());
    }
    for (CommandRequest request : round.requests()) {
      if (levelOf(request.command()) > known) {
        violated(coordinator.id() + " knows level " + known + " and met " + request.command());
      }
    }
  }

  /** The same with another's snapshot. */
  public void installing(SimCoordinator coordinator, int known, ClusterState state) {
    if (state.cluster().featureLevel() > known) {
      violated(coordinator.id() + " knows level " + known + " and was sent a newer state");
    }
  }

  private static int levelOf(Command command) {
    return command instanceof ClusterCommand.RaiseLevel raise
        ? raise.level()
        : command.neededLevel();
  }
}
