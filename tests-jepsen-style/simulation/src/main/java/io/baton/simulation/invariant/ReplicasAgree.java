package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that coordinators that have applied the same entries have the same state, including
 * renewal numbers, and the same history.
 */
public final class ReplicasAgree extends Invariant {
  private static final int COMPARE_EVERY_ENTRIES = 128;

  private final SimHistory history;
  private final Map<Long, List<Entity>> snapshots = new HashMap<>();

  /**
   * The revision at the start of the run. The history up to it is seeded identically on all
   * coordinators.
   */
  private long initialRevision;

  public ReplicasAgree(SimHistory history) {
    this.history = history;
  }

  /**
   * Checks a coordinator that has applied an entry.
   *
   * @param before the coordinator's revision before the entry
   */
  public void onEntryApplied(SimCoordinator coordinator, long before) {
    if (initialRevision == 0) {
      initialRevision = before;
    }
    if (coordinator.state().revision() > before) {
      compare(coordinator, before, coordinator.state().revision());
    }
    long index = coordinator.applied();
    if (index % COMPARE_EVERY_ENTRIES != 0) {
      return;
    }
    List<Entity> snapshot = coordinator.state().entities().toList();
    List<Entity> first = snapshots.putIfAbsent(index, snapshot);
    if (first != null && !first.equals(snapshot)) {
      recordViolation(coordinator.id() + " differs from the others at entry " + index);
    }
    snapshots.remove(index - 1_000L * COMPARE_EVERY_ENTRIES);
  }

  /**
   * Checks at the end of the run that the coordinator has all retained events up to {@code
   * revision}.
   */
  public void checkAtEnd(SimCoordinator coordinator, long revision) {
    long floor = coordinator.state().revision() - StateLimits.EVENTS_KEPT;
    compare(coordinator, Math.max(initialRevision, floor), revision);
  }

  /** Forgets the log of the old cluster. */
  public void onRestored() {
    snapshots.clear();
  }

  private void compare(SimCoordinator coordinator, long from, long revision) {
    long after = Math.max(from, history.lastCut(revision));
    List<HistoryEvent> events = coordinator.events(after + 1);
    for (long at = after + 1; at <= revision; at++) {
      int offset = (int) (at - after - 1);
      HistoryEvent own = offset < events.size() ? events.get(offset) : null;
      HistoryEvent first = history.event(at);
      if (!Objects.equals(own, first)) {
        recordViolation(
            coordinator.id()
                + " recorded "
                + own
                + ", but the first coordinator recorded "
                + first);
      }
    }
  }
}
