package io.baton.cli.reference;

import java.util.List;
import java.util.stream.Stream;

/** Generates the tables of {@code performance.md} from {@code performance.tsv}. */
final class PerformancePage {
  private record Figure(
      String comparison, String measurement, String column, String value, boolean shown) {
    static Figure parse(String line) {
      String[] cells = line.split("\t", -1);
      if (cells.length != 7) {
        throw new IllegalStateException("this line of performance.tsv needs 7 cells: " + line);
      }
      return new Figure(cells[0], cells[1], cells[2], cells[3], cells[6].equals("yes"));
    }
  }

  private PerformancePage() {}

  static String render(String page) {
    List<Figure> shown =
        Repository.read(Repository.ROOT.resolve("docs/operations/performance.tsv"))
            .lines()
            .skip(1)
            .map(Figure::parse)
            .filter(Figure::shown)
            .toList();
    return GeneratedRegions.fill(
        page,
        name -> table(shown.stream().filter(figure -> figure.comparison().equals(name)).toList()));
  }

  private static Markdown table(List<Figure> figures) {
    List<String> columns = figures.stream().map(Figure::column).distinct().toList();
    List<List<String>> rows =
        figures.stream()
            .map(Figure::measurement)
            .distinct()
            .map(name -> row(name, columns.stream().map(column -> value(figures, name, column))))
            .toList();
    return new Markdown().table(row("Measurement", columns.stream()), rows);
  }

  private static List<String> row(String first, Stream<String> others) {
    return Stream.concat(Stream.of(first), others).toList();
  }

  private static String value(List<Figure> figures, String measurement, String column) {
    return figures.stream()
        .filter(
            figure -> figure.measurement().equals(measurement) && figure.column().equals(column))
        .map(Figure::value)
        .findFirst()
        .orElse("–");
  }
}
