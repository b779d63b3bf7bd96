package io.baton.cli.command.inspect;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.text.Display;
import io.baton.cli.text.HandoverTable;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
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

/** What happened, and why; the newest last. */
@Command(name = "history", description = "Show what happened and why, the newest last.")
public final class HistoryCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Only of this group.")
  String group = "";

  @Option(names = "--group", paramLabel = "GROUP", description = "The same.")
  String groupOption = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Nothing older: 30m, 1d, yesterday, 08:15 or '2026-11-21 08:15'.")
  Instant since = Instant.EPOCH;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Nothing younger, written in the same way.")
  Instant until = Instant.MAX;

  @Option(names = "--member", paramLabel = "MEMBER", description = "Only of this member.")
  String member = "";

  @Option(
      names = "--cause",
      paramLabel = "CAUSE",
      split = ",",
      description = "Only with this cause, or one of several: SESSION_EXPIRED,FORCED.")
  List<Cause> causes = new ArrayList<>();

  @Option(
      names = "--handovers",
      description = "Only how a slot passed from one active to the next, one row each.")
  boolean handovers;

  @Option(
      names = "--from-revision",
      paramLabel = "R",
      description = "The oldest to show; otherwise the newest events are shown.")
  long fromRevision;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      description = "How many at most. Default: ${DEFAULT-VALUE}.")
  int limit = 50;

  @Mixin ReadOptions read = new ReadOptions();

  public HistoryCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    check();
    boolean newestFirst = fromRevision == 0;
    ListEventsRequest question =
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
            handovers);
    ListEventsResponse found = HistoryPages.read(cluster, question, filter, limit);
    List<Event> events = new ArrayList<>(found.getEventsList());
    if (newestFirst) {
      Collections.reverse(events);
    }
    context.print(
        found.toBuilder().clearEvents().addAllEvents(events).build(),
        events,
        display -> table(events, display));
    boolean more = events.size() == limit && found.getNextRevision() != 0;
    if (newestFirst && since.isAfter(Instant.EPOCH) && more) {
      context.notice("the newest " + limit + " only; for more: -n " + 10 * limit);
    }
    sayWhatIsGone(cluster, found);
    if (events.isEmpty() && !group.isEmpty() && cluster.lacksGroup(group)) {
      context.notice("there is no group " + group + " now; see what there is: baton groups");
    }
    return ExitCode.OK;
  }

  private String table(List<Event> events, Display display) {
    if (handovers) {
      return group.isEmpty()
          ? HandoverTable.of(events, display)
          : HandoverTable.ofGroup(events, display);
    }
    return group.isEmpty()
        ? ListTables.events(events, display)
        : ListTables.eventsOfGroup(events, display);
  }

  private void check() {
    if (!groupOption.isEmpty() && !group.isEmpty() && !groupOption.equals(group)) {
      throw new CommandFailure(
          ExitCode.USAGE, "one group or all: " + group + " and " + groupOption + " were named");
    }
    group = group.isEmpty() ? groupOption : group;
    if (limit < 1) {
      throw new CommandFailure(ExitCode.USAGE, "--limit: " + limit + " is not 1 or more");
    }
  }

  /** Whether something was asked for that only lasts in part. */
  private boolean isBefore(ListEventsResponse found, long compacted) {
    return fromRevision == 0
        ? found.getEventsList().stream().anyMatch(event -> event.getRevision() <= compacted)
        : fromRevision <= compacted;
  }

  private void sayWhatIsGone(ClusterClient cluster, ListEventsResponse found) {
    long compacted = found.getCompactedRevision();
    Optional<Event> oldest = oldestAfterSince(cluster, found);
    if (found.getLastingRevision() != 0 && found.getLastingRevision() <= compacted) {
      if (isBefore(found, compacted) || oldest.isPresent()) {
        context.notice(
            "up to revision "
                + compacted
                + " history keeps only who was active and why, who came and went, and what"
                + " operators did; the oldest of that is revision "
                + found.getLastingRevision());
      }
    } else if (fromRevision != 0 && fromRevision <= compacted) {
      context.notice("events up to revision " + compacted + " are gone");
    } else if (oldest.isPresent()) {
      context.notice(
          "history reaches back to "
              + TimeFormats.instant(oldest.get().getAtMillis())
              + " only: events up to revision "
              + compacted
              + " are gone");
    }
  }

  /** Where all was read that is kept whole: the first of it, if that is later than asked for. */
  private Optional<Event> oldestAfterSince(ClusterClient cluster, ListEventsResponse found) {
    long compacted = found.getCompactedRevision();
    return compacted == 0 || !since.isAfter(Instant.EPOCH) || found.getNextRevision() != 0
        ? Optional.empty()
        : HistoryPages.first(cluster, read.local, compacted + 1)
            .filter(oldest -> oldest.getAtMillis() > since.toEpochMilli());
  }
}
