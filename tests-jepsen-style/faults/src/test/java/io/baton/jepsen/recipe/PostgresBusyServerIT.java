package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that bulk writes, long transactions and catalog locks cost no commit and no primary. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES, Need.STRACE})
@WithTestbed
@Timeout(600)
final class PostgresBusyServerIT {
  private static final String RECEIVER = "backend_type = 'walreceiver'";
  private static final String LOCKED = "a lock on a system catalog";

  private final Testbed testbed;
  private final PostgresGroup group;

  PostgresBusyServerIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    group = new PostgresGroup(testbed).asShipped();
  }

  /** A busy standby confirms only whole segments, so those have their usual size here. */
  @Test
  void aBulkWriteDoesNotSwitchSynchronousReplicationOff() throws Exception {
    Node a = group.node("a").initdb("min_wal_size = 80MB", "max_wal_size = 1GB");
    a.shell("pg_resetwal --wal-segsize=16 data");
    a.start().awaitPrimary().sql("CREATE TABLE t (n int)");
    Node b = group.replica("b");
    Statement client = a.session("SELECT");
    AtomicInteger acknowledged = new AtomicInteger();
    FutureTask<Void> commits =
        new FutureTask<>(() -> {
          while (true) {
            client.execute("INSERT INTO t VALUES (1)");
            acknowledged.incrementAndGet();
          }
        });
    new Thread(commits).start();
    b.server.slowDownReceiver(b.pidOf(RECEIVER), Duration.ofMillis(25));
    eventually(() -> b.machine.readLog("receiver").contains("attached"));
    String target = a.sql("SELECT pg_current_wal_lsn() + 60e6");

    a.sql(
        "SELECT count(pg_logical_emit_message(false, '', repeat('x', 1000000))) FROM generate_series(1, 200)");
    b.awaitResult("SELECT pg_last_wal_receive_lsn() > '" + target + "'", "t");
    String status = group.baton("status db");
    a.kill();

    assertThat(status).contains("in sync: a, b", "its writes wait for a slow standby: b");
    b.awaitPrimary();
    eventually(commits::isDone);
    assertThat(Integer.parseInt(b.sql("SELECT count(*) FROM t")))
        .isPositive()
        .isGreaterThanOrEqualTo(acknowledged.get());
  }

  @Test
  void commitsGoOnWithoutALastStandbyThatIsStuck() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    b.shell("kill -STOP " + b.pidOf(RECEIVER));

    a.sql("INSERT INTO t VALUES (1)");

    group.awaitStatus("no standby is in sync");
    assertThat(a.sql("SELECT count(*) FROM pg_stat_replication"))
        .as("the primary has not waited for the connection to time out")
        .isEqualTo("1");
  }

  @Test
  void aStandbyThatRestartsDuringManySavepointsIsPromotedAndNamesTheTransaction() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    a.session("BEGIN;" + "SAVEPOINT s; INSERT INTO t VALUES (0);".repeat(100));
    String backend = a.pidOf("state = 'idle in transaction'");
    a.sql("CHECKPOINT");
    a.sql("INSERT INTO t VALUES (1)");
    b.awaitResult("TABLE t", "1");
    b.sql("CHECKPOINT");

    String restart = testbed.shell().run("baton --timeout 20s restart db b 2>&1 || true");
    a.sql("INSERT INTO t VALUES (2)");
    String status = group.baton("status db");
    a.kill();

    assertThat(b.awaitPrimary().sql("SELECT sum(n) FROM t")).isEqualTo("3");
    assertThat(restart).contains("a transaction with many savepoints", "process " + backend);
    assertThat(status).contains("in sync: a, b").doesNotContain("does not replicate");
  }

  @Test
  void theStatusNamesTheRestartThatMakesAHungStandbyInSyncThePrimary() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    b.shell("kill -STOP $(head -1 data/postmaster.pid)");
    group.awaitStatus("does not respond to new connections");
    a.sql("INSERT INTO t VALUES (1)");
    a.kill();

    group.awaitStatus("db has no active member", "systemctl restart baton-run@db");

    assertThat(b.stop().start().awaitPrimary().sql("TABLE t")).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pg_authid", "pg_database"})
  void aPrimaryCommitsWhileVacuumFullWaitsEvenIfItLosesItsStandby(String catalog) throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    Statement client = a.session("INSERT INTO t VALUES (1)");
    Statement reader = a.session("BEGIN; SELECT count(*) FROM pg_stat_activity");
    ChildProcess vacuum = a.startSql("VACUUM FULL " + catalog);

    await()
        .pollInSameThread()
        .during(Duration.ofSeconds(35))
        .atMost(Duration.ofMinutes(2))
        .until(() -> client.executeUpdate("INSERT INTO t VALUES (1)") == 1);
    group.awaitStatus(LOCKED, "in sync: a, b");
    b.kill();
    client.execute("INSERT INTO t VALUES (1)");

    assertThat(vacuum.isAlive()).isTrue();
    reader.execute("COMMIT");
    assertThat(vacuum.awaitExit()).isZero();
    b.start().awaitInSync();
    group.awaitStatus("active a", "No problems");
  }

  /** A standby replays the lock, and so does the former primary. Only a promotion releases it. */
  @ParameterizedTest
  @ValueSource(strings = {"pg_authid", "pg_class"})
  void aStandbyIsPromotedIfThePrimaryDiesWithALockOnACatalog(String catalog) throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    a.sql("INSERT INTO t VALUES (1)");
    a.session("BEGIN; LOCK " + catalog + "; SELECT pg_switch_wal()");
    eventually(
        () -> b.shell("PGCONNECT_TIMEOUT=2 psql -c SELECT 2>&1 || true").contains("timeout"));
    assertThat(b.machine.kill("psql")).as("the recipe has lost its session too").isTrue();

    a.kill();

    assertThat(b.awaitPrimary().sql("INSERT INTO t VALUES (2); SELECT sum(n) FROM t"))
        .isEqualTo("3");
    a.start().awaitInSync().awaitResult("SELECT sum(n) FROM t", "3");
  }

  @Test
  void aPrimaryThatBlocksTheRecipesLoginKeepsItsStandby() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    Statement client = a.session("INSERT INTO t VALUES (1)");
    a.session("BEGIN; LOCK pg_authid");

    client.execute(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_get_activity(NULL) WHERE state = 'idle'");
    group.awaitStatus("refuses Baton's probes");
    await()
        .pollInSameThread()
        .during(Duration.ofSeconds(15))
        .atMost(Duration.ofMinutes(1))
        .until(() -> group.baton("status db").contains("in sync: a, b"));
    client.execute("INSERT INTO t VALUES (2)");
    a.kill();

    assertThat(b.awaitPrimary().sql("SELECT sum(n) FROM t")).isEqualTo("3");
  }
}
