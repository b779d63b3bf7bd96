package io.baton.coordinator.state.command;

import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.CoordinatorInfo;
import java.util.List;

/** A command that changes the cluster itself. */
public sealed interface ClusterCommand extends Command {
  /**
   * Bootstraps a cluster with its id and its coordinators. This is the first command of a new
   * cluster.
   *
   * @param firstRevision a revision higher than any that an earlier cluster can have reached, so
   *     that a database that has seen the old epochs accepts the new ones; 0 if no earlier cluster
   *     is known. Available from feature level 2
   */
  record Found(
      String clusterId,
      long maxTtlMillis,
      long defaultTtlMillis,
      List<CoordinatorInfo> coordinators,
      long firstRevision)
      implements ClusterCommand {
    public Found {
      coordinators = List.copyOf(coordinators);
    }

    /** Creates the command for a cluster whose revisions start at 1. */
    public Found(
        String clusterId,
        long maxTtlMillis,
        long defaultTtlMillis,
        List<CoordinatorInfo> coordinators) {
      this(clusterId, maxTtlMillis, defaultTtlMillis, coordinators, 0);
    }

    @Override
    public int textLength() {
      return coordinators.toString().length();
    }
  }

  /**
   * Registers a coordinator and its data directory before it becomes a voter. With a higher
   * generation, records that a new directory has replaced the previous one among the voters.
   */
  record RegisterCoordinator(CoordinatorInfo coordinator) implements ClusterCommand {
    @Override
    public int textLength() {
      return coordinator.toString().length();
    }
  }

  /** Marks a coordinator that is no longer a voter as retired. Its id cannot be reused. */
  record RetireCoordinator(String id) implements ClusterCommand {}

  /**
   * Raises the feature level by which all coordinators write the log and decide commands. The
   * leader proposes this command only after every voter has reported that it supports the level. A
   * coordinator that does not support the level stops at this command.
   *
   * @param version the first Baton version that supports the level
   */
  record RaiseLevel(int level, String version) implements ClusterCommand {}

  /**
   * Starts a cluster from a backup, as its first command. See {@link StateRestorer}, which
   * implements protocol rule 20.
   *
   * @param vouchedBy the operator who vouched that the old cluster is down and used no TTL or lock
   *     delay above those in the backup, or empty
   */
  record Restore(
      String clusterId, long unixSeconds, List<CoordinatorInfo> coordinators, String vouchedBy)
      implements ClusterCommand {
    public Restore {
      coordinators = List.copyOf(coordinators);
    }

    @Override
    public int textLength() {
      return coordinators.toString().length() + vouchedBy.length();
    }
  }

  /**
   * Reports that a client or peer has seen a revision that the cluster had not reached. The
   * cluster's data has therefore been rolled back, and its next epochs may have been granted
   * before.
   *
   * @param groups name patterns of the groups for which the reporter is trusted
   */
  record Witness(long revision, List<String> groups) implements ClusterCommand {
    public Witness {
      groups = List.copyOf(groups);
    }

    @Override
    public int textLength() {
      return groups.toString().length();
    }
  }

  /**
   * Advances to a revision that a coordinator with a wrong state has shown to an agent, so that
   * later epochs are higher than any that the agent has seen. Each revision gets an event, because
   * watches rely on a history without gaps.
   */
  record SkipRevisions(long revision) implements ClusterCommand {
    /** The most revisions that one command skips. */
    public static final int MAX_SKIPPED = 1_000;
  }
}
