package io.baton.jepsen.replication;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Formats results as one Markdown table per configuration, and lists Baton's longer pauses. */
record ComparisonTable(List<String> systems, List<Fault> faults, List<FaultResult> results) {
  String markdown() {
    StringBuilder text =
        new StringBuilder(
            "Each cell has the median (and range) of the longest pause / of the lost commits.\n");
    List<String> slower = new ArrayList<>();
    for (Configuration configuration : Configuration.ALL) {
      if (results.stream().noneMatch(result -> result.configuration().equals(configuration))) {
        continue;
      }
      text.append('\n').append(row(configuration.title(), ComparisonTable::capitalize));
      text.append(row("---", system -> "---"));
      for (Fault fault : faults) {
        Function<String, List<FaultResult>> runs = system -> select(system, configuration, fault);
        text.append(row(fault.title(), runs.andThen(ComparisonTable::cell)));
        if (systems.stream().anyMatch(system -> !rejoins(runs.apply(system)).isEmpty())) {
          text.append(row("The old primary returns", runs.andThen(ComparisonTable::rejoinCell)));
        }
        List<Double> baton = pauses(runs.apply(Suite.BATON));
        for (String system : systems) {
          List<Double> other = pauses(runs.apply(system));
          if (!baton.isEmpty() && !other.isEmpty() && tenths(baton) > tenths(other)) {
            slower.add(
                "- %s: %s: %s against %s\n"
                    .formatted(
                        configuration.title(), fault.title(), seconds(baton), seconds(other)));
          }
        }
      }
    }
    if (systems.size() > 1) {
      text.append("\nRows in which Baton's median pause is longer:");
      text.append(slower.isEmpty() ? " none.\n" : "\n\n" + String.join("", slower));
    }
    return text.toString();
  }

  private List<FaultResult> select(String system, Configuration configuration, Fault fault) {
    return results.stream()
        .filter(result -> result.system().equals(system) && result.fault().equals(fault))
        .filter(result -> result.configuration().equals(configuration))
        .toList();
  }

  private String row(String title, Function<String, String> cell) {
    return systems.stream()
        .map(cell)
        .collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"));
  }

  private static String cell(List<FaultResult> runs) {
    List<FaultResult> converged = runs.stream().filter(FaultResult::converged).toList();
    List<Double> pauses = pauses(runs);
    List<String> parts = new ArrayList<>();
    if (!converged.isEmpty()) {
      parts.add(
          (pauses.isEmpty() ? "refused" : seconds(pauses))
              + " / "
              + count(converged, FaultResult::lost));
    }
    if (!pauses.isEmpty() && pauses.size() < converged.size()) {
      parts.add("refused in " + (converged.size() - pauses.size()) + " of " + runs.size());
    }
    if (converged.stream().anyMatch(result -> result.fromSecondPrimary() > 0)) {
      parts.add(count(converged, FaultResult::fromSecondPrimary) + " from a second primary");
    }
    if (converged.size() < runs.size()) {
      parts.add(
          "**did not converge in "
              + (runs.size() - converged.size())
              + " of "
              + runs.size()
              + "**");
    }
    return String.join("; ", parts);
  }

  private static String rejoinCell(List<FaultResult> runs) {
    return rejoins(runs).isEmpty() ? "" : "a replica after " + seconds(rejoins(runs));
  }

  /** Leaves out refusals, whose pause depends on when the trial restarts the primary. */
  private static List<Double> pauses(List<FaultResult> runs) {
    return runs.stream()
        .filter(result -> result.converged() && !result.observation().refused())
        .map(result -> result.pause().toMillis() / 1000.0)
        .toList();
  }

  private static List<Double> rejoins(List<FaultResult> runs) {
    return runs.stream()
        .flatMap(result -> result.observation().rejoin().stream())
        .map(time -> time.toMillis() / 1000.0)
        .toList();
  }

  private static String seconds(List<Double> values) {
    return summary(values, "%.1f", " s");
  }

  private static String count(List<FaultResult> runs, ToDoubleFunction<FaultResult> value) {
    return summary(runs.stream().map(value::applyAsDouble).toList(), "%.0f", "");
  }

  private static String summary(List<Double> values, String format, String unit) {
    String min = String.format(Locale.ROOT, format, Collections.min(values));
    String max = String.format(Locale.ROOT, format, Collections.max(values));
    return String.format(Locale.ROOT, format, median(values))
        + unit
        + (min.equals(max) ? "" : " (" + min + "–" + max + ")");
  }

  /** Returns the median in tenths of a second, which is the writer's resolution. */
  private static long tenths(List<Double> seconds) {
    return Math.round(10 * median(seconds));
  }

  private static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  private static String capitalize(String name) {
    return Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }
}
