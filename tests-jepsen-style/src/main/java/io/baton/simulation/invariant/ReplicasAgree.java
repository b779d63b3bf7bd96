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
 * Checks that coordinators that have applied the same entries have the same state, including renewal numbers, and the same history.
 */
public final class ReplicasAgree extends Invariant {
  private static final int EVERY = 128;

  private final SimHistory history;
  private final Map<Long, List<Entity>> images = new HashMap<>();

  /**
   * The revision at the start of the run. The history up to it is seeded identically on all coordinators.
   */
  private long begun;

  public ReplicasAgree(SimHistory history) {
    this.history = history;
  }

  /**
   * Checks a coordinator that has applied an entry.
   * @param before the coordinator's revision before the entry
   */
  public void applied(SimCoordinator coordinator, long before) {
    if (begun == 0) {
      begun = before;
    }
    if (coordinator.state().revision() > before) {
      compare(coordinator, before, coordinator.state().revision());
    }
    long index = coordinator.applied();
    if (index % EVERY != 0) {
      return;
    }
    List<Entity> image = coordinator.state().entities().toList();
    List<Entity> first = images.putIfAbsent(index, image);
    if (first != null && !first.equals(image)) {
      violated(coordinator.id() + " differs from the others at entry " + index);
    }
    images.remove(index - 1_000L * EVERY);
  }

  /**
   * Checks at the end of the run that the coordinator has all retained events up to {@code revision}.
   */
  public void settled(SimCoordinator coordinator, long revision) {
    long floor = coordinator.state().revision() - StateLimits.EVENTS_KEPT;
    compare(coordinator, Math.max(begun, floor), revision);
  }

  private void compare(SimCoordinator coordinator, long after, long revision) {
    List<HistoryEvent> events = coordinator.events(after + 1);
    for (long at = after + 1; at <= revision; at++) {
      int place = (int) (at - after - 1);
      HistoryEvent own = place < events.size() ? events.get(place) : null;
      HistoryEvent first = history.event(at);
      if (!Objects.equals(own, first)) {
        violated(coordinator.id() + " recorded " + own + ", but the first coordinator recorded " + first);
      }
    }
  }
}
