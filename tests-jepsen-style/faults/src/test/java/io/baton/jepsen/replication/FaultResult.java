package io.baton.jepsen.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of one fault, after which the cluster has converged.
 *
 * @param pause the longest time in which no node acknowledged a commit
 * @param lost the acknowledged commits that are missing, including those of a second primary
 * @param wiped whether a commit is missing that all nodes had before the fault
 * @param fromSecondPrimary the commits that a node acknowledged while another one was a primary
 */
record FaultResult(
    Duration pause, long lost, boolean wiped, long fromSecondPrimary, Observation observation) {
  /** Returns which of Baton's guarantees are broken. */
  List<String> violations(Configuration configuration, boolean planned) {
    List<String> violations = new ArrayList<>();
    if (!observation.problem().isEmpty()) {
      violations.add(observation.problem());
    }
    if (wiped) {
      violations.add("a commit was lost although all nodes had it");
    }
    if (lost > 0 && (configuration.synchronous() || planned)) {
      violations.add(lost + " acknowledged commits were lost");
    }
    if (fromSecondPrimary > 0 && configuration.synchronous()) {
      violations.add("a second primary acknowledged " + fromSecondPrimary + " commits");
    }
    return violations;
  }
}
