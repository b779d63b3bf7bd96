package io.baton.run.guard;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.Supervision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Leaves the crash reports of this process's agents with its guard, which delivers them once this
 * process has died and the guard has killed the command. A guard knows only of its own command, so
 * there are no reports while the process has several guards. Thread-safe.
 */
public final class GuardReports {
  private final Map<Agent, String> reports = new HashMap<>();
  private final List<GuardClient> guards = new ArrayList<>();
  private boolean disabled;

  /** Has the agent's crash reported, until the agent is closed. */
  public void follow(Agent agent) {
    Supervision.leaveCrashReport(agent, report -> update(agent, report));
  }

  private synchronized void update(Agent agent, String report) {
    if (report.isEmpty()) {
      reports.remove(agent);
    } else {
      reports.put(agent, report);
    }
    publish();
  }

  /** Adds a guard. Call this before the guard starts any program. */
  public synchronized void add(GuardClient guard) {
    guards.add(guard);
    publish();
  }

  /** Removes a guard that has no process left. */
  public synchronized void remove(GuardClient guard) {
    guards.remove(guard);
    publish();
  }

  /** Withdraws the reports for good, because work may outlive the guard's processes. */
  public synchronized void disable() {
    disabled = true;
    publish();
  }

  private void publish() {
    List<String> current =
        guards.size() == 1 && !disabled ? List.copyOf(reports.values()) : List.of();
    guards.forEach(guard -> guard.leaveReports(current));
  }
}
