package io.baton.coordinator.state.command;

import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.spec.FeatureLevel;

/**
 * An input to the state machine, carried in a {@link Round}. Commands are grouped into families by
 * sender or subject.
 */
public sealed interface Command
    permits ClusterCommand,
        GroupCommand,
        OperatorCommand,
        AgentCommand,
        LeaderCommand,
        AccessCommand,
        LockCommand,
        JobCommand {
  /**
   * Returns the feature level that the cluster must reach before this command is written to the
   * log. Only a command or a field that is newer than the previous release has to override it,
   * because no cluster serves below that release's level.
   */
  default int neededLevel() {
    return FeatureLevel.FIRST;
  }

  /**
   * Returns the number of characters in this command's free text and lists, from which the leader
   * estimates the size of a round. A fixed allowance covers numbers, and the names of one group and
   * one member. A test demands an override from every command that has more than that.
   */
  default int textLength() {
    return 0;
  }
}
