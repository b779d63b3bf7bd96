package io.baton.coordinator.state.command;

import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;

/** What the cluster is asked to do with itself. */
public sealed interface ClusterCommand extends Command {
  /** Hands this command to its case of {@code handler}. */
  <R> R accept(Handler<R> handler);

  @Override
  default <R> R accept(Handlers<R> handlers) {
    return accept(handlers.cluster());
  }

  /**
   * The first command of a cluster: who it is and who its coordinators are.
   *
   * @param firstRevision above all that an earlier cluster can have reached, so that a database
   *     that has seen its epochs takes the new ones; 0: nothing is known of one. Since feature
   *     level 2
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

    /** Of a cluster whose revisions begin with 1. */
    public Found(
        String clusterId,
        long maxTtlMillis,
        long defaultTtlMillis,
        List<CoordinatorInfo> coordinators) {
      this(clusterId, maxTtlMillis, defaultTtlMillis, coordinators, 0);
    }

    @Override
    public int neededLevel() {
      return firstRevision == 0 ? FeatureLevel.FIRST : FeatureLevel.SECOND;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.found(this);
    }
  }

  /** Makes a coordinator known, with its directory, before it gets a vote. */
  record RegisterCoordinator(CoordinatorInfo coordinator) implements ClusterCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.registerCoordinator(this);
    }
  }

  /** Marks a coordinator that lost its vote; its id stays used. */
  record RetireCoordinator(String id) implements ClusterCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.retireCoordinator(this);
    }
  }

  /**
   * From now on all log and decide by that feature level. The leader proposes it only once every
   * voter has said that it knows it: whoever doesn't ends here.
   *
   * @param version the first version that knows it
   */
  record RaiseLevel(int level, String version) implements ClusterCommand {
    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.raiseLevel(this);
    }
  }

  /**
   * The first command of a cluster that begins with a backup (rule 20): see {@link StateRestorer}.
   */
  record Restore(String clusterId, long unixSeconds, List<CoordinatorInfo> coordinators)
      implements ClusterCommand {
    public Restore {
      coordinators = List.copyOf(coordinators);
    }

    @Override
    public int neededLevel() {
      return FeatureLevel.SECOND;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.restore(this);
    }
  }

  /**
   * Somebody knew a revision before the cluster had reached it: its data is an older copy, and its
   * next epochs may have been granted before.
   *
   * @param groups patterns of those for which the witness's word counts
   */
  record Witness(long revision, List<String> groups) implements ClusterCommand {
    public Witness {
      groups = List.copyOf(groups);
    }

    @Override
    public int neededLevel() {
      return FeatureLevel.SECOND;
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.witness(this);
    }
  }

  /** One method a command, so that javac finds the forgotten one. */
  interface Handler<R> {
    R found(Found command);

    R registerCoordinator(RegisterCoordinator command);

    R retireCoordinator(RetireCoordinator command);

    R raiseLevel(RaiseLevel command);

    R restore(Restore command);

    R witness(Witness command);
  }
}
