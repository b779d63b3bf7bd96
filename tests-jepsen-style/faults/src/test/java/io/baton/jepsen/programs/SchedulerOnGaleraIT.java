package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Mariadb;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example scheduler, with each member on another node of a Galera cluster. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.MARIADB, Need.GALERA})
@WithTestbed
final class SchedulerOnGaleraIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int BATCH = 30;
  private static final List<String> MEMBERS = List.of("a", "b", "c");

  private final Testbed testbed;
  private final List<Mariadb> nodes;
  private int submitted;

  SchedulerOnGaleraIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    testbed.startCluster(1);
    nodes = Mariadb.startGalera(testbed.machine("database"), MEMBERS.size());
  }

  @Test
  void noJobIsLostOrRunsTwice() throws Exception {
    testbed.shell().run("baton group create jobs --ttl 8s");
    String endpoints = String.join(",", testbed.cluster().endpoints());
    for (int i = 0; i < MEMBERS.size(); i++) {
      String member = MEMBERS.get(i);
      testbed
          .machine(member)
          .start("node", example("NodeMain", i, "--member", member, "--endpoints", endpoints));
    }
    await().atMost(TIMEOUT).until(() -> MEMBERS.stream().allMatch(this::isReady));
    String active = awaitWork(member -> true);

    for (int freezes = 0; freezes < 3; freezes++) {
      String frozen = active;
      FaultRepair thaw = testbed.machine(frozen).freeze();
      active = awaitWork(member -> !member.equals(frozen));
      thaw.repair();
      awaitWork(member -> true);
    }
    if (!active.equals("c")) {
      await()
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .until(() -> testbed.shell().run("baton switchover jobs --to c") != null);
      awaitWork("c"::equals);
    }
    nodes.get(2).close();
    String killed = awaitWork(member -> true);
    testbed.machine(killed).killAll();
    awaitWork(member -> !member.equals(killed));

    String audit =
        testbed.machine("audit").run(example("JobAuditMain", 0, "--wait-seconds", "180"));
    System.out.println(audit);
    assertThat(audit)
        .containsPattern("jobs submitted +" + submitted + "\\n")
        .contains("audit passed");
  }

  private boolean isReady(String member) {
    return testbed.machine(member).readLog("node").contains("ready group=jobs");
  }

  /** Returns a program's command. It prefers one database node, and falls back to the first. */
  private List<String> example(String main, int node, String... arguments) {
    Path target = Checkout.root().resolve("examples/scheduler/target");
    String url =
        "jdbc:mariadb:sequential://%s,%s/test?user=root&sslMode=disable"
            .formatted(nodes.get(node).address(), nodes.get(0).address());
    return Stream.concat(
            Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                target + "/classes:" + target + "/lib/*",
                "io.baton.example." + main,
                "--database-url",
                url),
            Stream.of(arguments))
        .toList();
  }

  /**
   * Keeps jobs waiting, so that faults hit open transactions, until such a member has run a new
   * one.
   */
  private String awaitWork(Predicate<String> expected) {
    int first = submitted + 1;
    return await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(SQLException.class)
        .until(
            () -> submitAndFindRunner(first), member -> !member.isEmpty() && expected.test(member));
  }

  private String submitAndFindRunner(int firstJob) throws SQLException {
    try (Connection connection = nodes.get(0).connect();
        Statement statement = connection.createStatement()) {
      if (Integer.parseInt(query(statement, "SELECT COUNT(*) FROM jobs WHERE state = 'READY'"))
          < BATCH) {
        submitted +=
            statement.executeUpdate(
                "INSERT INTO jobs (id, state, run_count) SELECT seq, 'READY', 0 FROM seq_%d_to_%d"
                    .formatted(submitted + 1, submitted + BATCH));
      }
      return query(
          statement,
          "SELECT member FROM runs WHERE job_id >= " + firstJob + " ORDER BY id DESC LIMIT 1");
    }
  }

  private static String query(Statement statement, String sql) throws SQLException {
    try (ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getString(1) : "";
    }
  }
}
