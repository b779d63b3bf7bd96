package io.baton.cli.timeline;

import io.baton.cli.text.ChangeTable;
import io.baton.cli.text.Display;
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

/** The picture: a line a member, a column a step of time, and what happened beneath. */
public final class TimelineText {
  /** {@code baton history} shows all of them. */
  private static final int CHANGES_SHOWN = 30;

  /** What a terminal has to be able to show where blocks are asked for. */
  public static final String BLOCKS = "\u2588\u2581\u2592\u00b7";

  /** Usually too short to be drawn, so the legend lists them only if they are. */
  private static final Set<MemberState> TRANSITIONS =
      Set.of(MemberState.STARTING, MemberState.RELEASING);

  private static final int LEAST_COLUMNS = 10;
  private static final String CHANGES = "changes";

  private final Timeline timeline;
  private final Map<String, Timeline.Track> rows;
  private final boolean blocks;
  private final Display display;
  private final int nameWidth;
  private final TimeScale steps;
  private final List<ActiveChange> changes;

  private TimelineText(
      Timeline timeline, long fromMillis, int width, boolean blocks, Display display) {
    this.timeline = timeline;
    this.rows = new TreeMap<>(timeline.rows());
    rows.values().removeIf(row -> !row.wasThere(fromMillis, timeline.toMillis()));
    this.blocks = blocks;
    this.display = display;
    this.nameWidth =
        Stream.concat(Stream.of(CHANGES), rows.keySet().stream())
                .mapToInt(String::length)
                .max()
                .orElse(0)
            + 2;
    int held = timeline.severalSlots() ? "  16384 slots".length() : 0;
    int room = Math.max(LEAST_COLUMNS, width - nameWidth - held);
    this.steps = TimeScale.between(fromMillis, timeline.toMillis(), room);
    this.changes =
        timeline.changes().stream().filter(change -> steps.of(change.atMillis()) >= 0).toList();
  }

  /**
   * Lines that end with a line break.
   *
   * @param width how many characters a line of the picture may have
   * @param blocks whether more than ASCII can be shown
   * @param display what the list beneath it is shown on
   */
  public static String render(
      Timeline timeline, long fromMillis, int width, boolean blocks, Display display) {
    return new TimelineText(timeline, fromMillis, width, blocks, display).text();
  }

  private String text() {
    return Stream.of(
                fitted(head()),
                List.of(""),
                axis(),
                rows.entrySet().stream().map(this::row).toList(),
                List.of(line(CHANGES, counts()), ""),
                fitted(legend()),
                reach().stream().flatMap(line -> fitted(line).stream()).toList(),
                List.of(""),
                list())
            .flatMap(List::stream)
            .map(String::stripTrailing)
            .collect(Collectors.joining("\n"))
        + "\n";
  }

  private List<String> fitted(String line) {
    return WrappedText.fit(line, display.columns()).lines().toList();
  }

  private String head() {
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
    int tick = steps.needDate() ? 12 : 10;
    StringBuilder labels = new StringBuilder();
    StringBuilder marks = new StringBuilder();
    for (int column = 0; column < steps.count(); column += tick) {
      String label =
          steps.needDate()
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
    states(row).forEach(state -> cells.append(state.sign(blocks)));
    if (timeline.severalSlots() && row.slotsHeld() > 0) {
      cells.append("  ").append(row.slotsHeld()).append(row.slotsHeld() == 1 ? " slot" : " slots");
    }
    return line(member.getKey(), cells.toString());
  }

  /** The state of a member in each column. */
  private List<MemberState> states(Timeline.Track row) {
    MemberState outside = timeline.history().complete() ? MemberState.ABSENT : MemberState.UNKNOWN;
    return IntStream.range(0, steps.count())
        .mapToObj(column -> row.mostly(steps.begin(column), steps.begin(column + 1), outside))
        .toList();
  }

  private String line(String name, String cells) {
    return String.format("%-" + nameWidth + "s", name) + cells;
  }

  private String counts() {
    int[] counts = new int[steps.count()];
    changes.forEach(change -> counts[steps.of(change.atMillis())]++);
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
        .map(state -> state.sign(blocks) + " " + state)
        .collect(Collectors.joining("   "));
  }

  private boolean isDrawn(MemberState state) {
    return rows.values().stream().anyMatch(row -> states(row).contains(state));
  }

  /** What history no longer tells. */
  private List<String> reach() {
    Timeline.History history = timeline.history();
    if (history.lasts()) {
      return List.of(
          "Up to revision "
              + history.compactedRevision()
              + " history keeps who was active, and not who was healthy.");
    }
    if (history.complete()) {
      return List.of();
    }
    return List.of(
        "History reaches back to "
            + TimeFormats.instant(history.begin())
            + " only: events up to revision "
            + history.compactedRevision()
            + " are gone.",
        "What was so before is shown as ? where it has changed since, and not at all where it has"
            + " not.");
  }

  private List<String> list() {
    List<ChangeList.Joint> joints = ChangeList.of(changes, steps.stepMillis()).joints();
    if (joints.isEmpty()) {
      return List.of("The active did not change.");
    }
    List<String> lines = new ArrayList<>();
    int omitted = Math.max(0, joints.size() - CHANGES_SHOWN);
    if (omitted > 0) {
      lines.add(omitted + " earlier changes: baton history " + timeline.history().group());
    }
    lines.add(
        ChangeTable.table(
            joints.subList(omitted, joints.size()).stream().map(this::shown).toList(),
            timeline.severalSlots(),
            display));
    return lines;
  }

  private ChangeTable.Row shown(ChangeList.Joint joint) {
    ActiveChange first = joint.first();
    return new ChangeTable.Row(
        first.atMillis(),
        joint.ranges(),
        first.from(),
        first.to(),
        first.cause(),
        first.stop(),
        joint.freeMillis());
  }
}
