package io.baton.cli.timeline;

import io.baton.cli.text.HandoverTable;
import io.baton.cli.text.IncidentText;
import io.baton.health.EventNames;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.Site;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The roles of a group's members over time, reconstructed from the history.
 *
 * @param history the history from which the timeline was built
 * @param toMillis the end of the timeline
 * @param rows the track of each member, keyed by member id
 * @param incidents the incidents and handovers, oldest first
 * @param severalSlots whether the history mentions more than one slot
 */
public record Timeline(
    History history,
    long toMillis,
    SortedMap<String, Track> rows,
    List<HandoverTable.Row> incidents,
    boolean severalSlots) {

  /**
   * The part of the cluster's history that is still available.
   *
   * @param events at least the events of the group and of the cluster, oldest first; events of
   *     other groups only show how far back the history reaches
   * @param compactedRevision the revision up to which the history has been compacted
   * @param sites the known locations, keyed by member id; needed to apply host and zone drains
   */
  public record History(
      String group, List<Event> events, long compactedRevision, Map<String, Site> sites) {
    public History {
      events = List.copyOf(events);
      sites = Map.copyOf(sites);
    }

    /** Returns whether none of the group's events are missing. */
    boolean isComplete() {
      return compactedRevision == 0
          || ofGroup().anyMatch(event -> event.getType().equals(EventNames.GROUP_CREATED));
    }

    /** Returns whether the group has retained events from the compacted part of the history. */
    boolean hasRetainedEvents() {
      return ofGroup().anyMatch(event -> event.getRevision() <= compactedRevision);
    }

    /** Returns whether any event belongs to the group. */
    public boolean containsGroup() {
      return ofGroup().findAny().isPresent();
    }

    /** Returns the group's events. */
    public Stream<Event> ofGroup() {
      return events.stream().filter(event -> event.getGroup().equals(group));
    }

    /** Returns the time of the oldest event, or 0 if there are no events. */
    long begin() {
      return events.isEmpty() ? 0 : events.get(0).getAtMillis();
    }
  }

  /**
   * One member's states since the start of the history, and the number of slots that it holds at
   * the end.
   */
  record Track(List<StateSpan> spans, int slotsHeld) {
    /** Returns whether the member was in the group at any time during the given period. */
    boolean wasPresent(long from, long to) {
      return spans.stream()
          .filter(span -> span.state() != MemberState.GONE && span.state() != MemberState.ABSENT)
          .anyMatch(span -> span.overlapMillis(from, to) > 0);
    }

    /** Returns the state that covers most of the given period, or the later state in a tie. */
    MemberState dominantState(long from, long to, MemberState fallback) {
      Map<MemberState, Long> parts = new EnumMap<>(MemberState.class);
      spans.forEach(span -> parts.merge(span.state(), span.overlapMillis(from, to), Long::sum));
      MemberState dominant = fallback;
      long longest = 0;
      for (StateSpan span : spans) {
        long part = parts.getOrDefault(span.state(), 0L);
        if (span.overlapMillis(from, to) > 0 && part >= longest) {
          longest = part;
          dominant = span.state();
        }
      }
      return dominant;
    }
  }

  /**
   * Builds the timeline from the history.
   *
   * @param incidents the group's incidents, newest first
   * @param nowMillis the current time on the local clock; the timeline is extended if events have
   *     later timestamps
   */
  public static Timeline of(History history, List<Incident> incidents, long nowMillis) {
    HistoryReplay replay = new HistoryReplay(history);
    long to = Math.max(nowMillis, replay.now());
    List<Event> handovers = history.ofGroup().filter(Event::hasHandover).toList();
    return new Timeline(
        history,
        to,
        replay.rows(to),
        HandoverTable.rows(incidents, handovers),
        replay.hasSeveralSlots());
  }

  /**
   * Returns whether a failure overlaps the period. If there are several slots, only failures of the
   * given member count.
   */
  boolean hadIncident(String member, long from, long to) {
    return incidents.stream()
        .map(HandoverTable.Row::incident)
        .filter(each -> !each.getPlanned() && each.getCauseValue() != 0)
        .filter(each -> !severalSlots || each.getMember().equals(member))
        .anyMatch(each -> IncidentText.beganAtMillis(each) < to && endOf(each) > from);
  }

  /** Returns when the work resumed, or the end of the timeline if it has not. */
  long endOf(Incident incident) {
    return incident.getResumedAtMillis() == 0 ? toMillis : incident.getResumedAtMillis();
  }
}
