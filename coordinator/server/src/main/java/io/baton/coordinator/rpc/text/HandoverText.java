package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.files.Quantities;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Builds the human-readable summary of a handover. It names no durations, because the time since
 * the detection would be mistaken for the downtime, which only the incident has.
 */
final class HandoverText {
  private HandoverText() {}

  /**
   * Returns the summary. For example: {@code Failover from db-1 (session expired, no renewal for
   * 5.012 s).}
   */
  static String of(HandoverRecord record) {
    return kind(record) + " from " + record.from() + " (" + describeContext(record) + ").";
  }

  private static String kind(HandoverRecord record) {
    if (record.isFailover()) {
      return "Failover";
    }
    return record.cause() == ChangeCause.SWITCHOVER ? "Switchover" : "Handover";
  }

  private static String describeContext(HandoverRecord record) {
    StringJoiner describeContext = new StringJoiner(", ");
    describeContext.add(causeName(record.cause()));
    if (record.silentMillis() > 0) {
      describeContext.add("no renewal for " + Quantities.textOfMillis(record.silentMillis()));
    }
    if (!record.detail().isEmpty()) {
      describeContext.add('"' + record.detail() + '"');
    }
    Actor operator = record.orderedBy();
    if (operator != null) {
      String reason = operator.reason();
      describeContext.add(
          "requested by " + operator.name() + (reason.isEmpty() ? "" : ": " + reason));
    }
    if (record.ended() != record.cause() && record.ended() != ChangeCause.STOPPED) {
      describeContext.add("lease ended: " + causeName(record.ended()));
    }
    StopRecord stop = record.stop();
    if (stop != null && stop.forced()) {
      describeContext.add("forced stop" + (stop.detail().isEmpty() ? "" : ": " + stop.detail()));
    }
    if (record.failedAttempts() > 0) {
      describeContext.add("failed attempts: " + record.failedAttempts());
    }
    return describeContext.toString();
  }

  private static String causeName(ChangeCause cause) {
    return cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
