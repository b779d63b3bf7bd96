package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.OperatorException;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.grpc.ConnectivityState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Steps and assertions that the tests of the coordinators share. */
public final class Coordinators {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  static final String RECOVERY_PAGE = "operations/disaster-recovery.md";

  private Coordinators() {}

  static void killAll(LocalCluster cluster) {
    IntStream.range(0, cluster.size()).filter(cluster::isRunning).forEach(cluster::kill9);
  }

  /** Runs the manual's commands to restore a backup on each of the stopped coordinators. */
  static void restore(LocalCluster cluster, String backup, int... indices)
      throws InterruptedException {
    for (int index : indices) {
      OperatorShell shell = OperatorShell.at(cluster, index);
      shell.run(
          Manual.commands(RECOVERY_PAGE, "Restoring from a backup").replace("prod.backup", backup));
    }
  }

  /** Runs the manual's command to replace a coordinator, and then kills the old one. */
  static void replace(LocalCluster cluster, int old, int fresh) throws InterruptedException {
    cluster.start(fresh);
    Await.until(
        "the port of " + cluster.id(fresh),
        TIMEOUT,
        () -> cluster.channel(fresh).getState(true) == ConnectivityState.READY);
    OperatorShell shell = OperatorShell.of(cluster);
    shell.run(
        Manual.commands(RECOVERY_PAGE, "Replacing a coordinator")
            .replaceFirst("(?s).*(?=baton coordinator replace)", "")
            .replace("n1 n4", cluster.id(old) + " " + cluster.id(fresh))
            .replace("n4:7000", cluster.apiAddress(fresh))
            .replace("n4:7001", cluster.advertisedHttpAddress(fresh))
            .replace("n4:7002", cluster.raftAddress(fresh)));
    cluster.kill9(old);
  }

  /** Transfers leadership, and retries, because a slow successor may not win the election. */
  public static void makeLeader(Testbed testbed, String id) {
    await()
        .pollInSameThread()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(OperatorException.class)
        .until(() -> testbed.operator().cluster().transferLeadership(id).equals(id));
  }

  static void awaitRevision(LocalCluster cluster, int index, long revision) {
    await()
        .atMost(TIMEOUT)
        .until(() ->
            cluster.localStatus(index).filter(one -> one.getRevision() >= revision).isPresent());
  }

  /**
   * Asserts that the three coordinators of an idle cluster reach the same state, in which each
   * acknowledged group has the acknowledged revision of its creation.
   */
  static void assertSameStateWith(Testbed testbed, Map<String, Long> acknowledged)
      throws InterruptedException {
    testbed.cluster().awaitServing();
    List<GetStatusResponse> states =
        ReplicaComparator.atSameIndex(testbed.cluster(), List.of(0, 1, 2), TIMEOUT);
    assertThat(ReplicaComparator.areEqual(states)).as(ReplicaComparator.describe(states)).isTrue();
    assertThat(createdRevisions(testbed)).containsAllEntriesOf(acknowledged);
  }

  static Map<String, Long> createdRevisions(Testbed testbed) {
    return testbed.operator().groups().list().stream()
        .collect(Collectors.toMap(Group::getName, Group::getCreatedRevision));
  }
}
