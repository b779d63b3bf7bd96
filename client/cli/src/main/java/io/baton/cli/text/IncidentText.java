package io.baton.cli.text;

import io.baton.health.ActorText;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.ListIncidentsResponse;
import io.baton.proto.v1.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Formats incidents as sentences. The downtime, the cause and the action are the coordinators' own
 * words, so that every display agrees.
 */
public final class IncidentText {
  /** With four lines each, they fit on one screen. */
  private static final int MAX_FAILURES = 5;

  private IncidentText() {}

  /**
   * Returns a group's latest failures and its latest planned handover, without a trailing line
   * break.
   */
  public static String latest(String group, ListIncidentsResponse response, Display display) {
    if (!response.getRecorded()) {
      return "Incidents are unknown, because the cluster records them only from feature level 7 on.";
    }
    List<Incident> all = response.getIncidentsList();
    List<Incident> failures =
        all.stream().filter(incident -> !incident.getPlanned()).limit(MAX_FAILURES).toList();
    List<Incident> planned = all.stream().filter(Incident::getPlanned).limit(1).toList();
    List<String> lines = new ArrayList<>();
    lines.add(
        failures.isEmpty()
            ? "No failure of " + group + " is recorded."
            : "Latest incidents of " + group + ":");
    for (int i = 0; i < failures.size(); i++) {
      Event change = failures.get(i).getSettingsChange();
      lines.addAll(describe(failures.get(i), display));
      // A change is shown once, with the first incident that followed it.
      boolean repeated =
          i + 1 < failures.size() && failures.get(i + 1).getSettingsChange().equals(change);
      if (failures.get(i).hasSettingsChange() && !repeated) {
        lines.add(
            "  Before it, at %s%s: %s"
                .formatted(
                    TimeFormats.instant(change.getAtMillis()),
                    by(change.getActor()),
                    change.getText()));
      }
    }
    planned.forEach(incident ->
        lines.add("Latest planned handover: " + headline(incident) + by(incident.getOrderedBy())));
    int more = all.size() + response.getOmitted() - failures.size() - planned.size();
    if (more > 0) {
      lines.add(more + " more: baton history " + group + " --handovers");
    }
    return lines.stream().map(EnumNames::printable).collect(Collectors.joining("\n"));
  }

  /** Returns when the incident began, how long it lasted, and its first cause. */
  static String headline(Incident incident) {
    return "%s  downtime %s%s: %s"
        .formatted(
            TimeFormats.instant(beganAtMillis(incident)),
            incident.getDowntimeText(),
            incident.getResumedAtMillis() == 0 ? " so far" : "",
            incident.getCauseText());
  }

  /** Returns the earliest time from which the work may have been down. */
  public static long beganAtMillis(Incident incident) {
    if (incident.getLastWorkedAtMillis() != 0) {
      return incident.getLastWorkedAtMillis();
    }
    return incident.getStoppedAtMillis() != 0
        ? incident.getStoppedAtMillis()
        : incident.getDetectedAtMillis();
  }

  /** Returns the affected slots, such as {@code 0-3,7}. */
  static String slots(Incident incident) {
    return SlotRanges.of(new TreeSet<>(incident.getSlotsList()))
        + (incident.getSlotsOmitted() == 0 ? "" : " and " + incident.getSlotsOmitted() + " more");
  }

  private static List<String> describe(Incident incident, Display display) {
    List<String> lines = new ArrayList<>(List.of(headline(incident)));
    boolean onlySlot = incident.getSlotsList().stream().allMatch(slot -> slot == 0);
    String action =
        (onlySlot ? "Action: " : "Action for slots " + slots(incident) + ": ")
            + incident.getActionText();
    String log = logHint(incident);
    if (incident.getDetail().isEmpty()) {
      lines.add("  " + action + log);
    } else {
      // Frames are long, and must not push the other incidents off the screen.
      String detail = incident.getDetail().replace(" (see the member's log)", "");
      int room = display.columns() == 0 ? Integer.MAX_VALUE : 2 * display.columns() - 24;
      lines.add("  " + WrappedText.shorten(detail, room - log.length()) + log);
      lines.add("  " + action);
    }
    return lines;
  }

  private static String logHint(Incident incident) {
    return switch (incident.getCause()) {
      case INCIDENT_CAUSE_RESTORE, INCIDENT_CAUSE_OUTAGE -> "";
      default -> "; the log of " + incident.getMember() + " has more";
    };
  }

  /** Returns a suffix such as {@code " by alice (kernel upgrade)"}, or an empty string. */
  static String by(Actor actor) {
    return ActorText.suffix(Noted.newBuilder().setActor(actor).build());
  }
}
