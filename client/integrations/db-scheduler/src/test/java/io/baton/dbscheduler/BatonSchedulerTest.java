package io.baton.dbscheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.TaskInstanceId;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.baton.agent.Agent;
import io.baton.agent.Grant;
import io.baton.agent.lock.Locks;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.testkit.BatonExtension;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how db-scheduler recovers jobs with Baton's locks. The heartbeat settings are
 * db-scheduler's defaults, with which it would take half an hour to detect a dead node.
 */
@ExtendWith(BatonExtension.class)
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
final class BatonSchedulerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String UNAVAILABLE_DATABASE_URL = "jdbc:h2:mem:gone;IFEXISTS=TRUE";
  private static final TaskInstanceId JOB = TaskInstanceId.of("job", "1");

  private final JdbcDataSource database = new JdbcDataSource();
  private final List<String> startedOn = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> mayFinish = new CompletableFuture<>();
  private final List<Scheduler> schedulers = new ArrayList<>();
  private final List<Agent> agents = new ArrayList<>();
  private final AtomicInteger failedLockAttempts = new AtomicInteger();
  private final AtomicInteger remainingFailures = new AtomicInteger();
  private final List<Grant> grants = new CopyOnWriteArrayList<>();
  private volatile boolean fenced;
  private TestCluster cluster;

  @BeforeEach
  void prepare(TestCluster testCluster) throws SQLException {
    cluster = testCluster;
    cluster.createGroup("jobs", TestGroup.allActive());
    database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    createTable();
  }

  private void createTable() throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          create table jobs (task_name varchar(100), task_instance varchar(100), task_data blob,
            execution_time timestamp with time zone, picked boolean, picked_by varchar(50),
            last_success timestamp with time zone, last_failure timestamp with time zone,
            consecutive_failures int, last_heartbeat timestamp with time zone, version bigint,
            primary key (task_name, task_instance))
          """);
    }
  }

  @AfterEach
  void stop() {
    mayFinish.complete(true);
    schedulers.forEach(Scheduler::stop);
  }

  private Scheduler startNode(String member, JdbcDataSource dataSource) {
    Agent agent = cluster.agent("jobs", member).closeTimeout(TIMEOUT).start();
    agents.add(agent);
    Locks locks = instrument(agent.group().locks());
    cluster.awaitActive("jobs", member);
    var task =
        Tasks.oneTime("job")
            .onDeadExecution((execution, operations) -> {
              if (remainingFailures.getAndDecrement() > 0) {
                throw new IllegalStateException("injected failure");
              }
              operations.reschedule(execution, Instant.now());
            })
            .execute((instance, context) -> {
              if (fenced) {
                grants.add(BatonScheduler.lockExecution());
              }
              startedOn.add(member);
              mayFinish.join();
            });
    Scheduler scheduler =
        BatonScheduler.create(locks, dataSource, task)
            .tableName("jobs")
            .schedulerName(() -> member + "-with-a-name-that-is-longer-than-the-table-takes")
            .pollingInterval(Duration.ofHours(1))
            .build();
    schedulers.add(scheduler);
    scheduler.scheduleIfNotExists(task.instance(JOB.getId()), Instant.now().minusSeconds(1));
    scheduler.start();
    return scheduler;
  }

  private JdbcDataSource newDataSource() {
    JdbcDataSource dataSource = new JdbcDataSource();
    dataSource.setURL(database.getURL());
    return dataSource;
  }

  private String owner(Scheduler observer) {
    return observer.getScheduledExecution(JOB).orElseThrow().getPickedBy();
  }

  /**
   * Wraps the locks to count how often the member fails to acquire another node's lock, which means
   * that it found that node alive.
   */
  private Locks instrument(Locks locks) {
    return (Locks)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Locks.class},
            (any, method, arguments) -> {
              Object result = method.invoke(locks, arguments);
              if (Optional.empty().equals(result)) {
                failedLockAttempts.incrementAndGet();
              }
              return result;
            });
  }

  /** Starts the job on a, and then cuts a off from the database and the coordinators. */
  private Scheduler silenceARunningJob() {
    JdbcDataSource dataSourceOfA = newDataSource();
    startNode("a", dataSourceOfA);
    await().atMost(TIMEOUT).until(() -> !startedOn.isEmpty());
    Scheduler b = startNode("b", database);
    await().atMost(TIMEOUT).until(() -> failedLockAttempts.get() > 0);
    assertThat(startedOn).containsExactly("a");
    dataSourceOfA.setURL(UNAVAILABLE_DATABASE_URL);
    cluster.freeze("a");
    cluster.advanceTime(Duration.ofSeconds(130));
    return b;
  }

  @Test
  void theJobOfAPausedNodeDoesNotRunAgain() {
    silenceARunningJob();

    failedLockAttempts.set(0);
    await().atMost(TIMEOUT).until(() -> failedLockAttempts.get() > 1 || startedOn.size() > 1);

    assertThat(startedOn).containsExactly("a");
  }

  @Test
  void aFencedJobRunsAgainAfterTheTtlWithAGreaterEpochEvenIfItsHandlerFailsOnce() {
    fenced = true;
    remainingFailures.set(1);

    Scheduler b = silenceARunningJob();

    await().atMost(TIMEOUT).until(() -> startedOn.size() > 1);
    assertThat(grants.get(1).resource()).isEqualTo(grants.get(0).resource());
    assertThat(grants.get(1).epoch()).isGreaterThan(grants.get(0).epoch());
    mayFinish.complete(true);
    await().atMost(TIMEOUT).until(() -> !grants.get(1).isValid());
    assertThat(b.getScheduledExecution(JOB)).isEmpty();
    assertThat(startedOn).containsExactly("a", "b");
  }

  /** A node that starts the job, says so, and waits to be killed. */
  static final class Crashing {
    public static void main(String[] args) throws IOException {
      Agent agent =
          Agent.builder()
              .endpoints(args[0])
              .group("jobs")
              .member("a")
              .stateDirectory(Path.of(args[1]))
              .crashWitness(false) // so that only the restart proves the crash
              .start();
      await().atMost(TIMEOUT).until(agent::isConnected);
      JdbcDataSource database = new JdbcDataSource();
      database.setURL(args[2]);
      var task =
          Tasks.oneTime("job")
              .execute((instance, context) -> {
                System.out.println("started");
                new CompletableFuture<>().join();
              });
      Scheduler scheduler =
          BatonScheduler.create(agent.group().locks(), database, task).tableName("jobs").build();
      scheduler.scheduleIfNotExists(task.instance(JOB.getId()), Instant.now().minusSeconds(1));
      scheduler.start();
      System.in.read();
    }
  }

  @Test
  void theJobOfACrashedNodeRunsAgainOnceARestartProvesTheCrash(@TempDir Path directory)
      throws Exception {
    database.setURL("jdbc:h2:" + directory.resolve("jobs") + ";WRITE_DELAY=0");
    createTable();
    Path state = directory.resolve("state");
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Crashing.class.getName(),
                cluster.endpoint(),
                state.toString(),
                database.getURL())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(process.inputReader().lines().anyMatch("started"::equals)).isTrue();
    } finally {
      process.destroyForcibly().waitFor();
    }
    startNode("b", database);
    await().atMost(TIMEOUT).until(() -> failedLockAttempts.get() > 0);
    assertThat(startedOn).isEmpty();

    cluster.agent("jobs", "a").stateDirectory(state).start();

    await().atMost(TIMEOUT).until(() -> startedOn.equals(List.of("b")));
  }

  @Test
  void onlyATaskCanLockItsExecution() {
    assertThatThrownBy(BatonScheduler::lockExecution).hasMessageContaining("by a task");
  }

  @Test
  void aNodeWhoseAgentClosesKeepsItsJobUntilItIsDone() {
    Scheduler a = startNode("a", database);
    await().atMost(TIMEOUT).until(() -> !startedOn.isEmpty());

    agents.get(0).close();

    assertThat(owner(a)).startsWith("a-").doesNotContain("@baton");
    mayFinish.complete(true);
    await().atMost(TIMEOUT).until(() -> a.getScheduledExecution(JOB).isEmpty());
  }

  @Test
  void aStoppingNodeFallsBackToHeartbeatsForItsRunningJob() {
    Scheduler a = startNode("a", database);
    await().atMost(TIMEOUT).until(() -> !startedOn.isEmpty());

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(a::stop);

    await().atMost(TIMEOUT).until(() -> !owner(a).contains("@baton"));
    mayFinish.complete(true);
    stopped.join();
    assertThat(a.getScheduledExecution(JOB)).isEmpty();
  }

  @Test
  void aNodeThatStopsWithoutItsDatabaseKeepsItsLockWhileItsJobRuns() {
    JdbcDataSource dataSourceOfA = newDataSource();
    Scheduler a = startNode("a", dataSourceOfA);
    await().atMost(TIMEOUT).until(() -> !startedOn.isEmpty());
    Scheduler b = startNode("b", database);
    dataSourceOfA.setURL(UNAVAILABLE_DATABASE_URL);

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(a::stop);
    failedLockAttempts.set(0);

    await().atMost(TIMEOUT).until(() -> failedLockAttempts.get() > 3);
    dataSourceOfA.setURL(database.getURL());
    await().atMost(TIMEOUT).until(() -> !owner(b).contains("@baton"));
    assertThat(startedOn).containsExactly("a");
    mayFinish.complete(true);
    stopped.join();
  }
}
