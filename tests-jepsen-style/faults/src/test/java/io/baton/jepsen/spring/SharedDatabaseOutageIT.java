package io.baton.jepsen.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Obstacle;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The database of two services is down for 40 s. One service is a Spring application, and the other
 * a command that exits without its database. Neither has a check or any setting for its health.
 */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Requires(Need.POSTGRES)
@WithTestbed
final class SharedDatabaseOutageIT {
  private static final Duration OUTAGE = Duration.ofSeconds(40);
  private static final Duration DETECTION = Duration.ofSeconds(20);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> MEMBERS = List.of("a", "b", "c");
  private static final String SOURCE = "PollingApplication.java";

  private Testbed testbed;
  private Postgres database;

  @Test
  void theRolesHoldStillAndTheWorkResumesWithTheDatabase(Testbed bed) throws Exception {
    testbed = bed;
    database = testbed.closeAfterwards(Postgres.start(testbed.machine("db"), "fsync=off"));
    database.sql(
        "CREATE TABLE work (service text, member text, at timestamptz DEFAULT clock_timestamp())");
    testbed.startCluster(1);
    List<TestGroup> groups = List.of(startPollers(), startWorkers());
    for (TestGroup group : groups) {
      group.awaitActiveAmong(MEMBERS.stream().map(id -> group.name() + "-" + id).toList());
      secondsToResume(group);
    }
    testbed.shell().awaitStatusOk();

    database.close();

    long end = System.nanoTime() + OUTAGE.toNanos();
    await().atMost(DETECTION).until(this::status, status -> namesAll(status, groups));
    await()
        .pollInterval(Duration.ofSeconds(2))
        .during(Duration.ofNanos(end - System.nanoTime()))
        .atMost(TIMEOUT)
        .failFast(() -> assertThat(status()).matches(status -> namesAll(status, groups)))
        .until(() -> true);
    assertThat(testbed.shell().run("baton doctor --timeout 1m || true"))
        .contains("poller-a", "poller-b", "poller-c", "DataSource dataSource");
    database.start();

    for (TestGroup group : groups) {
      assertThat(secondsToResume(group)).as("seconds until %s works", group.name()).isLessThan(10);
    }
    testbed.shell().awaitStatusOk();
    for (TestGroup group : groups) {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() ->
              assertThat(testbed.operator().groups().members(group.name()))
                  .allMatch(member -> member.getObstacle() == Obstacle.OBSTACLE_UNSPECIFIED));
      List<String> holders = holders(group);
      System.out.printf(
          "%s: %s, resumed after %.1f s%n", group.name(), holders, secondsToResume(group));
      assertThat(holders).as("one move per standby").hasSizeBetween(1, MEMBERS.size());
    }
  }

  private TestGroup startPollers() throws IOException {
    TestGroup group = testbed.createGroup("poller", GroupSpec.getDefaultInstance());
    Path program = Files.createDirectory(testbed.directory().resolve("program"));
    try (InputStream source = getClass().getResourceAsStream(SOURCE)) {
      Files.copy(source, program.resolve(SOURCE));
    }
    String classPath = SpringCompiler.compile(program, "boot-3", List.of(SOURCE));
    for (String id : MEMBERS) {
      testbed
          .machine("poller-" + id)
          .start(
              "spring",
              List.of(
                  System.getProperty("java.home") + "/bin/java",
                  "-Xmx128m",
                  "-XX:+UseSerialGC",
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  classPath,
                  "trial.PollingApplication",
                  "--spring.datasource.url=" + database.url(),
                  "--baton.endpoints=" + String.join(",", testbed.cluster().endpoints()),
                  "--baton.group=poller",
                  "--baton.member=poller-" + id));
    }
    return group;
  }

  private TestGroup startWorkers() {
    TestGroup group = testbed.createGroup("worker", GroupSpec.getDefaultInstance());
    for (String id : MEMBERS) {
      List<String> command =
          new ArrayList<>(List.of("sh", "-c", "while \"$@\"; do sleep 0.5; done; exit 1", "sh"));
      String insert = "INSERT INTO work (service, member) VALUES ('worker', '" + id + "')";
      command.addAll(database.client("psql", "-qc", insert));
      testbed.member("worker", "worker-" + id).start(command);
    }
    return group;
  }

  private String status() throws InterruptedException {
    return testbed
        .shell()
        .run("baton status --check --ignore disk-slow,insecure --timeout 1m || true");
  }

  private static boolean namesAll(String status, List<TestGroup> groups) {
    return !status.startsWith("OK")
        && groups.stream().map(TestGroup::name).allMatch(status::contains);
  }

  /** Waits for the group's first work since the database's start, and returns how late it was. */
  private double secondsToResume(TestGroup group) {
    String query =
        """
        SELECT extract(epoch FROM min(at) - pg_postmaster_start_time()) FROM work
        WHERE service = '%s' AND at > pg_postmaster_start_time()
        """
            .formatted(group.name());
    return Double.parseDouble(
        await()
            .pollInterval(Duration.ofSeconds(1))
            .atMost(TIMEOUT)
            .until(() -> database.sql(query).strip(), seconds -> !seconds.isEmpty()));
  }

  /** Returns the members that were granted the role, in order, without repeated grants. */
  private List<String> holders(TestGroup group) {
    List<String> holders = new ArrayList<>();
    for (Event event : testbed.operator().history().list(group.name())) {
      if (event.getType().equals("LEASE_GRANTED")
          && (holders.isEmpty() || !holders.getLast().equals(event.getMember()))) {
        holders.add(event.getMember());
      }
    }
    return holders;
  }
}
