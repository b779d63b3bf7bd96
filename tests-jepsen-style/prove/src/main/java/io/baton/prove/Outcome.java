package io.baton.prove;

import java.time.Duration;
import java.util.List;

/**
 * The result of a {@link Check}, or of the build's tests.
 *
 * @param problems one line for each test that failed or was skipped, and for a crash
 */
record Outcome(
    String area,
    String name,
    long passed,
    long failed,
    long skipped,
    List<String> problems,
    Duration duration) {
  static final String PASSED = "passed";
  static final String FAILED = "failed";
  static final String SKIPPED = "skipped";

  /** Counts lines that each begin with a test's status. */
  static Outcome of(String area, String name, List<String> results, Duration duration) {
    return new Outcome(
        area,
        name,
        count(results, PASSED),
        count(results, FAILED),
        count(results, SKIPPED),
        results.stream().filter(line -> !line.startsWith(PASSED)).toList(),
        duration);
  }

  private static long count(List<String> results, String status) {
    return results.stream().filter(line -> line.startsWith(status)).count();
  }
}
