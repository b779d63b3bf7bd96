package io.baton.run.guard;

import java.util.Locale;

/** The mechanism that keeps the command's processes from outliving the lease. */
public enum Containment {
  /** The guard and the supervisor are subreapers, and either of them kills the command. */
  SUBREAPER(
      "the command outlives its lease if the guard is killed while the supervisor is dead or"
          + " frozen"),

  /** The guard is PID 1 of a PID namespace. If it exits, the kernel kills the whole namespace. */
  PID_NAMESPACE("the kernel kills the command even if supervisor and guard are dead or frozen");

  private final String guarantee;

  Containment(String guarantee) {
    this.guarantee = guarantee;
  }

  /** Returns what this level guarantees, for the log. */
  public String guarantee() {
    return guarantee;
  }

  /** Returns the name on the command line. */
  public String optionValue() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
