package io.baton.coordinator.metrics;

import io.baton.coordinator.service.StoreFigures;
import io.baton.coordinator.service.View;

/**
 * One coordinator at a moment, as only its core thread can tell it.
 *
 * @param leading it leads, and has applied all of earlier terms
 */
record NodeFigures(
    boolean leading,
    long revision,
    int featureLevel,
    int sessions,
    int lockClaims,
    int streams,
    int watches,
    boolean readOnly,
    StoreFigures store) {

  static NodeFigures of(View view, boolean leading, StoreFigures store) {
    return new NodeFigures(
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
