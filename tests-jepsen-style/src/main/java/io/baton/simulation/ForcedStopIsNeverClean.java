package io.baton.simulation;

import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.HistoryEvent;

/**
 * The history records a stop as clean only if the holder reported it, and none of its work was
 * interrupted, failed or was stopped by force.
 */
final class ForcedStopIsNeverClean extends Invariant {
  void ended(HistoryEvent event, LeaseStory lease, World world) {
    String stop = event.details().getOrDefault("stop", "");
    Work work = lease.work;
    boolean cutShort = work != null && work.cutShort;
    world.covered(Case.CLEAN_STOP, stop.equals("clean"));
    world.covered(Case.FORCED_STOP, stop.equals("forced") && cutShort);
    if (stop.equals("clean") && (cutShort || event.cause() != Cause.STOPPED)) {
      violated(
          "the stop of %s is recorded as clean, but %s"
              .formatted(
                  lease, cutShort ? "its work was cut short" : "it ended with " + event.cause()));
    }
  }
}
