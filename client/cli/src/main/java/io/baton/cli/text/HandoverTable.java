package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.operator.internal.handover.GrantEvents;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.IncidentCause;
import io.baton.proto.v1.StopKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats incidents as a table, for {@code baton history --handovers} and {@code baton timeline}. A
 * handover that no incident covers, such as one below feature level 7, has a row whose downtime is
 * unknown.
 */
public final class HandoverTable {
  private HandoverTable() {}

  /** An incident, and the events that completed its handovers. */
  public record Row(Incident incident, List<Event> handovers) {}

  /**
   * Returns the rows, oldest first.
   *
   * @param incidents the incidents, newest first
   * @param handovers events that complete a handover
   */
  public static List<Row> rows(List<Incident> incidents, List<Event> handovers) {
    Map<Incident, List<Event>> events = new LinkedHashMap<>();
    incidents.reversed().forEach(incident -> events.put(incident, new ArrayList<>()));
    for (Event event : handovers) {
      Incident incident = incidentOf(event, incidents).orElseGet(() -> unrecorded(event));
      events.computeIfAbsent(incident, _ -> new ArrayList<>()).add(event);
    }
    return events.entrySet().stream()
        .map(entry -> new Row(entry.getKey(), entry.getValue()))
        .sorted(Comparator.comparingLong(row -> row.incident().getId()))
        .toList();
  }

  /** Returns the incident during which a handover completed. They must be ordered newest first. */
  public static Optional<Incident> incidentOf(Event handover, List<Incident> incidents) {
    return incidents.stream()
        .filter(each -> each.getGroup().equals(handover.getGroup()))
        .filter(
            each -> each.getSlotsOmitted() > 0 || each.getSlotsList().contains(handover.getSlot()))
        .filter(each -> each.getId() <= handover.getRevision())
        .filter(each -> each.getEpoch() < handover.getEpoch())
        .findFirst()
        .filter(each ->
            each.getResumedAtMillis() == 0
                || handover.getEpoch() <= each.getSuccessorEpoch()
                || handover.getAtMillis() <= each.getResumedAtMillis());
  }

  /** Returns the table, without a trailing line break. */
  public static String of(List<Row> rows, boolean withGroup, Display display) {
    boolean withSlots = rows.stream().anyMatch(r -> !IncidentText.slots(r.incident()).equals("0"));
    return new Table<Row>()
        .text("AT", r -> TimeFormats.instant(IncidentText.beganAtMillis(r.incident())))
        .text("GROUP", r -> withGroup ? r.incident().getGroup() : "")
        .omitIfEmpty()
        .text("SLOTS", r -> withSlots ? IncidentText.slots(r.incident()) : "")
        .omitIfEmpty()
        .text("FROM", r -> r.incident().getMember())
        .text("TO", r -> r.incident().getSuccessor())
        .text("CAUSE", r -> cause(r.incident()))
        .number("DOWNTIME", r -> r.incident().getDowntimeText())
        .message("WHAT HAPPENED", HandoverTable::details)
        .render(rows, display);
  }

  private static Incident unrecorded(Event event) {
    Handover handover = event.getHandover();
    return Incident.newBuilder()
        .setGroup(event.getGroup())
        .setId(event.getRevision())
        .addSlots(event.getSlot())
        .setLeaseCause(handover.getCause())
        .setMember(handover.getFrom())
        .setDetail(handover.getDetail())
        .setOrderedBy(handover.getOrderedBy())
        .setDetectedAtMillis(handover.getDetectedAtMillis())
        .setResumedAtMillis(event.getAtMillis())
        .setSuccessor(event.getMember())
        .setDowntimeText("unknown")
        .setCauseText(
            handover.getSilentMillis() == 0
                ? ""
                : "no renewal for " + TimeFormats.span(handover.getSilentMillis()))
        .build();
  }

  /** Names the incident's cause. A handover without an incident has only that of its lease. */
  private static String cause(Incident incident) {
    return incident.getCause() != IncidentCause.INCIDENT_CAUSE_UNSPECIFIED
        ? EnumNames.of(incident.getCause())
        : EnumNames.of(incident.getLeaseCause());
  }

  private static String details(Row row) {
    Incident incident = row.incident();
    String requester = IncidentText.by(incident.getOrderedBy());
    return Stream.concat(
            Stream.of(
                incident.getCauseText(),
                incident.getDetail(),
                requester.isEmpty() ? "" : "requested" + requester,
                incident.getStops() > 1 || incident.getFailedStarts() > 0
                    ? incident.getActionText()
                    : "",
                incident.getResumedAtMillis() == 0 ? "not over yet" : ""),
            row.handovers().stream().flatMap(HandoverTable::damage).distinct())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private static Stream<String> damage(Event event) {
    Handover handover = event.getHandover();
    String why = handover.getStopDetail().isEmpty() ? "" : ": " + handover.getStopDetail();
    String discarded = event.getDetailsOrDefault(GrantEvents.DISCARDED, "");
    return Stream.of(
        handover.getStop() == StopKind.STOP_KIND_FORCED ? "forced stop" + why : "",
        discarded.isEmpty() ? "" : "discarded log: " + discarded);
  }
}
