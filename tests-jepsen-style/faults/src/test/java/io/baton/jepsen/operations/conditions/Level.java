package io.baton.jepsen.operations.conditions;

import java.util.Locale;

/** How bad the cluster's state is, as the page and the exit codes say it. */
enum Level {
  OK("OK", 0),
  WARNING("Warning", 10),
  DOWN("Down", 11);

  final String onPage;
  final int exitCode;

  Level(String onPage, int exitCode) {
    this.onPage = onPage;
    this.exitCode = exitCode;
  }

  /** Returns the value of the metrics' label {@code severity}. */
  String inMetrics() {
    return name().toLowerCase(Locale.ROOT);
  }
}
