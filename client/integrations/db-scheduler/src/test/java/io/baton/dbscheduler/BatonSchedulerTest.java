package io.baton.dbscheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.TaskInstanceId;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.testkit.BatonExtension;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.lang.reflect.Proxy;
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

/**
 * Tests how db-scheduler recovers jobs with Baton's locks. The heartbeat settings are
 * db-scheduler's defaults, with which it would take half an hour to detect a dead node.
 */
@ExtendWith(BatonExtension.class)
@Tag("long")
final class BatonSchedulerTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String GONE = "jdbc:h2:mem:gone;IFEXISTS=TRUE";
  private static final TaskInstanceId JOB = TaskInstanceId.of("job", "1");

  private final JdbcDataSource database = new JdbcDataSource();
  private final List<String> begun = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
  private final List<Scheduler> schedulers = new ArrayList<>();
  private final List<Agent> agents = new ArrayList<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private final AtomicInteger failuresToCome = new AtomicInteger();
  private final CompletableFuture<Boolean> waitsForAnAnswer = new CompletableFuture<>();
  private volatile boolean unanswered;
  private TestCluster cluster;

  @BeforeEach
  void prepare(TestCluster given) throws SQLException {
    cluster = given;
    cluster.createGroup("jobs", TestGroup.allActive());
    database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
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
    mayEnd.complete(true);
    schedulers.forEach(Scheduler::stop);
  }

  private Scheduler node(String member, JdbcDataSource way) {
    Agent agent = cluster.agent("jobs", member).closeTimeout(PATIENCE).start();
    agents.add(agent);
    Locks locks = counted(member, agent.locks());
    cluster.awaitActive("jobs", member);
    var task =
        Tasks.oneTime("job")
            .onDeadExecution(
                (execution, operations) -> {
                  if (failuresToCome.getAndDecrement() > 0) {
                    throw new IllegalStateException("injected failure");
                  }
                  operations.reschedule(execution, Instant.now());
                })
            .execute(
                (instance, context) -> {
                  begun.add(member);
                  mayEnd.join();
                });
    Scheduler scheduler =
        BatonScheduler.create(locks, way, task)
            .tableName("jobs")
            .schedulerName(() -> member + "-with-a-name-that-is-longer-than-the-table-takes")
            .pollingInterval(Duration.ofHours(1))
            .build();
    schedulers.add(scheduler);
    scheduler.scheduleIfNotExists(task.instance(JOB.getId()), Instant.now().minusSeconds(1));
    scheduler.start();
    return scheduler;
  }

  private JdbcDataSource anotherWay() {
    JdbcDataSource way = new JdbcDataSource();
    way.setURL(database.getURL());
    return way;
  }

  private String owner(Scheduler by) {
    return by.getScheduledExecution(JOB).orElseThrow().getPickedBy();
  }

  /**
   * Wraps the locks to count how often the member fails to acquire another node's lock, which means
   * that it found that node alive. Calls block if the test simulates unreachable coordinators.
   */
  private Locks counted(String member, Locks locks) {
    return (Locks)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Locks.class},
            (any, method, arguments) -> {
              if (unanswered) {
                waitsForAnAnswer.complete(true);
                mayEnd.join();
              }
              Optional<HeldLock> result = locks.tryLock((String) arguments[0]);
              if (result.isEmpty() && !arguments[0].toString().startsWith(member)) {
                refusals.incrementAndGet();
              }
              return result;
            });
  }

  @Test
  void theJobOfADeadNodeGoesOnElsewhereThoughItsHandlerFailsOnce() {
    failuresToCome.set(1);
    JdbcDataSource ofA = anotherWay();
    node("a", ofA);
    await().atMost(PATIENCE).until(() -> !begun.isEmpty());
    Scheduler b = node("b", database);
    await().atMost(PATIENCE).until(() -> refusals.get() > 1);
    assertThat(begun).containsExactly("a");

    ofA.setURL(GONE);
    cluster.partition("a");
    cluster.advanceTime(Duration.ofSeconds(70));

    await().atMost(PATIENCE).until(() -> begun.size() > 1);
    assertThat(begun).containsExactly("a", "b");
    assertThat(owner(b)).matches("b-.*@baton-.{16}");
  }

  @Test
  void aNodeWhoseAgentClosesKeepsItsJobUntilItIsDone() {
    Scheduler a = node("a", database);
    await().atMost(PATIENCE).until(() -> !begun.isEmpty());

    agents.get(0).close();

    assertThat(owner(a)).startsWith("a-").doesNotContain("@baton");
    mayEnd.complete(true);
    await().atMost(PATIENCE).until(() -> a.getScheduledExecution(JOB).isEmpty());
  }

  @Test
  void aNodeThatStopsLeavesItsJobToTheHeartbeats() {
    Scheduler a = node("a", database);
    await().atMost(PATIENCE).until(() -> !begun.isEmpty());

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(a::stop);

    await().atMost(PATIENCE).until(() -> !owner(a).contains("@baton"));
    mayEnd.complete(true);
    stopped.join();
    assertThat(a.getScheduledExecution(JOB)).isEmpty();
  }

  @Test
  void aNodeThatIsCutOffDisownsItsNameWhileItWaitsForCoordinators() {
    Scheduler a = node("a", database);
    await().atMost(PATIENCE).until(() -> !begun.isEmpty());
    unanswered = true;
    await().atMost(PATIENCE).until(waitsForAnAnswer::isDone);
    assertThat(owner(a)).contains("@baton");

    cluster.partition("a");
    cluster.advanceTime(Duration.ofSeconds(55));

    await().atMost(PATIENCE).until(() -> !owner(a).contains("@baton"));
    cluster.heal("a");
  }

  @Test
  void aNodeThatStopsWithoutItsDatabaseKeepsItsLockWhileItsJobRuns() {
    JdbcDataSource ofA = anotherWay();
    Scheduler a = node("a", ofA);
    await().atMost(PATIENCE).until(() -> !begun.isEmpty());
    Scheduler b = node("b", database);
    ofA.setURL(GONE);

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(a::stop);
    refusals.set(0);

    await().atMost(PATIENCE).until(() -> refusals.get() > 3);
    ofA.setURL(database.getURL());
    await().atMost(PATIENCE).until(() -> !owner(b).contains("@baton"));
    assertThat(begun).containsExactly("a");
    mayEnd.complete(true);
    stopped.join();
  }
}
