package io.baton.cli.timeline;

import io.baton.cli.text.Display;
import io.baton.cli.text.HandoverTable;
import io.baton.cli.text.IncidentText;
import io.baton.cli.text.WrappedText;
import io.baton.operator.internal.TimeFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws a timeline with one row per member and one column per time step, followed by a list of the
 * incidents.
 */
public final class TimelineText {
  /** The maximum number of incidents to list. {@code baton history} shows all of them. */
  private static final int MAX_INCIDENTS = 30;

  /** The characters that a terminal must support for a diagram with block symbols. */
  public static final String BLOCKS = "\u2588\u2581\u2592\u00b7";

  /** States that rarely appear in the diagram, so the legend lists them only if they do. */
  private static final Set<MemberState> TRANSITIONS =
      Set.of(MemberState.INCIDENT, MemberState.STARTING, MemberState.RELEASING);

  private static final int MIN_COLUMNS = 10;
  private static final String INCIDENTS = "incidents";

  private final Timeline timeline;
  private final Map<String, Timeline.Track> rows;
  private final boolean blocks;
  private final Display display;
  private final int nameWidth;
  private final TimeScale steps;
  private final List<HandoverTable.Row> incidents;

  private TimelineText(
      Timeline timeline, long fromMillis, int width, boolean blocks, Display display) {
    this.timeline = timeline;
    this.rows = new TreeMap<>(timeline.rows());
    rows.values().removeIf(row -> !row.wasPresent(fromMillis, timeline.toMillis()));
    this.blocks = blocks;
    this.display = display;
    this.nameWidth =
        Stream.concat(Stream.of(INCIDENTS), rows.keySet().stream())
                .mapToInt(String::length)
                .max()
                .orElse(0)
            + 2;
    int held = timeline.severalSlots() ? "  16384 slots".length() : 0;
    int room = Math.max(MIN_COLUMNS, width - nameWidth - held);
    this.steps = TimeScale.between(fromMillis, timeline.toMillis(), room);
    this.incidents =
        timeline.incidents().stream()
            .filter(row -> timeline.endOf(row.incident()) >= steps.fromMillis())
            .toList();
  }

  /**
   * Returns the text, with a trailing line break.
   *
   * @param width the maximum line length of the diagram
   * @param blocks whether to use Unicode block symbols instead of ASCII
   * @param display the display for the text around the diagram
   */
  public static String render(
      Timeline timeline, long fromMillis, int width, boolean blocks, Display display) {
    return new TimelineText(timeline, fromMillis, width, blocks, display).text();
  }

  private String text() {
    return Stream.of(
                wrap(header()),
                List.of(""),
                axis(),
                rows.entrySet().stream().map(this::row).toList(),
                List.of(line(INCIDENTS, counts()), ""),
                wrap(legend()),
                compactionNotes().stream().flatMap(line -> wrap(line).stream()).toList(),
                List.of(""),
                list())
            .flatMap(List::stream)
            .map(String::stripTrailing)
            .collect(Collectors.joining("\n"))
        + "\n";
  }

  private List<String> wrap(String line) {
    return WrappedText.fit(line, display.columns()).lines().toList();
  }

  private String header() {
    return "GROUP "
        + timeline.history().group()
        + "   from "
        + TimeFormats.instant(steps.fromMillis())
        + " to "
        + TimeFormats.instant(timeline.toMillis())
        + "   one column is "
        + TimeFormats.setting(steps.stepMillis());
  }

  private List<String> axis() {
    int tick = steps.needsDate() ? 12 : 10;
    StringBuilder labels = new StringBuilder();
    StringBuilder marks = new StringBuilder();
    for (int column = 0; column < steps.count(); column += tick) {
      String label =
          steps.needsDate()
              ? TimeFormats.day(steps.begin(column))
              : TimeFormats.second(steps.begin(column));
      boolean fits = column == 0 || column + label.length() <= steps.count();
      labels.append(String.format("%-" + tick + "s", fits ? label : ""));
      marks.append(String.format("%-" + tick + "s", "|"));
    }
    return List.of(line("", labels.toString()), line("", marks.toString()));
  }

  private String row(Map.Entry<String, Timeline.Track> member) {
    Timeline.Track row = member.getValue();
    StringBuilder cells = new StringBuilder();
    states(member.getKey(), row).forEach(state -> cells.append(state.symbol(blocks)));
    if (timeline.severalSlots() && row.slotsHeld() > 0) {
      cells.append("  ").append(row.slotsHeld()).append(row.slotsHeld() == 1 ? " slot" : " slots");
    }
    return line(member.getKey(), cells.toString());
  }

  /** Returns the member's state in each column. An incident shows, however short it was. */
  private List<MemberState> states(String member, Timeline.Track row) {
    MemberState fallback =
        timeline.history().isComplete() ? MemberState.ABSENT : MemberState.UNKNOWN;
    return IntStream.range(0, steps.count())
        .mapToObj(column -> {
          long from = steps.begin(column);
          long to = steps.begin(column + 1);
          MemberState state = row.dominantState(from, to, fallback);
          return state == MemberState.ACTIVE && timeline.hadIncident(member, from, to)
              ? MemberState.INCIDENT
              : state;
        })
        .toList();
  }

  private String line(String name, String cells) {
    return String.format("%-" + nameWidth + "s", name) + cells;
  }

  private String counts() {
    int[] counts = new int[steps.count()];
    incidents.stream()
        .mapToInt(row -> steps.indexOf(IncidentText.beganAtMillis(row.incident())))
        .filter(column -> column >= 0)
        .forEach(column -> counts[column]++);
    StringBuilder cells = new StringBuilder();
    for (int count : counts) {
      cells.append(count == 0 ? ' ' : count > 9 ? '+' : (char) ('0' + count));
    }
    return cells.toString();
  }

  private String legend() {
    return Stream.of(MemberState.values())
        .filter(state -> state != MemberState.ABSENT && state != MemberState.UNKNOWN)
        .filter(state -> !TRANSITIONS.contains(state) || isDrawn(state))
        .map(state -> state.symbol(blocks) + " " + state)
        .collect(Collectors.joining("   "));
  }

  private boolean isDrawn(MemberState state) {
    return rows.entrySet().stream()
        .anyMatch(row -> states(row.getKey(), row.getValue()).contains(state));
  }

  /** Returns notes about the information that compaction has removed. */
  private List<String> compactionNotes() {
    Timeline.History history = timeline.history();
    if (history.hasRetainedEvents()) {
      return List.of(
          "Up to revision "
              + history.compactedRevision()
              + ", the history shows which member was active, but not the members' health.");
    }
    if (history.isComplete()) {
      return List.of();
    }
    return List.of(
        "The history starts at "
            + TimeFormats.instant(history.begin())
            + "; events up to revision "
            + history.compactedRevision()
            + " have been compacted.",
        "Earlier states are shown as ? if they have changed since, and are omitted otherwise.");
  }

  private List<String> list() {
    if (incidents.isEmpty()) {
      return List.of("No incident or handover is recorded in this period.");
    }
    List<String> lines = new ArrayList<>();
    int omitted = Math.max(0, incidents.size() - MAX_INCIDENTS);
    if (omitted > 0) {
      lines.add(omitted + " earlier: baton history " + timeline.history().group() + " --handovers");
    }
    lines.add(HandoverTable.of(incidents.subList(omitted, incidents.size()), false, display));
    return lines;
  }
}
