package io.baton.coordinator.raft;

import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.service.SnapshotStore.Position;
import io.baton.coordinator.state.model.Entity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes this coordinator's snapshots while it goes on applying and answering: the core thread
 * freezes the state, which takes no disk, and the caller's thread waits for the rest.
 */
final class SnapshotTaker {
  private final SnapshotStore snapshots;
  private final Supplier<Stream<Entity>> state;
  private final Executor core;

  /**
   * Nothing is taken yet.
   *
   * @param state the applied state; asked on the core thread
   */
  SnapshotTaker(SnapshotStore snapshots, Supplier<Stream<Entity>> state, Executor core) {
    this.snapshots = snapshots;
    this.state = state;
    this.core = core;
  }

  /**
   * Takes one, and returns when it is durable. Empty: nothing was applied yet, there is no room, or
   * another snapshot took the state's place meanwhile. Neither on the core thread nor on Ratis's
   * updater.
   */
  Optional<Position> take() {
    return CompletableFuture.supplyAsync(() -> snapshots.draft(state.get()), core)
        .join()
        .flatMap(SnapshotStore.Draft::publish);
  }
}
