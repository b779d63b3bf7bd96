package io.baton.coordinator.service;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Changes who votes. Only the leader's does anything; any thread may call it and nothing blocks.
 */
public interface VoterChanges {
  /**
   * Registers a coordinator that is waiting with an empty directory and gives it a vote once it has
   * caught up. Completes exceptionally with {@link MembershipException}.
   *
   * @param coordinator its directory is asked of the coordinator itself; the field is ignored
   * @param level the cluster's feature level, which it has to know
   * @param guarded whether access control is on, so that it has to require TLS
   */
  CompletableFuture<Void> add(CoordinatorInfo coordinator, int level, boolean guarded, Actor actor);

  /** Takes a coordinator's vote. Completes exceptionally with {@link MembershipException}. */
  CompletableFuture<Void> remove(String id, boolean allowShrink, Actor actor);

  /** The highest feature level that each of them knows, by id; 0 where one does not answer. */
  CompletableFuture<SortedMap<String, Integer>> levels(List<CoordinatorInfo> coordinators);

  /** The ids of the others among them that do not say, within a second, that they require TLS. */
  CompletableFuture<List<String>> lenient(List<CoordinatorInfo> coordinators);

  /** Why a change of membership was refused. */
  final class MembershipException extends Exception {
    private final transient io.baton.coordinator.state.command.Outcome.Rejected rejection;

    /** Wraps a rejection whose message says what to do. */
    public MembershipException(io.baton.coordinator.state.command.Outcome.Rejected rejection) {
      super(rejection.message());
      this.rejection = rejection;
    }

    /** The code, the field and the message. */
    public io.baton.coordinator.state.command.Outcome.Rejected rejection() {
      return rejection;
    }
  }
}
