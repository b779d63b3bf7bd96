package io.baton.compat;

/**
 * The result of one test, as one line of the file that {@link SuiteMain} writes.
 *
 * @param name {@code CLASS#METHOD}, or {@code CLASS} if the class failed as a whole
 * @param detail the failure, or an empty string
 */
record TestResult(String name, Status status, String detail) {
  enum Status {
    PASSED,
    FAILED,
    /** The test skipped itself. */
    SKIPPED,
    /** The test belongs to the other kind of run: the one with servers, or the one without. */
    NOT_SELECTED
  }

  static TestResult parse(String line) {
    String[] fields = line.split("\t", 3);
    return new TestResult(fields[0], Status.valueOf(fields[1]), fields[2]);
  }

  String toLine() {
    return name + "\t" + status + "\t" + detail.replaceAll("\\s+", " ");
  }
}
