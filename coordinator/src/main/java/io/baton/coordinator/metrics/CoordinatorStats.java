package io.baton.coordinator.metrics;

import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.StoreStats;

/**
 * One coordinator at a moment, as only its core thread can tell it.
 *
 * @param leading it leads, and has applied all of earlier terms
 */
record CoordinatorStats(
    boolean leading,
    long revision,
    int featureLevel,
    int sessions,
    int lockClaims,
    int streams,
    int watches,
    boolean readOnly,
    StoreStats store) {

  static CoordinatorStats of(StateView view, boolean leading, StoreStats store) {
    return new CoordinatorStats(
        leading,
        view.state().revision(),
        view.state().cluster().featureLevel(),
        view.state().sessions().size(),
        view.state().locks().claims().size(),
        view.streams(),
        view.watches(),
        view.readOnly(),
        store);
  }
}
