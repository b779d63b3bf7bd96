package io.baton.jepsen.replication;

import java.io.IOException;
import java.util.List;

/**
 * A row of the comparison.
 *
 * @param id the name in options and files
 * @param lossless whether Baton must lose nothing even with asynchronous replication
 */
record Fault(String id, String title, boolean lossless, Procedure procedure) {
  /** The faults that apply to every database. */
  static final List<Fault> COMMON =
      List.of(
          new Fault("switchover", "Switchover", true, FaultProcedures::switchover),
          new Fault(
              "kill-server", "`kill -9` of the server process", false, FaultProcedures::killServer),
          new Fault("kill-node", "`kill -9` of the node", false, FaultProcedures::killNode),
          new Fault(
              "lagging-replica",
              "One replica lags, the primary dies",
              false,
              FaultProcedures::laggingReplica),
          new Fault(
              "stale-replica",
              "Only stale replicas are left",
              false,
              FaultProcedures::staleReplicas),
          new Fault(
              "stalled-switchover",
              "Switchover to a stalled replica",
              true,
              FaultProcedures::stalledSwitchover),
          new Fault("freeze", "The node freezes and thaws", false, FaultProcedures::freeze),
          new Fault(
              "coordinators-away",
              "Cut off from the coordinators for 20 s",
              false,
              FaultProcedures::coordinatorsAway));

  /** Affects all clusters of a run, so they must go through it together. */
  static final Fault COORDINATORS_DOWN =
      new Fault(
          "coordinators-down",
          "All coordinators are down for 20 s",
          false,
          FaultProcedures::coordinatorsDown);

  /** Injects a fault into a converged cluster, and repairs it. */
  @FunctionalInterface
  interface Procedure {
    Observation run(DatabaseCluster cluster, Machine primary, Machine replica)
        throws IOException, InterruptedException;
  }
}
