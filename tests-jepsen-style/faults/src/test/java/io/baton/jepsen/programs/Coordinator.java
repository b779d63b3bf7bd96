package io.baton.jepsen.programs;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.CoordinatorPlacement;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.proto.v1.GroupSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A cluster of one coordinator, whose {@code on-failover} hook records each call. */
final class Coordinator implements AutoCloseable {
  private final LocalCluster cluster;
  private final Path hookCalls;

  /** Starts the coordinator with additional environment variables, and waits until it serves. */
  Coordinator(Map<String, String> environment) throws InterruptedException {
    CoordinatorPlacement placement =
        ids ->
            List.of(
                CoordinatorPlacement.LOOPBACK.locations(ids).get(0).withEnvironment(environment));
    // With -Xshare the launcher does not build a class-data archive in the background.
    cluster =
        LocalCluster.prepared(
            ClusterPlan.of(1).withPlacement(placement).withJvmOptions("-Xmx256m", "-Xshare:auto"));
    hookCalls = cluster.directory().resolve("hook-calls");
    cluster.configure(
        0, List.of("--on-failover.command=echo $BATON_GROUP $BATON_CAUSE >>" + hookCalls));
    cluster.startAll();
    cluster.awaitServing();
  }

  GroupOperator createGroup(String name, GroupSpec spec) {
    return GroupOperator.create(cluster, name, spec);
  }

  String endpoint() {
    return cluster.apiAddress(0);
  }

  /** Stops the process with SIGSTOP until the result is released. */
  ProcessSuspension freeze() {
    return cluster.freeze(0);
  }

  /** Returns a line "GROUP CAUSE" for each call of the hook. */
  List<String> hookCalls() throws IOException {
    return Tools.text(hookCalls).lines().toList();
  }

  String metrics() {
    return Tools.get(port(cluster.httpAddress(0)), "/metrics").orElse("");
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
