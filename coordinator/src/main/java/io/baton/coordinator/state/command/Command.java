package io.baton.coordinator.state.command;

import io.baton.coordinator.state.spec.FeatureLevel;

/** What a round can ask of the state machine: a family each for who asks. */
public sealed interface Command
    permits ClusterCommand,
        GroupCommand,
        OperatorCommand,
        AgentCommand,
        LeaderCommand,
        AccessCommand,
        LockCommand {
  /** Hands this command to its case of the handler of its family. */
  <R> R accept(Handlers<R> handlers);

  /** The first feature level that knows all of it: before that is reached it is not logged. */
  default int neededLevel() {
    return FeatureLevel.FIRST;
  }

  /** A handler for each family. */
  record Handlers<R>(
      ClusterCommand.Handler<R> cluster,
      GroupCommand.Handler<R> groups,
      OperatorCommand.Handler<R> operators,
      AgentCommand.Handler<R> agents,
      LeaderCommand.Handler<R> duties,
      AccessCommand.Handler<R> access,
      LockCommand.Handler<R> locks) {}
}
