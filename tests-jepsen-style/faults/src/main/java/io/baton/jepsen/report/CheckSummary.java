package io.baton.jepsen.report;

/**
 * The result of one checker.
 *
 * @param description describes the items that were checked
 * @param count the number of items that were checked; a check of no items proves nothing
 * @param details additional text for the report; may be empty
 */
public record CheckSummary(
    String name, String description, long count, CheckerVerdict verdict, String details) {
  /**
   * Returns the result of a checker that ran. The check also fails if it covered too few items,
   * because the absence of violations then proves nothing.
   *
   * @param minCount the minimum number of items; values below 1 count as 1
   * @param violations the number of violations found
   */
  public static CheckSummary of(
      String name, String description, long count, long minCount, int violations) {
    boolean enough = count >= Math.max(1, minCount);
    String details =
        violations > 0 ? violations + " violations" : enough ? "" : "too few items were checked";
    CheckerVerdict verdict =
        violations == 0 && enough ? CheckerVerdict.PASSED : CheckerVerdict.FAILED;
    return new CheckSummary(name, description, count, verdict, details);
  }

  /** Returns the result of a checker that did not run. */
  public static CheckSummary skipped(String name, String description) {
    return new CheckSummary(name, description, 0, CheckerVerdict.SKIPPED, "");
  }
}
