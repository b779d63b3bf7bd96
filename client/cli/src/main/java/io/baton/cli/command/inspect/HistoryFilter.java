package io.baton.cli.command.inspect;

import io.baton.cli.text.IncidentText;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Incident;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A client-side filter for events, for criteria that the gRPC API does not support.
 *
 * @param sinceMillis the earliest event time, or 0 for no limit
 * @param untilMillis the latest event time
 * @param member the member to match, or an empty string to match all events
 * @param causes the causes to match, or an empty set to match all events
 * @param handovers whether to match only events that complete a handover; if so, {@code causes}
 *     applies to the handover's cause
 * @param types the event types to match, or their first words; empty to match all events
 */
record HistoryFilter(
    long sinceMillis,
    long untilMillis,
    String member,
    Set<Cause> causes,
    boolean handovers,
    List<String> types) {
  /**
   * The assumed maximum clock skew between coordinators. Each event has the wall-clock time of the
   * leader that recorded it, so an older event may have a later timestamp.
   */
  private static final long SKEW_MILLIS = 60_000;

  static final HistoryFilter ALL =
      new HistoryFilter(0, Long.MAX_VALUE, "", Set.of(), false, List.of());

  HistoryFilter {
    causes = Set.copyOf(causes);
    types =
        types.stream()
            .map(type -> type.strip().toUpperCase(Locale.ROOT).replace('-', '_'))
            .toList();
  }

  boolean matches(Event event) {
    Cause cause = handovers ? event.getHandover().getCause() : event.getCause();
    return event.getAtMillis() >= sinceMillis
        && event.getAtMillis() <= untilMillis
        && (member.isEmpty()
            || event.getMember().equals(member)
            || event.getHandover().getFrom().equals(member))
        && (!handovers || event.hasHandover())
        && (types.isEmpty() || types.stream().anyMatch(type -> hasType(event, type)))
        && (causes.isEmpty() || causes.contains(cause));
  }

  /** Returns whether an incident matches, even if none of its handovers does. */
  boolean matches(Incident incident) {
    long resumed = incident.getResumedAtMillis();
    return (resumed == 0 || resumed >= sinceMillis)
        && IncidentText.beganAtMillis(incident) <= untilMillis
        && (member.isEmpty()
            || incident.getMember().equals(member)
            || incident.getSuccessor().equals(member))
        && types.isEmpty()
        && (causes.isEmpty() || causes.contains(incident.getLeaseCause()));
  }

  /** Returns whether this event is so old that no earlier event can match. */
  boolean endsSearch(Event event) {
    return event.getAtMillis() < sinceMillis - SKEW_MILLIS;
  }

  boolean matchesAll() {
    return equals(ALL);
  }

  private static boolean hasType(Event event, String type) {
    return (event.getType() + "_").startsWith(type + "_");
  }
}
