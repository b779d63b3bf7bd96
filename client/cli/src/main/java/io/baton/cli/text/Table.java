package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Defines the columns of a borderless table. {@link TableLayout} fits them to the display.
 *
 * @param <T> the type of a row
 */
public final class Table<T> {
  private record ColumnSource<T>(
      TableLayout.Kind kind, boolean omitIfEmpty, Function<T, Object> value) {}

  private final List<ColumnSource<T>> columns = new ArrayList<>();

  private Table<T> add(TableLayout.Kind kind, boolean omitIfEmpty, Function<T, Object> value) {
    columns.add(new ColumnSource<>(kind, omitIfEmpty, value));
    return this;
  }

  /** Adds a left-aligned text column. */
  public Table<T> text(String header, Function<T, Object> value) {
    return add(new TableLayout.Kind(header, false, false, false), false, value);
  }

  /** Adds a right-aligned numeric column. */
  Table<T> number(String header, Function<T, Object> value) {
    return add(new TableLayout.Kind(header, true, false, false), false, value);
  }

  /**
   * Adds a column of free text, which must be the last column. It is omitted if all its cells are
   * empty.
   */
  public Table<T> message(String header, Function<T, Object> value) {
    return add(new TableLayout.Kind(header, false, false, true), true, value);
  }

  /** Allows the most recently added column to be dropped on a narrow display. */
  Table<T> optional() {
    ColumnSource<T> last = columns.remove(columns.size() - 1);
    return add(last.kind().asOptional(), last.omitIfEmpty(), last.value());
  }

  /** Omits the most recently added column if all its cells are empty. */
  public Table<T> omitIfEmpty() {
    ColumnSource<T> last = columns.remove(columns.size() - 1);
    return add(last.kind(), true, last.value());
  }

  /** Returns the table, without a trailing line break. */
  public String render(List<T> rows, Display display) {
    List<TableLayout.Column> filled = new ArrayList<>();
    for (ColumnSource<T> column : columns) {
      List<String> cells = rows.stream().map(row -> cell(column, row)).toList();
      if (!column.omitIfEmpty() || cells.stream().anyMatch(cell -> !cell.isEmpty())) {
        filled.add(new TableLayout.Column(column.kind(), cells));
      }
    }
    return new TableLayout(filled, rows.size(), display).text();
  }

  private static <T> String cell(ColumnSource<T> column, T row) {
    return EnumNames.printable(String.valueOf(column.value().apply(row)));
  }
}
