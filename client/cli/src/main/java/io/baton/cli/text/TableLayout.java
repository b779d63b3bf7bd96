package io.baton.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fits a table to the display's width. It takes these steps, as far as necessary:
 *
 * <ol>
 *   <li>Drop optional columns, from right to left.
 *   <li>Shorten timestamps to seconds.
 *   <li>Wrap the message column, or move it below the other columns.
 *   <li>Shorten long names in the middle.
 * </ol>
 */
final class TableLayout {
  private static final String GAP = "  ";

  /** The minimum width of a wrapped message column. */
  private static final int MIN_MESSAGE_WIDTH = 30;

  private static final int MIN_NAME_WIDTH = 12;
  private static final Pattern INSTANT = Pattern.compile("^([0-9-]{10})T([0-9:]{8})\\.[0-9]{3}Z$");

  private static final Pattern TIME = Pattern.compile("[0-9-]{10}[T ][0-9:]{8}.*");

  /**
   * The properties of a column.
   *
   * @param number whether the column is right-aligned
   * @param optional whether the column may be dropped on a narrow display
   * @param message whether the column contains free text; only the last column may
   */
  record Kind(String header, boolean number, boolean optional, boolean message) {
    Kind asOptional() {
      return new Kind(header, number, true, message);
    }
  }

  /** A column with a cell for each row. */
  record Column(Kind kind, List<String> cells) {
    int width() {
      return Math.max(
          kind.header().length(), cells.stream().mapToInt(WrappedText::width).max().orElse(0));
    }

    int longestWord() {
      return cells.stream()
          .flatMap(cell -> Stream.of(cell.split(" ")))
          .mapToInt(WrappedText::width)
          .max()
          .orElse(0);
    }

    boolean hasTimes() {
      return cells.stream().anyMatch(cell -> TIME.matcher(cell).matches());
    }

    Column withTimesToTheSecond() {
      return new Column(
          kind, cells.stream().map(cell -> INSTANT.matcher(cell).replaceAll("$1 $2")).toList());
    }
  }

  private final List<Column> columns;
  private final int rows;
  private final Display display;
  private final int minMessageWidth;
  private final int[] widths;

  /**
   * The number of columns that are printed side by side. It excludes the message column if that is
   * moved below them.
   */
  private final int inlineColumns;

  TableLayout(List<Column> columns, int rows, Display display) {
    this.columns = new ArrayList<>(columns);
    this.rows = rows;
    this.display = display;
    this.minMessageWidth =
        hasMessage()
            ? Math.max(MIN_MESSAGE_WIDTH, columns.get(columns.size() - 1).longestWord())
            : 0;
    dropOptional();
    if (display.isNarrowerThan(minimumWidth())) {
      this.columns.replaceAll(Column::withTimesToTheSecond);
    }
    this.widths = this.columns.stream().mapToInt(Column::width).toArray();
    int last = widths.length - 1;
    int availableWidth = display.columns() - widthOfFirst(last) - GAP.length();
    boolean tooLong = hasMessage() && display.columns() > 0 && widths[last] > availableWidth;
    if (tooLong) {
      widths[last] = availableWidth;
    }
    this.inlineColumns = tooLong && availableWidth < minMessageWidth ? last : last + 1;
    shortenNames();
  }

  private boolean hasMessage() {
    int last = columns.size() - 1;
    return last > 0 && columns.get(last).kind().message();
  }

  private void dropOptional() {
    for (int i = columns.size() - 1; i > 0 && display.isNarrowerThan(minimumWidth()); i--) {
      if (columns.get(i).kind().optional()) {
        columns.remove(i);
      }
    }
  }

  /** Returns the table's width if the message column is wrapped to its minimum width. */
  private int minimumWidth() {
    int all = GAP.length() * (columns.size() - 1);
    for (Column column : columns) {
      int width = column.width();
      all += column.kind().message() ? Math.min(minMessageWidth, width) : width;
    }
    return all;
  }

  /** Returns the width of the first {@code count} columns, including the gaps between them. */
  private int widthOfFirst(int count) {
    return IntStream.range(0, count).map(i -> widths[i]).sum()
        + GAP.length() * Math.max(0, count - 1);
  }

  private void shortenNames() {
    while (display.isNarrowerThan(widthOfFirst(inlineColumns))) {
      int widest = 0;
      for (int i = 1; i < inlineColumns; i++) {
        widest = availableWidth(i) > availableWidth(widest) ? i : widest;
      }
      if (availableWidth(widest) <= MIN_NAME_WIDTH) {
        return;
      }
      widths[widest]--;
    }
  }

  /**
   * Returns a column's width if it may be shortened, and otherwise 0. A shortened time or number
   * would be wrong.
   */
  private int availableWidth(int column) {
    Column candidate = columns.get(column);
    return candidate.hasTimes() || candidate.kind().number() ? 0 : widths[column];
  }

  /** Returns the table, without a trailing line break. */
  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(line(columns.stream().map(column -> column.kind().header()).toList(), Display.PLAIN));
    for (int row = 0; row < rows; row++) {
      int at = row;
      add(lines, new ArrayList<>(columns.stream().map(column -> column.cells().get(at)).toList()));
    }
    return String.join("\n", lines);
  }

  private void add(List<String> lines, List<String> cells) {
    int last = cells.size() - 1;
    if (!hasMessage() || display.columns() == 0) {
      lines.add(line(cells, display));
      return;
    }
    boolean beneath = inlineColumns == last;
    String indent = " ".repeat(beneath ? 2 * GAP.length() : widthOfFirst(last) + GAP.length());
    List<String> message =
        WrappedText.words(
            cells.get(last), beneath ? display.columns() - indent.length() : widths[last]);
    int first = beneath || message.isEmpty() ? 0 : 1;
    cells.set(last, first == 0 ? "" : message.get(0));
    lines.add(line(cells, display));
    message.stream().skip(first).forEach(part -> lines.add(indent + part));
  }

  private String line(List<String> cells, Display painter) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < inlineColumns; i++) {
      Kind kind = columns.get(i).kind();
      String text = kind.message() ? cells.get(i) : WrappedText.shorten(cells.get(i), widths[i]);
      String blanks = " ".repeat(Math.max(0, widths[i] - WrappedText.width(text)));
      String painted = kind.message() ? text : painter.paint(text);
      line.append(i == 0 ? "" : GAP).append(kind.number() ? blanks + painted : painted + blanks);
    }
    return line.toString().stripTrailing();
  }
}
