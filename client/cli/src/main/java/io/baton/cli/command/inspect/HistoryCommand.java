package io.baton.cli.command.inspect;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.HandoverTable;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton history}, which lists past events in chronological order. */
@Command(name = "history", description = "List past events and their causes, oldest first.")
public final class HistoryCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Show only events of this group.")
  String group = "";

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "Show only events of this group. Equivalent to the GROUP argument.")
  String groupOption = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Show only events at or after this time: 30m, 1d, yesterday, 08:15 or '2026-11-21"
              + " 08:15'.")
  Instant since = Instant.EPOCH;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Show only events at or before this time, in the same formats as --since.")
  Instant until = Instant.MAX;

  @Option(
      names = "--member",
      paramLabel = "MEMBER",
      description = "Show only events of this member.")
  String member = "";

  @Option(
      names = "--cause",
      paramLabel = "CAUSE",
      split = ",",
      description =
          "Show only events with one of these causes, such as SESSION_EXPIRED,FORCED. With --handovers, this is why the lease ended, not the incident's cause.")
  List<Cause> causes = new ArrayList<>();

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      split = ",",
      description =
          "Show only events of these types, such as JOB_FAILED,LEASE_GRANTED. The first word of a type, such as JOB, selects all types that begin with it.")
  List<String> types = new ArrayList<>();

  @Option(
      names = "--handovers",
      description = "Show each handover and restart in one row, with its cause and its downtime.")
  boolean handovers;

  @Option(
      names = "--from-revision",
      paramLabel = "R",
      description = "Start at this revision. Default: show the most recent events.")
  long fromRevision;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      description = "Maximum number of events to show. Default: ${DEFAULT-VALUE}.")
  int limit = 50;

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    validateOptions();
    boolean newestFirst = fromRevision == 0;
    ListEventsRequest request =
        ListEventsRequest.newBuilder()
            .setLocal(read.local)
            .setGroup(group)
            .setFromRevision(fromRevision)
            .setNewestFirst(newestFirst)
            .build();
    HistoryFilter filter =
        new HistoryFilter(
            since.toEpochMilli(),
            until.equals(Instant.MAX) ? Long.MAX_VALUE : until.toEpochMilli(),
            member,
            Set.copyOf(causes),
            handovers,
            types);
    ListEventsResponse found =
        HistoryPages.read(context.operator(cluster).history(), request, filter, limit);
    List<Event> events = new ArrayList<>(found.getEventsList());
    if (newestFirst) {
      Collections.reverse(events);
    }
    if (handovers) {
      printHandovers(cluster, events, filter);
    } else {
      context.printList(
          events,
          display ->
              group.isEmpty()
                  ? ListTables.events(events, display)
                  : ListTables.eventsOfGroup(events, display));
    }
    boolean more = events.size() == limit && found.getNextRevision() != 0;
    if (newestFirst && since.isAfter(Instant.EPOCH) && more) {
      context.notice(
          "showing only the newest " + limit + " events; for more, use -n " + 10 * limit);
    }
    reportCompaction(cluster, found);
    if (events.isEmpty() && !group.isEmpty() && cluster.isGroupMissing(group)) {
      context.notice("there is no group \"" + group + "\" at present; see: baton groups");
    } else if (events.isEmpty() && !types.isEmpty()) {
      context.notice(
          "no event matches --type "
              + String.join(",", types)
              + "; types look like JOB_FAILED or LEASE_GRANTED");
    }
    return ExitCode.OK;
  }

  /** The JSON lists the events that completed handovers, each with its incident. */
  private void printHandovers(ClusterClient cluster, List<Event> events, HistoryFilter filter) {
    List<Incident> incidents =
        HistoryPages.incidents(context.operator(cluster).history(), read.local, group)
            .getIncidentsList();
    List<HandoverTable.Row> rows =
        HandoverTable.rows(incidents, events).stream()
            .filter(row ->
                !row.handovers().isEmpty()
                    || (row.incident().getId() >= fromRevision && filter.matches(row.incident())))
            .toList();
    int count = Math.min(limit, rows.size());
    int first = fromRevision == 0 ? rows.size() - count : 0;
    context.printPlain(
        () -> {
          JsonArray json = new JsonArray();
          for (Event event : events) {
            JsonObject item = PlainJson.of(event);
            HandoverTable.incidentOf(event, incidents)
                .ifPresent(incident -> item.add("incident", PlainJson.of(incident)));
            json.add(item);
          }
          return json;
        },
        display -> HandoverTable.of(rows.subList(first, first + count), group.isEmpty(), display));
  }

  private void validateOptions() {
    if (!groupOption.isEmpty() && !group.isEmpty() && !groupOption.equals(group)) {
      throw CommandFailure.usage(
          "specify at most one group, not both " + group + " and " + groupOption);
    }
    group = group.isEmpty() ? groupOption : group;
    if (limit < 1) {
      throw CommandFailure.usage("--limit: " + limit + " must be at least 1");
    }
  }

  /**
   * Returns whether the query reaches into the compacted part of the history, of which only some
   * events are retained.
   */
  private boolean reachesCompacted(ListEventsResponse found, long compacted) {
    return fromRevision == 0
        ? found.getEventsList().stream().anyMatch(event -> event.getRevision() <= compacted)
        : fromRevision <= compacted;
  }

  private void reportCompaction(ClusterClient cluster, ListEventsResponse found) {
    long compacted = found.getCompactedRevision();
    Optional<Event> oldest = oldestAfterSince(cluster, found);
    if (found.getLastingRevision() != 0 && found.getLastingRevision() <= compacted) {
      if (reachesCompacted(found, compacted) || oldest.isPresent()) {
        context.notice(
            "up to revision "
                + compacted
                + ", the history retains only changes of the active member, membership changes,"
                + " job problems and operator actions; the oldest retained event is at revision "
                + found.getLastingRevision());
      }
    } else if (fromRevision != 0 && fromRevision <= compacted) {
      context.notice("events up to revision " + compacted + " have been compacted");
    } else if (oldest.isPresent()) {
      context.notice(
          "the history starts at "
              + TimeFormats.instant(oldest.get().getAtMillis())
              + "; events up to revision "
              + compacted
              + " have been compacted");
    }
  }

  /**
   * Returns the oldest uncompacted event if the query read all pages and that event is later than
   * {@code --since}.
   */
  private Optional<Event> oldestAfterSince(ClusterClient cluster, ListEventsResponse found) {
    long compacted = found.getCompactedRevision();
    return compacted == 0 || !since.isAfter(Instant.EPOCH) || found.getNextRevision() != 0
        ? Optional.empty()
        : HistoryPages.first(context.operator(cluster).history(), read.local, compacted + 1)
            .filter(oldest -> oldest.getAtMillis() > since.toEpochMilli());
  }
}
