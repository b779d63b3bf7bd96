package io.baton.jepsen.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of one fault in one cluster.
 *
 * @param audit empty if the cluster did not converge, in which case the pause is meaningless
 */
record FaultResult(
    String system,
    Configuration configuration,
    Fault fault,
    Duration pause,
    Optional<DatabaseCluster.Audit> audit,
    Observation observation) {
  static final String HEADER =
      "system\tconfiguration\tfault\toutcome\tpause_ms\tlost\tsecond_primary\trejoin_ms\tproblem";

  boolean converged() {
    return audit.isPresent();
  }

  int lost() {
    return audit.map(DatabaseCluster.Audit::lost).orElse(0);
  }

  int fromSecondPrimary() {
    return audit.map(DatabaseCluster.Audit::fromSecondPrimary).orElse(0);
  }

  /** Returns the guarantees that Baton broke. Other systems are only measured. */
  List<String> violations() {
    if (!system.equals(Suite.BATON)) {
      return List.of();
    }
    List<String> violations = new ArrayList<>();
    if (!observation.problem().isEmpty()) {
      violations.add(observation.problem());
    }
    if (lost() > 0 && (configuration.synchronous() || fault.lossless())) {
      violations.add(lost() + " acknowledged commits were lost");
    }
    if (fromSecondPrimary() > 0 && configuration.synchronous()) {
      violations.add("a second primary acknowledged " + fromSecondPrimary() + " commits");
    }
    return violations.stream()
        .map(text -> configuration.id() + " " + fault.id() + ": " + text)
        .toList();
  }

  /** Returns the columns of {@link #HEADER}. */
  String line() {
    String measured =
        converged()
            ? "%s\t%d\t%d\t%d"
                .formatted(
                    observation.refused() ? "refused" : "resumed",
                    pause.toMillis(),
                    lost(),
                    fromSecondPrimary())
            : "failed\t-\t-\t-";
    return String.join(
        "\t",
        system,
        configuration.id(),
        fault.id(),
        measured,
        observation.rejoin().map(time -> Long.toString(time.toMillis())).orElse("-"),
        observation.problem().replaceAll("\\s+", " "));
  }
}
