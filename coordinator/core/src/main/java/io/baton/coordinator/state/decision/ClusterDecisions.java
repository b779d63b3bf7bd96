package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.job.JobDecisions;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.InputValidation;
import io.baton.coordinator.state.spec.LockDelayScope;
import io.baton.coordinator.state.spec.NamePattern;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.ReplicatedDefaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides {@link ClusterCommand}s. Reads the state but does not change it. */
public final class ClusterDecisions {
  private final ClusterState state;

  public ClusterDecisions(ClusterState state) {
    this.state = state;
  }

  public Decision decide(ClusterCommand command) {
    return switch (command) {
      case ClusterCommand.Found c -> bootstrap(c);
      case ClusterCommand.RegisterCoordinator c -> registerCoordinator(c);
      case ClusterCommand.RetireCoordinator c -> retireCoordinator(c);
      case ClusterCommand.RaiseLevel c -> raiseLevel(c);
      case ClusterCommand.Restore c -> restore(c);
      case ClusterCommand.Witness c -> reportRollback(c);
      case ClusterCommand.SkipRevisions c -> skipRevisions(c);
    };
  }

  private Decision bootstrap(ClusterCommand.Found command) {
    if (!state.cluster().id().isEmpty()) {
      return Decision.reject(
          Code.ALREADY_EXISTS,
          "cluster_id",
          "the cluster has already been bootstrapped with id " + state.cluster().id());
    }
    List<Event> events = new ArrayList<>();
    events.add(
        new ClusterEvent.ClusterBootstrapped(
            command.clusterId(),
            command.maxTtlMillis(),
            command.defaultTtlMillis(),
            command.firstRevision()));
    command.coordinators().forEach(c -> events.add(new ClusterEvent.CoordinatorRegistered(c)));
    return Decision.accept(Outcome.Done.DONE, events);
  }

  private Decision restore(ClusterCommand.Restore command) {
    if (!state.cluster().id().isEmpty()) {
      return Decision.obsolete("the cluster has already been restored");
    }
    List<Event> events = new ArrayList<>();
    events.add(
        new ClusterEvent.ClusterRestored(
            command.clusterId(),
            StateRestorer.firstRevision(state.revision(), command.unixSeconds()),
            StateRestorer.holdMillis(state)));
    if (!command.vouchedBy().isEmpty()) {
      events.add(new ClusterEvent.RestoreWaitShortened(command.vouchedBy()));
    }
    command.coordinators().forEach(c -> events.add(new ClusterEvent.CoordinatorRegistered(c)));
    events.addAll(JobDecisions.interruptRestoredRuns(state));
    return Decision.accept(Outcome.Done.DONE, events);
  }

  /**
   * Marks the groups that match the reporter's patterns as rolled back. The empty name stands for
   * groups that are created later, and matches only if the reporter is trusted for all groups.
   */
  private Decision reportRollback(ClusterCommand.Witness command) {
    List<String> groups =
        Stream.concat(Stream.of(""), state.groups().keySet().stream())
            .filter(group ->
                NamePattern.anyMatches(command.groups(), group)
                    && !StateRestorer.isRolledBack(state, group))
            .toList();
    return groups.isEmpty()
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.RollbackDetected(command.revision(), groups));
  }

  private Decision skipRevisions(ClusterCommand.SkipRevisions command) {
    if (command.revision() <= state.revision()) {
      return Decision.noChange();
    }
    long count =
        Math.min(command.revision() - state.revision(), ClusterCommand.SkipRevisions.MAX_SKIPPED);
    return Decision.accept(
        Outcome.Done.DONE, Collections.nCopies((int) count, new ClusterEvent.RevisionSkipped()));
  }

  private Decision registerCoordinator(ClusterCommand.RegisterCoordinator command) {
    CoordinatorInfo wanted = command.coordinator();
    Outcome.Rejected name = InputValidation.name("id", wanted.id());
    if (name != null) {
      return new Decision.Reject(name);
    }
    for (CoordinatorInfo other : state.coordinators().values()) {
      if (!other.retired() && !other.id().equals(wanted.id())) {
        Outcome.Rejected addressConflict = addressConflict(wanted, other);
        if (addressConflict != null) {
          return new Decision.Reject(addressConflict);
        }
      }
    }
    CoordinatorInfo known = state.coordinators().get(wanted.id());
    if (known == null) {
      return Decision.accept(new ClusterEvent.CoordinatorRegistered(wanted));
    }
    boolean sameVoter =
        known.directory().equals(wanted.directory()) && known.generation() == wanted.generation();
    if (known.retired() || (!sameVoter && wanted.generation() <= known.generation())) {
      return Decision.reject(
          Code.ALREADY_EXISTS,
          "id",
          "coordinator id "
              + wanted.id()
              + " has already been used with another data directory; choose a new id");
    }
    return known.equals(wanted)
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.CoordinatorRegistered(wanted));
  }

  private static Outcome.@Nullable Rejected addressConflict(
      CoordinatorInfo wanted, CoordinatorInfo other) {
    boolean api = wanted.apiAddress().equals(other.apiAddress());
    boolean raft = wanted.raftAddress().equals(other.raftAddress());
    return api || raft
        ? new Outcome.Rejected(
            Code.PRECONDITION,
            raft ? "raft_address" : "api_address",
            "the address is already used by coordinator "
                + other.id()
                + "; remove that coordinator first")
        : null;
  }

  private Decision retireCoordinator(ClusterCommand.RetireCoordinator command) {
    CoordinatorInfo known = state.coordinators().get(command.id());
    if (known == null) {
      return Decision.reject(
          Code.NOT_FOUND, "id", "coordinator " + command.id() + " does not exist");
    }
    return known.retired()
        ? Decision.noChange()
        : Decision.accept(new ClusterEvent.CoordinatorRetired(command.id()));
  }

  private Decision raiseLevel(ClusterCommand.RaiseLevel command) {
    if (command.level() <= state.cluster().featureLevel()) {
      return Decision.noChange();
    }
    List<Event> events = new ArrayList<>();
    events.add(new ClusterEvent.LevelRaised(command.level(), command.version()));
    state
        .groups()
        .forEach((name, group) -> {
          GroupSpec raised = raise(group.info().spec(), command.level());
          if (!raised.equals(group.info().spec())) {
            events.add(new GroupEvent.GroupChanged(name, raised));
          }
        });
    return Decision.accept(events.toArray(Event[]::new));
  }

  /** Replaces the stored values that the new level no longer allows. */
  private static GroupSpec raise(GroupSpec stored, int level) {
    GroupSpec spec = stored;
    if (ReplayRule.NO_DISCONNECT_GRACE.isIn(level)) {
      spec = spec.withFailover(spec.failover().withoutDisconnectGrace());
    }
    if (ReplayRule.PROGRESS_COUNTS.isIn(level)) {
      spec = ReplicatedDefaults.countProgress(spec);
    }
    return ReplayRule.LOCK_DELAY_COVERS_LOCKS.isIn(level) ? LockDelayScope.widen(spec) : spec;
  }
}
