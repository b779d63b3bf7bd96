package io.baton.jepsen.replication;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A PostgreSQL cluster that behaves like a large and busy one: a checkpoint, a replay and a clone
 * each take more than a minute, because they sync many files on a disk that is slow to flush. A
 * transaction with more savepoints than a snapshot can list is open during each fault.
 *
 * <p>The disks are fast between the faults, which only shortens the run.
 */
final class SlowStorage implements Fault.Procedure {
  /** The longest limit of the recipe and of {@code baton run}, and the {@code demote-deadline}. */
  static final Duration LONGEST_LIMIT = Duration.ofMinutes(1);

  private static final Duration FLUSH_TIME = Duration.ofMillis(50);
  private static final int TABLES = 1_300;

  /** Replay syncs the control file for each commit that drops a file. */
  private static final int TRUNCATED_TABLES = 650;

  /**
   * How many tables change during a checkpoint. With 0, Baton's repeated checkpoints gain nothing.
   */
  private static final int TABLES_PER_SECOND = Integer.getInteger("tables-per-second", 3);

  /**
   * What one fault has caused.
   *
   * @param pause the longest time without a commit
   * @param length the time until the cluster had overcome the fault
   * @param resumed whether commits resumed before the test repaired the fault
   */
  record Measurement(Duration pause, Duration length, boolean resumed) {}

  private final DatabaseCluster cluster;
  private SlowStorageFault fault = SlowStorageFault.SWITCHOVER;
  private Measurement latest = new Measurement(Duration.ZERO, Duration.ZERO, false);
  private final List<String> violations = new ArrayList<>();

  SlowStorage(Testbed testbed, Configuration configuration, FailoverManager.Factory factory)
      throws IOException, InterruptedException {
    Database database = Database.POSTGRES;
    cluster =
        new DatabaseCluster(
            testbed, database, Disk.VOLATILE, database::createOn, configuration, factory);
    for (Server node : cluster.nodes) {
      // As large sites do. Otherwise every crash recovery begins with a sync of each file.
      execute(node, "ALTER SYSTEM SET recovery_init_sync_method = syncfs");
      execute(node, "SELECT pg_reload_conf()");
    }
    forEachTable(cluster.awaitConverged(), TABLES, "CREATE TABLE f%s (n int)");
  }

  Measurement measure(SlowStorageFault next, Random random)
      throws IOException, InterruptedException {
    fault = next;
    FaultResult result = cluster.suffer(next.title, this, random);
    violations.addAll(result.violations(cluster.configuration, false));
    return latest;
  }

  /** Returns which guarantees the faults have broken so far. */
  List<String> violations() {
    return violations;
  }

  @Override
  public Observation run(DatabaseCluster unused, Server primary, Server replica)
      throws IOException, InterruptedException {
    try (PostgresClient session = new PostgresClient((Postgres) primary, DatabaseCluster.TIMEOUT)) {
      long backend = Long.parseLong(session.execute("SELECT pg_backend_pid()"));
      session.execute(
          "BEGIN;" + "SAVEPOINT s; INSERT INTO f%d VALUES (0);".formatted(TABLES).repeat(100));
      execute(primary, "CHECKPOINT");
      FaultRepair speedUp = fallBehind(primary);

      long start = System.nanoTime();
      FaultRepair repair = fault.inject(cluster, primary, replica, backend);
      long end = System.nanoTime();
      latest =
          new Measurement(
              cluster.writer.history().longestPause(start, end),
              Duration.ofNanos(end - start),
              cluster.writer.next(FailoverManager.TTL, any -> true).isPresent());
      cluster.note(fault.title + ": " + latest);
      speedUp.repair();
      repair.repair();
    }
    return Observation.NONE;
  }

  /** Leaves the primary with a long checkpoint to do, and the replicas with a long replay. */
  private FaultRepair fallBehind(Server primary) throws IOException, InterruptedException {
    List<FaultRepair> repairs = new ArrayList<>();
    cluster.others(primary).forEach(node -> repairs.add(node.machine().slowDownDisk(FLUSH_TIME)));
    if (fault.isCompared()) {
      forEachTable(primary, TRUNCATED_TABLES, "TRUNCATE f%s");
      forEachTable(primary, TABLES, "INSERT INTO f%s VALUES (1)");
    }
    if (fault.isCompared() && TABLES_PER_SECOND > 0) {
      keepWriting((Postgres) primary);
    }
    repairs.add(primary.machine().slowDownDisk(FLUSH_TIME));
    cluster.awaitCommit();
    return FaultRepair.all(repairs);
  }

  /** Gives the next checkpoint more work, until the fault ends the session. */
  private static void keepWriting(Postgres primary) {
    String loop =
        """
        DO $$ BEGIN LOOP
          EXECUTE format('INSERT INTO f%%s VALUES (2)', 1 + floor(random() * %d));
          COMMIT;
          PERFORM pg_sleep(1.0 / %d);
        END LOOP; END $$\
        """
            .formatted(TABLES, TABLES_PER_SECOND);
    primary
        .machine()
        .start("writes", primary.client("psql", "-c", "SET synchronous_commit = off", "-c", loop));
  }

  private static void forEachTable(Server primary, int count, String statement) throws IOException {
    try (PostgresClient client = new PostgresClient((Postgres) primary, DatabaseCluster.TIMEOUT)) {
      client.execute("SET synchronous_commit = off");
      client.execute(
          "DO $$ BEGIN FOR i IN 1..%d LOOP EXECUTE format('%s', i); COMMIT; END LOOP; END $$"
              .formatted(count, statement));
    }
  }

  private static void execute(Server node, String sql) throws IOException {
    try (PostgresClient client = new PostgresClient((Postgres) node, DatabaseCluster.TIMEOUT)) {
      client.execute(sql);
    }
  }
}
