package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.files.Quantities;
import java.util.Locale;
import java.util.StringJoiner;

/** Builds the human-readable summary of a handover: its cause and the time of each phase. */
final class HandoverText {
  private HandoverText() {}

  /**
   * Returns the summary. For example: {@code Failover from db-1 (session expired, no renewal for
   * 5.012 s). Timeline: detected +0 ms, decided +0 ms, freed +0 ms, granted +0 ms, active +340 ms.}
   */
  static String of(HandoverRecord record) {
    return kind(record)
        + " from "
        + record.from()
        + " ("
        + describeContext(record)
        + "). Timeline: "
        + phases(record)
        + ".";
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

  private static String phases(HandoverRecord record) {
    return String.join(
        ", ",
        phase(record, "detected", record.detectedMillis()),
        phase(record, "decided", record.decidedMillis()),
        phase(record, "freed", record.freedMillis()),
        phase(record, "granted", record.grantedMillis()),
        phase(record, "active", record.activeMillis()));
  }

  /**
   * Formats the time of a phase relative to the detection. The offset can be negative if leadership
   * moved to a coordinator whose clock is behind.
   */
  private static String phase(HandoverRecord record, String name, long atMillis) {
    long offsetMillis = atMillis - record.detectedMillis();
    return name + (offsetMillis < 0 ? " " : " +") + offsetMillis + " ms";
  }
}
