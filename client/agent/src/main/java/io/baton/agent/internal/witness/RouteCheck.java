package io.baton.agent.internal.witness;

import java.io.IOException;
import java.io.PrintStream;

/**
 * Sends each coordinator a report that belongs to no agent. This reveals a proxy or firewall that
 * would drop the real report, and loads the code that the real report needs on both sides.
 */
record RouteCheck(Registration member, PrintStream log) implements Runnable {
  /** Part of the log line if a coordinator was not reached. */
  static final String PROBLEM = "; cannot report to ";

  @Override
  public void run() {
    int reached = 0;
    String problem = "";
    for (String address : member.coordinators()) {
      try {
        var _ = ReportCall.send(address, "route-check", false);
        reached++;
      } catch (IOException e) {
        problem = PROBLEM + address + ": " + e;
      }
    }
    log.println(
        WitnessMain.WATCHING
            + member
            + ", reached "
            + reached
            + " of "
            + member.coordinators().size()
            + " coordinator addresses"
            + problem);
  }
}
