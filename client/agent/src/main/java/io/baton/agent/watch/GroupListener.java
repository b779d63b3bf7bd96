package io.baton.agent.watch;

/**
 * Receives a snapshot of a watched group, initially and after every change. Register a listener
 * with {@link GroupWatchBuilder#listener(GroupListener)}.
 */
@FunctionalInterface
public interface GroupListener {
  /**
   * Called with the group's current state.
   *
   * <p>Calls are made in revision order, one at a time, and may block. Snapshots that are
   * superseded in the meantime are skipped, but the latest snapshot is always delivered.
   *
   * @param snapshot the group's state
   */
  void changed(GroupSnapshot snapshot);

  /**
   * Called when the watch has had no current view for three seconds, and when it has one again. In
   * between, the last snapshot may be out of date. Calls do not overlap with those of {@link
   * #changed}. The default does nothing.
   *
   * @param connected whether the view is current; if not, {@link GroupWatch#problem} has the reason
   */
  default void connectionChanged(boolean connected) {}
}
