package io.baton.cli.text;

import io.baton.operator.ForcedStop;
import io.baton.operator.internal.handover.MoveText;
import java.util.List;

/** Formats the result of {@code baton drain}. */
public final class DrainText {
  private static final int MAX_STOPS = 20;

  private DrainText() {}

  /** Returns the result of a completed drain, with one line for each forced stop. */
  public static String drained(String name, List<ForcedStop> stops) {
    if (stops.isEmpty()) {
      return name + " is drained.";
    }
    StringBuilder text = new StringBuilder("Forced: " + name + " is drained, but ");
    text.append(stops.size() == 1 ? "1 stop was" : stops.size() + " stops were")
        .append(" not clean:");
    for (ForcedStop stop : stops.subList(0, Math.min(MAX_STOPS, stops.size()))) {
      text.append("\n  ").append(MoveText.holder(stop.group(), stop.member()));
      text.append(stop.slot() == 0 ? "" : ", slot " + stop.slot())
          .append(": ")
          .append(stop.reason());
    }
    if (stops.size() > MAX_STOPS) {
      text.append("\n  and ").append(stops.size() - MAX_STOPS).append(" more: baton history");
    }
    return text.toString();
  }

  /** Returns a sentence with the number of handovers that {@code --abort} aborted. */
  public static String aborted(int handovers) {
    return switch (handovers) {
      case 0 -> "No handover was pending.";
      case 1 -> "Aborted 1 handover.";
      default -> "Aborted " + handovers + " handovers.";
    };
  }
}
