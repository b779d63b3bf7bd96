package io.baton.run.guard;

import java.io.IOException;
import java.util.Locale;

/** The mechanism that keeps the command's processes from outliving the lease. */
public enum Containment {
  /**
   * The guard and the supervisor are subreapers, and either of them kills the command. If both die,
   * the {@link KillSwitches} do.
   */
  SUBREAPER(
      "if one of Baton's two processes fails, the other kills the command; if both are killed, the"
          + " kernel does"),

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

  /** Adds this level's requirements, if it has any, to the error of a guard that did not start. */
  public IOException explain(IOException failure) {
    return this == PID_NAMESPACE
        ? new IOException(
            failure.getMessage()
                + "; --containment pid-namespace needs unshare from util-linux, and either"
                + " CAP_SYS_ADMIN or unprivileged user namespaces",
            failure)
        : failure;
  }

  /** Returns the name on the command line. */
  public String optionValue() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
