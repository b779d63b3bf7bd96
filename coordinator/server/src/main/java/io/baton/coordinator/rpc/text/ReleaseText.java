package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.model.AbortReason;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.Locale;
import java.util.Objects;

/** Builds the human-readable descriptions of graceful release events. */
final class ReleaseText {
  private ReleaseText() {}

  static String begun(HistoryEvent event) {
    ChangeCause cause = Objects.requireNonNull(event.cause());
    String slot = EventText.slot(event);
    if (cause == ChangeCause.HANDOVER_ABORTED) {
      return event.member()
          + " had already begun to stop its work on "
          + slot
          + " when the handover was aborted. It will get a new epoch once it has stopped.";
    }
    return GracefulRelease.isVoluntary(cause)
        ? event.member()
            + " is finishing its work on "
            + slot
            + (cause == ChangeCause.LEFT ? " before it leaves the group." : " before it resigns.")
        : event.member()
            + " was asked to finish its work and release "
            + slot
            + EventText.targetClause(event)
            + EventText.causeClause(cause)
            + ".";
  }

  static String aborted(HistoryEvent event) {
    String why =
        switch (AbortReason.valueOf(detail(event, "reason").toUpperCase(Locale.ROOT))) {
          case DEADLINE -> "because the holder did not stop within demote-deadline";
          case NOT_STOPPED -> "because the holder did not stop after its work was interrupted";
          case OPERATOR -> "by an operator";
          case UNDRAINED -> "because the holder was undrained";
          case SPEC_CHANGED -> "because the spec no longer requires it";
          case NO_SUCCESSOR -> "because no other member is available to take over";
        };
    return "The handover of "
        + EventText.slot(event)
        + " from "
        + event.member()
        + " was aborted "
        + why
        + ".";
  }

  /** Describes a revocation that ends a graceful release. */
  static String revoked(HistoryEvent event) {
    ChangeCause trigger = ChangeCause.valueOf(detail(event, "trigger"));
    String slot = EventText.slot(event);
    if (trigger == ChangeCause.STOPPED) {
      return event.member() + " released " + slot + EventText.causeClause(event.cause()) + ".";
    }
    String why =
        switch (trigger) {
          case DEADLINE_PASSED -> " because it did not stop within demote-deadline";
          case REQUESTED -> " because an operator forced the handover";
          default -> EventText.causeClause(trigger);
        };
    return "The coordinator stopped waiting for "
        + event.member()
        + " to release "
        + slot
        + why
        + ".";
  }

  /**
   * Returns a sentence on how the holder stopped, to append to the description of an ended lease.
   * Returns an empty string if the kind of stop is not known.
   */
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
