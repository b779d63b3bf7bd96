package io.baton.simulation.node;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.RevisionHasNoGaps;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A watch client of one coordinator. It can apply backpressure, and resumes from its last revision after the coordinator restarts.
 */
final class SimWatcher implements CoordinatorApi.WatchSink {
  private final SimulatedCluster world;
  private final RevisionHasNoGaps revisions;
  private final SimCoordinator coordinator;
  private final String group;
  private final Manner manner;
  private SimProcess watched;
  private CoordinatorApi.@Nullable Subscription subscription;
  private long next;
  private boolean busy;

  /**
   * The behavior of a watcher.
   */
  enum Manner {
    /**
     * Accepts every delivery immediately, until the end of the run.
     */
    STEADY,
    /**
     * Pauses occasionally, and watches until the end of the run.
     */
    SLOW,
    /**
     * Stops once it has caught up or has received COMPACTED.
     */
    PASSING
  }

  /**
   * Creates a watcher.
   * @param group the group to watch, or empty for all groups
   */
  SimWatcher(
      SimulatedCluster world, SimCoordinator coordinator, String group, long from, Manner manner) {
    this.world = world;
    this.revisions = world.revisions();
    this.coordinator = coordinator;
    this.group = group;
    this.watched = coordinator.life();
    this.next = from;
    this.manner = manner;
  }

  boolean watches(SimCoordinator one) {
    return one == coordinator;
  }

  void subscribe() {
    watched = coordinator.life();
    if (watched.alive()) {
      coordinator.act(() -> subscription = coordinator.api().watch(next, group, this));
    }
  }

  /**
   * Checks at the end of the run that this watcher has received everything up to the revision.
   */
  void settled(long revision) {
    String name = "the watch of " + (group.isEmpty() ? "all groups" : group) + " at " + coordinator.id();
    world.watches().settled(name, next, revision);
  }

  @Override
  public boolean ready() {
    return !busy && watched == coordinator.life();
  }

  @Override
  public void deliver(List<HistoryEvent> events, long revision) {
    world.history().learn(coordinator);
    long passedOver = world.watches().delivered(group, next, events, revision);
    world.covered(CoverageCase.WATCH_PASSED_OVER, passedOver > 0);
    if (group.isEmpty()) {
      revisions.delivered(next, events);
    }
    next = Math.max(next, revision + 1);
    if (!events.isEmpty()) {
      world.covered(CoverageCase.WATCH_READ_OLD, revision < coordinator.state().revision() - 100);
      rest();
    }
    CoordinatorApi.Subscription mine = subscription;
    if (manner == Manner.PASSING && mine != null && revision == coordinator.state().revision()) {
      coordinator.act(mine::cancel);
    }
  }

  private void rest() {
    if (manner != Manner.STEADY && world.random().nextInt(10) == 0) {
      busy = true;
      SimProcess at = watched;
      world
          .scheduler()
          .after(
              world.random().nextInt(800) * SimScheduler.MILLI,
              () -> {
                busy = false;
                CoordinatorApi.Subscription mine = subscription;
                if (mine != null && at == coordinator.life() && at.alive()) {
                  world.covered(CoverageCase.WATCH_SLOW);
                  coordinator.act(mine::resume);
                }
              });
    }
  }

  @Override
  public void compacted(long compactedRevision) {
    world.covered(CoverageCase.WATCH_COMPACTED);
    world.watches().compacted(next, compactedRevision, coordinator.state().revision());
    next = compactedRevision + 1;
    if (manner != Manner.PASSING) {
      subscribe();
    }
  }
}
