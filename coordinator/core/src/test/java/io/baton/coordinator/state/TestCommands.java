package io.baton.coordinator.state;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;

/**
 * Creates commands and rounds with defaults for the components that most tests do not care about.
 * For joins, see {@link JoinBuilder}.
 */
public final class TestCommands {
  private TestCommands() {}

  /** Returns a round at the first feature level. */
  public static Round round(
      RoundId id, long atMillis, List<Renewal> renewals, List<CommandRequest> requests) {
    return new Round(id, atMillis, renewals, requests, FeatureLevel.FIRST);
  }

  /** Returns the id of a request that acknowledges no earlier response. */
  public static RequestId requestId(String client, long sequence, long baseRevision) {
    return new RequestId(client, sequence, baseRevision, 0);
  }

  /** Opens the session of a long-lived agent without an account. */
  public static AgentCommand.OpenSession openSession(String agent) {
    return new AgentCommand.OpenSession(agent, "", false);
  }

  public static ClusterCommand.RaiseLevel raiseLevel(int level) {
    return new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level));
  }

  /** Returns a restore for which no operator vouches. */
  public static ClusterCommand.Restore restore(
      String clusterId, long unixSeconds, List<CoordinatorInfo> coordinators) {
    return new ClusterCommand.Restore(clusterId, unixSeconds, coordinators, "");
  }

  /** Returns the request of a member that is fit to run the job, about a regular due time. */
  public static JobCommand.RequestJob requestJob(
      LockCommand.Acquire lock,
      JobCommand.Action action,
      long dueMillis,
      int maxAttempts,
      JobTiming schedule) {
    return new JobCommand.RequestJob(lock, action, dueMillis, maxAttempts, schedule, false, false);
  }
}
