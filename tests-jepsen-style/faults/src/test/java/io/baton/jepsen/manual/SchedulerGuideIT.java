package io.baton.jepsen.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.server.Mariadb;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the guide to an unmodified scheduler with the page's own files. Addresses and paths are
 * replaced, and the service file runs in the foreground, because SchedulerServiceIT covers its
 * installation. Each fault hits a job that has written its result and locked its row, but has not
 * committed. Afterwards the floating IP must accept new jobs, and each job that it has accepted
 * must have exactly one result.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.MARIADB, Need.GALERA, Need.HAPROXY, Need.CURL})
@WithTestbed
final class SchedulerGuideIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String FLOATING_IP = "10.77.9.9";

  private final Page guide = Page.of(Checkout.root().resolve("docs/guides/scheduler.md"));
  private final List<String> checks = guide.section("Checking the setup").shellCommands();
  private final Testbed testbed;
  private final Machine a;
  private final Machine b;
  private final Machine client;
  private final List<Mariadb> nodes;
  private int lastJob;

  SchedulerGuideIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    testbed.startCluster(1);
    a = testbed.machine("a");
    b = testbed.machine("b");
    client = testbed.machine("client");
    nodes =
        Mariadb.startGalera(
            Stream.of("db1", "db2", "db3").map(testbed::machine).toList(),
            block("ini")
                .lines()
                .skip(1)
                .map(setting -> "--" + setting.replace(" ", ""))
                .toArray(String[]::new));
  }

  @Test
  void noJobIsLostOrCommitsTwice() throws Exception {
    createAccountsAndTables();
    ChildProcess haproxyOnA = startHaproxy(a);
    startHaproxy(b);
    startSchedulers();
    assertWorkResumesOn(a);

    pauseAJob(a, "a commit arrives after the successor has read the job");
    ProcessSuspension delayedCommit = haproxyOnA.freeze();
    endPause(a);
    waiting("the commit").until(() -> !Files.exists(a.directory().resolve("paused")));
    type(client, checks.get(2));
    waiting("the successor to reach the job").until(() -> isJobLocked() || isWorkDone());
    delayedCommit.release();
    assertWorkResumesOn(b);

    awaitStandby();
    pauseAJob(b, "the scheduler freezes");
    freezeScheduler(b);
    endPause(b);
    assertWorkResumesOn(a);

    awaitStandby();
    pauseAJob(a, "the scheduler's machine dies");
    a.powerOff();
    assertWorkResumesOn(b);

    pauseAJob(b, "the scheduler freezes, and has no standby");
    freezeScheduler(b);
    endPause(b);
    assertWorkResumesOn(b);

    pauseAJob(b, "the scheduler's database node dies");
    nodes.get(0).machine().powerOff();
    endPause(b);
    assertWorkResumesOn(b);
  }

  private void createAccountsAndTables() throws SQLException {
    try (Connection connection = nodes.get(0).connect();
        Statement statement = connection.createStatement()) {
      statement.execute(block("sql"));
      for (String text : PlainSchedulerMain.SCHEMA) {
        statement.execute(text);
      }
    }
  }

  private ChildProcess startHaproxy(Machine machine) {
    machine.write("galera-synced", block("bash"));
    machine.run("chmod 755 galera-synced");
    String configuration = block("haproxy").replace("/usr/local/bin", machine.directory() + "");
    for (Mariadb node : nodes) {
      configuration = configuration.replace(node.machine() + ":3306", node.address());
    }
    machine.write("haproxy.cfg", configuration);
    return machine.start("haproxy", List.of("haproxy", "-db", "-f", "haproxy.cfg"));
  }

  private void startSchedulers() throws InterruptedException {
    String file =
        block("yaml")
            .replace("/usr/bin/", "")
            .replace("  user: scheduler\n", "")
            .replace("192.0.2.10/24", FLOATING_IP + "/16");
    for (Machine machine : List.of(a, b)) {
      String java = String.join("' '", machine.java(List.of(), PlainSchedulerMain.class));
      machine.write(
          "my-scheduler", "#!/bin/sh\necho $$ >scheduler.pid\nexec '" + java + "' \"$@\"\n");
      machine.run("chmod 755 my-scheduler");
      machine.write("scheduler.yaml", file);
      machine.start("baton", command(machine, "baton run -f scheduler.yaml"));
      waiting("the member to create the group")
          .until(() -> !testbed.operator().groups().list().isEmpty());
      group().awaitActive("a");
    }
    awaitStandby();
    ShownOutput shown = new ShownOutput(block("text").replaceFirst(".*\n", ""));
    assertThat(shown.missingFrom(type(client, checks.get(1)))).isEmpty();
  }

  /** Submits a job, and returns once the machine's scheduler has only its commit left to do. */
  private void pauseAJob(Machine machine, String nextFault) throws IOException {
    Files.deleteIfExists(machine.directory().resolve("paused"));
    machine.write("pause", "");
    submitJob();
    waiting("an open transaction").until(() -> Files.exists(machine.directory().resolve("paused")));
    System.out.printf("%s next: %s%n", Instant.now(), nextFault);
  }

  private static void endPause(Machine machine) throws IOException {
    Files.delete(machine.directory().resolve("pause"));
  }

  private static void freezeScheduler(Machine machine) {
    machine.run("kill -STOP $(cat scheduler.pid)");
  }

  private void assertWorkResumesOn(Machine machine) throws SQLException {
    waiting("the floating IP to reach " + machine)
        .until(
            () -> client.tryRun(command(client, checks.get(0))).output(), machine.name()::equals);
    submitJob();
    waiting("all jobs to be done").until(this::isWorkDone);

    assertThat(query(2, "SELECT job FROM results ORDER BY job"))
        .as("the jobs of all results")
        .isEqualTo(IntStream.rangeClosed(1, lastJob).mapToObj(Integer::toString).toList());
    assertThat(query(2, "SELECT machine FROM results WHERE job = " + lastJob))
        .containsExactly(machine.name());
    System.out.printf("%s work has resumed on %s%n", Instant.now(), machine);
  }

  /** Repeats the request with the same ID until it is acknowledged, as the guide tells clients. */
  private void submitJob() {
    lastJob++;
    List<String> request = command(client, checks.get(0).replace("/health", "/jobs/" + lastJob));
    waiting("job " + lastJob + " to be accepted")
        .until(() -> client.tryRun(request), (CommandResult result) -> result.exitCode() == 0);
  }

  private boolean isWorkDone() throws SQLException {
    return query(2, "SELECT id FROM jobs WHERE NOT done").isEmpty();
  }

  private boolean isJobLocked() throws SQLException {
    return !query(
            0,
            "SHOW GLOBAL STATUS WHERE variable_name = 'Innodb_row_lock_current_waits' AND value > 0")
        .isEmpty();
  }

  /** Returns the first column of a query's rows, with all commits that have been acknowledged. */
  private List<String> query(int node, String text) throws SQLException {
    try (Connection connection = nodes.get(node).connect();
        Statement statement = connection.createStatement()) {
      statement.execute("SET wsrep_sync_wait = 1");
      List<String> column = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery(text)) {
        while (rows.next()) {
          column.add(rows.getString(1));
        }
      }
      return column;
    }
  }

  private void awaitStandby() throws InterruptedException {
    group().awaitActiveAmong(List.of("a", "b"));
  }

  private TestGroup group() {
    return new TestGroup(testbed.operator(), "scheduler");
  }

  private static ConditionFactory waiting(String description) {
    return await(description)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(200))
        .ignoreExceptionsInstanceOf(SQLException.class);
  }

  private String block(String language) {
    return guide.blocks(language).get(0);
  }

  /** Runs a CLI command. The default timeout is too short for a busy test machine. */
  private String type(Machine machine, String line) {
    String output =
        machine.run(command(machine, line.replaceFirst("^baton", "baton --timeout 1m")));
    System.out.printf("%s$ %s%n%s%n", machine, line, output);
    return output;
  }

  /** Returns a command that runs the line under the machine's host name, as a reader's shell. */
  private List<String> command(Machine machine, String line) {
    String local = line.replace("192.0.2.10", FLOATING_IP);
    return List.of(
        "env",
        "--default-signal",
        "PATH=%s/bin:%s:/usr/bin:/usr/sbin"
            .formatted(ClusterPlan.of(1).home(), machine.directory()),
        "JAVA_HOME=" + System.getProperty("java.home"),
        "BATON_ENDPOINTS=" + String.join(",", testbed.cluster().endpoints()),
        "no_proxy=*",
        "unshare",
        "--uts",
        "bash",
        "-ec",
        "hostname " + machine + "; exec " + local);
  }
}
