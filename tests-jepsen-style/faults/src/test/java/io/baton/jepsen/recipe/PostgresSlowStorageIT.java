package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.FreezableDisk;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that slow or frozen storage stops the commits of a PostgreSQL group no longer than it must.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES, Need.STRACE})
@WithTestbed
@Timeout(600)
final class PostgresSlowStorageIT {
  private static final String CHECKPOINTER = "backend_type = 'checkpointer'";
  private static final String IS_SYNCING =
      "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'DataFileSync' AND " + CHECKPOINTER;

  private final Testbed testbed;
  private final PostgresGroup group;

  PostgresSlowStorageIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    group = new PostgresGroup(testbed).asShipped();
  }

  /** Makes each sync of the checkpointer slow, until the returned process is stopped. */
  private static ChildProcess slowDownCheckpoints(Node node, String delay) {
    String pid = node.pidOf(CHECKPOINTER);
    ChildProcess strace =
        node.machine.start(
            "strace",
            List.of("strace", "-p", pid, "--trace=fsync", "--inject=fsync:delay_exit=" + delay));
    eventually(() -> node.machine.readLog("strace").contains("attached"));
    return strace;
  }

  private static void createFiles(Node node, int count) {
    node.sql(
        "DO $$ BEGIN FOR i IN 1..%d LOOP EXECUTE format('CREATE TABLE f%%s AS SELECT 1', i); END LOOP; END $$"
            .formatted(count));
  }

  @Test
  void aFailoverDoesNotWaitForTheStandbysRestartpoint() throws Exception {
    Node a = group.primary("a", "fsync = on");
    a.shell("sed -i '/^local *replication/d' data/pg_hba.conf"); // The guide has no such line.
    Node b = group.replica("b");
    ChildProcess strace = slowDownCheckpoints(b, "1s");
    createFiles(a, 300);
    a.sql("CHECKPOINT");
    a.sql("INSERT INTO t VALUES (1)");
    b.awaitResult("TABLE t", "1");
    b.startSql("CHECKPOINT");
    b.awaitResult(IS_SYNCING, "1");

    a.kill();
    ChildProcess commit = b.awaitPrimary().startSql("INSERT INTO t VALUES (2)");

    assertThat(commit.awaitExit()).isZero();
    b.awaitResult(IS_SYNCING, "1");
    assertThat(b.log()).doesNotContain("cannot make the command active");

    strace.stop();
    a.start().awaitInSync();
    a.shell("kill -STOP " + a.pidOf("backend_type = 'walreceiver'"));
    group.baton("group set db --min-in-sync 2");
    b.startSql("INSERT INTO t VALUES (3)");
    b.awaitResult(
        "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND now() - query_start > '5s'",
        "1");
    assertThat(b.status().getWarning())
        .as("a wait for a standby is no stall")
        .isEqualTo("its writes wait for a slow standby: a");
  }

  @Test
  void aSwitchoverServesNewConnectionsUntilItsCheckpointHasEnded() throws Exception {
    group.baton("group set db --demote-deadline 8s");
    Node a = group.primary("a", "fsync = on");
    Node b = group.replica("b");
    ProxyClient client = testbed.closeAfterwards(new ProxyClient(testbed));
    a.sql("CHECKPOINT");
    slowDownCheckpoints(a, "300ms");
    createFiles(a, 40);

    FutureTask<String> switchover = new FutureTask<>(() -> group.baton("switchover db --to b"));
    new Thread(switchover).start();
    a.awaitResult(IS_SYNCING, "1");
    client.awaitCommits(10);

    assertThat(a.sql("SELECT pg_is_in_recovery()")).isEqualTo("f");
    assertThat(client.errorCodes()).isEmpty();
    assertThat(switchover.get()).contains("checkpoint: ");
    b.awaitPrimary();
    assertThat(a.log()).contains("database system is shut down").doesNotContain("was killed");
  }

  @Test
  void aStoppedSupervisorLetsThePrimaryFinishItsCheckpoint() throws Exception {
    group.baton("group set db --demote-deadline 8s");
    Node a = group.primary("a", "fsync = on");
    Node b = group.replica("b");
    a.sql("CHECKPOINT");
    slowDownCheckpoints(a, "300ms");
    createFiles(a, 40);

    a.stop();

    assertThat(a.log()).contains("database system is shut down").doesNotContain("was killed");
    b.awaitPrimary();
  }

  @Test
  void aMemberThatIsAboutToLoseItsWalIsAWarning() throws Exception {
    Node a = group.primary("a", "max_slot_wal_keep_size = 64MB", "wal_keep_size = 1MB");
    group.replica("b").stop();

    a.sql("SELECT pg_logical_emit_message(true, 'padding', repeat('x', 52 << 20))");

    eventually(() -> a.status().getWarning().contains("raise max_slot_wal_keep_size"));
  }

  @Test
  void aMemberThatIsBeingBuiltKeepsItsSlotAndShowsItsProgress() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    Path go = group.shared.resolve("go");
    Node c =
        group
            .node("c")
            .with(
                "BATON_POSTGRES_CLONE_COMMAND",
                "pg_basebackup -D . -N -c fast -h $BATON_PRIMARY_HOST -p $BATON_PRIMARY_PORT; until [ -e %s ]; do sleep 0.2; done"
                    .formatted(go))
            .start();
    String slot = "SELECT restart_lsn FROM pg_replication_slots WHERE slot_name = 'baton_c'";
    eventually(() -> !a.sql(slot).isEmpty());
    String retained = a.sql(slot);

    b.stop();
    a.awaitResult("SHOW synchronous_standby_names", "");

    assertThat(a.sql(slot)).isEqualTo(retained);
    eventually(() -> group.baton("status db").matches("(?s).*clone: [1-9][0-9]* MB written.*"));
    Files.createFile(go);
    assertThat(c.awaitInSync().log()).containsOnlyOnce("Cloning");
  }

  @Test
  @Requires(Need.VOLATILE_DISKS)
  void aProbeThatTheFrozenDiskBlocksDoesNotShortenTheStallTimeout() throws Exception {
    FreezableDisk disk = testbed.closeAfterwards(new FreezableDisk(testbed.directory()));
    disk.cover(testbed.machine("a").directory());
    Node a = group.primary("a", "fsync = on");
    Node b = group.replica("b");

    // A probe will soon copy the changed setting to a file.
    a.server.configure("work_mem = 7MB");
    Instant frozen = Instant.now();
    disk.freeze();
    a.startSql("INSERT INTO t VALUES (1)");
    b.awaitPrimary();

    assertThat(Duration.between(frozen, Instant.now())).isGreaterThan(Duration.ofMinutes(1));
  }

  @Test
  @Requires(Need.VOLATILE_DISKS)
  void aFrozenPrimaryIsAProblemAtOnceAndFailsOverAfterTheStallTimeout() throws Exception {
    FreezableDisk disk = testbed.closeAfterwards(new FreezableDisk(testbed.directory()));
    disk.cover(testbed.machine("a").directory());
    Node a = group.primary("a", "fsync = on");
    Node b = group.replica("b");
    String started = a.sql("SELECT pg_postmaster_start_time()");
    group.baton("group set db --stall-timeout 10m");

    FaultRepair thaw = disk.freeze();
    ChildProcess commit = a.startSql("INSERT INTO t VALUES (1)");
    eventually(() -> group.baton("status db").contains("cannot commit"));
    thaw.repair();

    assertThat(commit.awaitExit()).isZero();
    eventually(() -> a.status().getWarning().isEmpty());
    assertThat(a.sql("SELECT pg_postmaster_start_time()")).isEqualTo(started);

    group.baton("group set db --stall-timeout 5s");
    thaw = disk.freeze();
    try {
      a.startSql("INSERT INTO t VALUES (2)");
      assertThat(b.awaitPrimary().sql("TABLE t")).isEqualTo("1");
    } finally {
      thaw.repair();
    }
    a.awaitInSync();
  }
}
