package io.baton.coordinator.hook;

import io.baton.coordinator.state.Actor;
import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.HandoverRecord;
import io.baton.coordinator.state.HistoryEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Failovers from member {@code a} to {@code b}. */
final class Notices {
  private Notices() {}

  static FailoverNotice of(String group, long detectedMillis) {
    return of(event(group, 0, detectedMillis, Cause.SESSION_EXPIRED));
  }

  static FailoverNotice of(HistoryEvent event) {
    return new FailoverNotice("prod", event, Objects.requireNonNull(event.handover()), "b is it.");
  }

  /** Its epoch is the time, and the slot. */
  static HistoryEvent event(String group, int slot, long detectedMillis, Cause cause) {
    long at = detectedMillis;
    HandoverRecord handover =
        new HandoverRecord(
            "a", 3, 5, cause, "said \"no\"\n$(true)", null, 0, 0, at, at, cause, at, 0, at, at + 9);
    return new HistoryEvent(
        at + slot + 1,
        at + 9,
        HistoryEvent.Type.LEASE_STARTED,
        group,
        "b",
        slot,
        at + slot,
        4,
        null,
        new Actor("b", ""),
        List.of(),
        0,
        Map.of(),
        handover);
  }
}
