package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.model.AbortReason;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.Locale;
import java.util.Objects;

/** The human-readable sentences of events about graceful releases. */
final class ReleaseText {
  private ReleaseText() {}

  static String begun(HistoryEvent event) {
    Cause cause = Objects.requireNonNull(event.cause());
    String slot = EventText.slot(event);
    if (cause == Cause.HANDOVER_ABORTED) {
      return event.member()
          + " had already begun to stop for "
          + slot
          + ", and gets a new epoch once it has stopped.";
    }
    return GracefulRelease.isVoluntary(cause)
        ? event.member()
            + " is finishing its work for "
            + slot
            + (cause == Cause.LEFT ? " before it leaves." : " before it resigns.")
        : event.member()
            + " was asked to finish its work and release "
            + slot
            + EventText.to(event)
            + EventText.because(cause)
            + ".";
  }

  static String aborted(HistoryEvent event) {
    String why =
        switch (AbortReason.valueOf(detail(event, "reason").toUpperCase(Locale.ROOT))) {
          case DEADLINE -> "because the holder did not stop within demote-deadline";
          case OPERATOR -> "by an operator";
          case UNDRAINED -> "because the holder was undrained";
          case SPEC_CHANGED -> "because the spec no longer requires it";
          case NO_SUCCESSOR -> "because no member is left to take over";
        };
    return "The handover of "
        + EventText.slot(event)
        + " from "
        + event.member()
        + " was aborted "
        + why
        + ".";
  }

  /** A revocation that ends a graceful release. */
  static String revoked(HistoryEvent event) {
    Cause trigger = Cause.valueOf(detail(event, "trigger"));
    String slot = EventText.slot(event);
    if (trigger == Cause.STOPPED) {
      return event.member() + " released " + slot + EventText.because(event.cause()) + ".";
    }
    String why =
        switch (trigger) {
          case DEADLINE_PASSED -> " because it did not stop within demote-deadline";
          case REQUESTED -> " because an operator forced the handover";
          default -> EventText.because(trigger);
        };
    return "The coordinator stopped waiting for "
        + event.member()
        + " to release "
        + slot
        + why
        + ".";
  }

  /** A sentence to append to the end of a lease; empty if the kind of stop is not known. */
  static String stop(HistoryEvent event) {
    String kind = detail(event, "stop");
    String reason = detail(event, "stop_detail");
    return kind.isEmpty()
        ? ""
        : " The stop was " + kind + (reason.isEmpty() ? "" : ": " + reason) + ".";
  }

  private static String detail(HistoryEvent event, String name) {
    return event.details().getOrDefault(name, "");
  }
}
