package io.baton.jepsen.floating;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.trials.TrialLog;
import java.util.List;

/** What a case runs on: a lab, its coordinators, and a name for the case's group and logs. */
record CaseContext(Lab lab, LocalCluster cluster, String name, TrialLog log) {
  BatonGroup newGroup() {
    return new BatonGroup(lab, cluster, name);
  }

  /** Starts members on machines 0 and 1, without waiting for them. */
  BatonGroup startPair(List<String> wrapper, String... arguments) {
    BatonGroup group = newGroup();
    for (int machine : List.of(0, 1)) {
      group.start(machine, group.command(machine, wrapper, arguments));
    }
    return group;
  }

  /**
   * Returns a wrapper that runs a command as an ordinary user with ambient capabilities, such as
   * {@code +net_raw}.
   */
  static List<String> asUser(String capabilities) {
    return List.of(
        "setpriv",
        "--reuid=nobody",
        "--regid=65534",
        "--clear-groups",
        "--inh-caps=" + capabilities,
        "--ambient-caps=" + capabilities,
        "env",
        "HOME=/nonexistent");
  }

  void check(boolean condition, String violation) {
    if (!condition) {
      log.recordViolation("%s: %s", name, violation);
    }
  }
}
