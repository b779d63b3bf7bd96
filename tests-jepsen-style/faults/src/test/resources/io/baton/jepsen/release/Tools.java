package service;

import io.baton.operator.Operator;
import io.baton.testkit.TestCluster;
import java.time.Duration;

/**
 * Queries the test kit's cluster with the operator client. Each of the two libraries brings its own
 * copy of gRPC.
 */
public final class Tools {
  private Tools() {}

  public static void main(String[] arguments) {
    try (TestCluster cluster = TestCluster.start();
        Operator operator =
            Operator.builder(cluster.endpoint()).timeout(Duration.ofMinutes(1)).connect()) {
      cluster.createGroup("tools");
      cluster.agent("tools", "a").start();
      cluster.awaitActive("tools", "a");
      System.out.println(operator.status().getGroups(0).getLeases(0).getMember() + " is active");
    }
  }
}
