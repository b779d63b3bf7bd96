package io.baton.coordinator.raft.voters;

import io.baton.coordinator.raft.VoterId;
import io.baton.coordinator.state.model.Actor;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.Phase;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the rejoin of a coordinator that has {@code node.auto-rejoin} set, and completes
 * interrupted rejoins. The leader's {@link PeerPoller} calls it from one thread.
 */
final class AutomaticRejoin {
  private static final Logger LOG = LoggerFactory.getLogger(AutomaticRejoin.class);
  private static final Actor ACTOR = new Actor(Actor.SYSTEM.name(), "automatic rejoin");

  private final RatisVoterChanges changes;
  private final Map<String, String> lastFailures = new ConcurrentHashMap<>();
  private CompletableFuture<?> running = CompletableFuture.allOf();

  AutomaticRejoin(RatisVoterChanges changes) {
    this.changes = changes;
  }

  /** Queues the necessary changes, unless those of the previous poll are still running. */
  void onPoll(Map<VoterId, Description> responses) {
    if (!running.isDone()) {
      return;
    }
    // The changes run in order, so it is enough to remember the last one.
    running = changes.registerRejoinedVoters();
    responses.forEach((voter, response) -> {
      boolean asks = response.getPhase() == Phase.PHASE_EMPTY && response.getAutoRejoin();
      boolean admitted = response.getGeneration() > voter.generation();
      if (asks || admitted) {
        running =
            changes
                .rejoin(voter.name(), ACTOR)
                .whenComplete((nothing, failure) -> report(voter.name(), failure));
      }
    });
  }

  private void report(String id, @Nullable Throwable failure) {
    if (failure == null) {
      lastFailures.remove(id);
      return;
    }
    String message = String.valueOf(failure.getMessage());
    if (!message.equals(lastFailures.put(id, message))) {
      LOG.warn("coordinator {} cannot rejoin yet: {}", id, message);
    }
  }
}
