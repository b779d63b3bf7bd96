package io.baton.agent.internal.witness;

import java.io.IOException;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends each coordinator a report that belongs to no agent. This reveals a proxy or firewall that
 * would drop the real report, and loads the code that the real report needs on both sides.
 *
 * @param log gets the result, unless it is null
 */
record RouteCheck(Registration member, @Nullable PrintStream log) implements Runnable {
  /** Belongs to no agent. */
  static final String SECRET = "route-check";

  /** Part of the result if a coordinator was not reached. */
  static final String PROBLEM = "; cannot report to ";

  @Override
  public void run() {
    String result = check(member);
    if (log != null) {
      log.println(result);
    }
  }

  /** Blocks until all coordinators have been tried, and returns a line for the log. */
  static String check(Registration member) {
    int reached = 0;
    String problem = "";
    for (String address : member.coordinators()) {
      try {
        var _ = ReportCall.send(address, SECRET, false);
        reached++;
      } catch (IOException e) {
        problem = PROBLEM + address + ": " + e;
      }
    }
    return "watching "
        + member
        + ", reached "
        + reached
        + " of "
        + member.coordinators().size()
        + " coordinator addresses"
        + problem;
  }
}
