package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A table without borders: what its columns are. {@link TableLayout} makes it fit.
 *
 * @param <T> a row's type
 */
public final class Table<T> {
  private record ColumnSource<T>(TableLayout.Kind kind, boolean ifAny, Function<T, Object> value) {}

  private final List<ColumnSource<T>> columns = new ArrayList<>();

  private Table<T> add(TableLayout.Kind kind, boolean ifAny, Function<T, Object> value) {
    columns.add(new ColumnSource<>(kind, ifAny, value));
    return this;
  }

  /** A column of words. */
  public Table<T> text(String header, Function<T, Object> value) {
    return add(new TableLayout.Kind(header, false, false, false), false, value);
  }

  /** A column of quantities. */
  Table<T> number(String header, Function<T, Object> value) {
    return add(new TableLayout.Kind(header, true, false, false), false, value);
  }

  /** The last column, of sentences. It is left out where no row has any. */
  public Table<T> message(String header, Function<T, Object> value) {
    return add(new TableLayout.Kind(header, false, false, true), true, value);
  }

  /** Says of the column before that a narrow screen can do without it. */
  Table<T> optional() {
    ColumnSource<T> last = columns.remove(columns.size() - 1);
    return add(last.kind().asOptional(), last.ifAny(), last.value());
  }

  /** Says of the column before that it is left out where no row has any of it. */
  Table<T> ifAny() {
    ColumnSource<T> last = columns.remove(columns.size() - 1);
    return add(last.kind(), true, last.value());
  }

  /** Lines that end without a line break. */
  public String render(List<T> rows, Display display) {
    List<TableLayout.Column> filled = new ArrayList<>();
    for (ColumnSource<T> column : columns) {
      List<String> cells = rows.stream().map(row -> cell(column, row)).toList();
      if (!column.ifAny() || cells.stream().anyMatch(cell -> !cell.isEmpty())) {
        filled.add(new TableLayout.Column(column.kind(), cells));
      }
    }
    return new TableLayout(filled, rows.size(), display).text();
  }

  private static <T> String cell(ColumnSource<T> column, T row) {
    return EnumNames.printable(String.valueOf(column.value().apply(row)));
  }
}
