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
 * A watch client of one coordinator. It can apply backpressure, and resumes from its last revision
 * after the coordinator restarts.
 */
final class SimWatcher implements CoordinatorApi.WatchSink {
  private final SimulatedCluster cluster;
  private final RevisionHasNoGaps revisions;
  private final SimCoordinator coordinator;
  private final String group;
  private final Behavior behavior;
  private SimProcess watched;
  private CoordinatorApi.@Nullable Subscription subscription;
  private long next;
  private boolean busy;

  /** The behavior of a watcher. */
  enum Behavior {
    /** Accepts every delivery immediately, until the end of the run. */
    STEADY,
    /** Pauses occasionally, and watches until the end of the run. */
    SLOW,
    /** Stops once it has caught up or has received COMPACTED. */
    SHORT_LIVED
  }

  /**
   * Creates a watcher.
   *
   * @param group the group to watch, or empty for all groups
   */
  SimWatcher(
      SimulatedCluster cluster,
      SimCoordinator coordinator,
      String group,
      long from,
      Behavior behavior) {
    this.cluster = cluster;
    this.revisions = cluster.revisions();
    this.coordinator = coordinator;
    this.group = group;
    this.watched = coordinator.process();
    this.next = from;
    this.behavior = behavior;
  }

  boolean watches(SimCoordinator other) {
    return other == coordinator;
  }

  void subscribe() {
    watched = coordinator.process();
    if (watched.alive()) {
      coordinator.runStep(() -> subscription = coordinator.api().watch(next, group, this));
    }
  }

  /** Checks at the end of the run that this watcher has received everything up to the revision. */
  void checkAtEnd(long revision) {
    String name =
        "the watch of " + (group.isEmpty() ? "all groups" : group) + " at " + coordinator.id();
    cluster.watches().checkAtEnd(name, next, revision);
  }

  @Override
  public boolean isReady() {
    return !busy && watched == coordinator.process();
  }

  @Override
  public void deliver(List<HistoryEvent> events, long revision) {
    cluster.history().appendNewEvents(coordinator);
    long skipped = cluster.watches().onDelivered(group, next, events, revision);
    cluster.recordCase(CoverageCase.WATCH_SKIPPED_OTHER_GROUP, skipped > 0);
    if (group.isEmpty()) {
      revisions.onDelivered(next, events);
    }
    next = Math.max(next, revision + 1);
    if (!events.isEmpty()) {
      cluster.recordCase(
          CoverageCase.WATCH_READ_OLD, revision < coordinator.state().revision() - 100);
      maybePause();
    }
    CoordinatorApi.Subscription current = subscription;
    if (behavior == Behavior.SHORT_LIVED
        && current != null
        && revision == coordinator.state().revision()) {
      coordinator.runStep(current::cancel);
    }
  }

  private void maybePause() {
    if (behavior != Behavior.STEADY && cluster.random().nextInt(10) == 0) {
      busy = true;
      SimProcess process = watched;
      cluster
          .scheduler()
          .after(
              cluster.random().nextInt(800) * SimScheduler.MILLI,
              () -> {
                busy = false;
                CoordinatorApi.Subscription current = subscription;
                if (current != null && process == coordinator.process() && process.alive()) {
                  cluster.recordCase(CoverageCase.WATCH_SLOW);
                  coordinator.runStep(current::resume);
                }
              });
    }
  }

  @Override
  public void compacted(long compactedRevision) {
    cluster.history().appendNewEvents(coordinator);
    cluster.recordCase(CoverageCase.WATCH_COMPACTED);
    cluster.watches().onCompacted(next, compactedRevision, coordinator.state().revision());
    next = compactedRevision + 1;
    if (behavior != Behavior.SHORT_LIVED) {
      subscribe();
    }
  }
}
