package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.output.Terminal;
import io.baton.cli.text.Display;
import io.baton.cli.timeline.Timeline;
import io.baton.cli.timeline.Timeline.History;
import io.baton.cli.timeline.TimelineText;
import io.baton.health.EventNames;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Site;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton timeline}, which draws the roles of a group's members over time. */
@Command(
    name = "timeline",
    description = {
      "Show the roles of a group's members over time.",
      "The diagram is built from the history. Each row is a member and each column a time step. The"
          + " incidents and planned handovers are listed below it."
    },
    footer = {
      "",
      "Exit codes: 0 success, 2 usage error, 3 no coordinator reachable, 4 no leader or quorum, 6"
          + " no such group in the cluster or its history."
    })
public final class TimelineCommand extends ClusterSubcommand {
  private static final int MIN_WIDTH = 40;
  private static final int MAX_WIDTH = 1_000;

  /**
   * Read before the arguments are parsed, so that a relative {@code --since} never covers more than
   * the given duration.
   */
  private final Instant now = Instant.now();

  @Parameters(paramLabel = "GROUP", description = "Group name. The group may have been deleted.")
  String group = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Start of the timeline: 30m, 1d, yesterday, 08:15 or '2026-11-21 08:15'. Default: 1h.")
  Instant since = now.minus(Duration.ofHours(1));

  @Option(
      names = "--width",
      paramLabel = "N",
      description = "Width in characters, from 40 to 1000. Default: the terminal's width, or 80.")
  int width;

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    validateOptions();
    ListEventsResponse all =
        HistoryPages.readForTimeline(context.operator(cluster).history(), read.local, group);
    List<Event> events = withDrains(cluster, all);
    History history =
        new History(group, events, all.getCompactedRevision(), sites(cluster, events));
    if (!history.containsGroup()) {
      GetGroupRequest request =
          GetGroupRequest.newBuilder().setLocal(read.local).setName(group).build();
      context.operator(cluster).groups().get(request);
    }
    List<Incident> incidents =
        HistoryPages.incidents(context.operator(cluster).history(), read.local, group)
            .getIncidentsList();
    context.printDiagram(ofGroup(all, history), () -> renderDiagram(history, incidents));
    return ExitCode.OK;
  }

  /** Adds a synthetic event for each drained host or zone whose own event has been compacted. */
  private List<Event> withDrains(ClusterClient cluster, ListEventsResponse all) {
    List<Event> events = new ArrayList<>(all.getEventsList());
    long compacted = all.getCompactedRevision();
    int firstUncompacted = (int) events.stream().filter(e -> e.getRevision() <= compacted).count();
    if (compacted == 0 || firstUncompacted == events.size()) {
      return events;
    }
    GetStatusRequest request = GetStatusRequest.newBuilder().setLocal(read.local).build();
    GetStatusResponse status = context.operator(cluster).cluster().overview(request);
    status
        .getDrainedHostsList()
        .forEach(
            host -> addIfMissing(events, firstUncompacted, EventNames.HOST_DRAINED, "host", host));
    status
        .getDrainedZonesList()
        .forEach(
            zone -> addIfMissing(events, firstUncompacted, EventNames.ZONE_DRAINED, "zone", zone));
    return events;
  }

  private static void addIfMissing(
      List<Event> events, int index, String type, String detail, String name) {
    if (events.stream()
        .noneMatch(
            e -> e.getType().equals(type) && e.getDetailsOrDefault(detail, "").equals(name))) {
      events.add(
          index,
          Event.newBuilder()
              .setType(type)
              .putDetails(detail, name)
              .setAtMillis(events.get(index).getAtMillis())
              .build());
    }
  }

  private void validateOptions() {
    if (width != 0 && (width < MIN_WIDTH || width > MAX_WIDTH)) {
      throw CommandFailure.usage(
          "--width: " + width + " is not between " + MIN_WIDTH + " and " + MAX_WIDTH);
    }
  }

  private String renderDiagram(History history, List<Incident> incidents) {
    Terminal terminal = context.streams().terminal();
    int displayWidth = context.display().columns();
    int defaultWidth = displayWidth == 0 ? Terminal.Size.DEFAULT.columns() : displayWidth;
    int columns = Math.max(MIN_WIDTH, width == 0 ? defaultWidth : width);
    Timeline timeline = Timeline.of(history, incidents, now.toEpochMilli());
    boolean blocks = terminal.canDisplay(TimelineText.BLOCKS);
    Display list = width == 0 ? context.display() : new Display(width, false);
    return TimelineText.render(timeline, since.toEpochMilli(), columns, blocks, list);
  }

  /** Returns the group's events in the selected period, for machine-readable output. */
  private ListEventsResponse ofGroup(ListEventsResponse all, History history) {
    List<Event> events =
        history.ofGroup().filter(event -> event.getAtMillis() >= since.toEpochMilli()).toList();
    return all.toBuilder().clearEvents().addAllEvents(events).build();
  }

  /**
   * Returns the location of each member. The members are fetched only if a host or zone was
   * drained.
   */
  private Map<String, Site> sites(ClusterClient cluster, List<Event> events) {
    Map<String, Site> sites = new HashMap<>();
    if (events.stream()
        .map(Event::getType)
        .noneMatch(Set.of(EventNames.HOST_DRAINED, EventNames.ZONE_DRAINED)::contains)) {
      return sites;
    }
    ListMembersRequest request = ListMembersRequest.newBuilder().setLocal(read.local).build();
    for (Member member : context.operator(cluster).groups().members(request).getMembersList()) {
      if (member.getGroup().equals(group)) {
        sites.put(member.getId(), member.getSite());
      }
    }
    return sites;
  }
}
