package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.FencedWork;
import io.baton.fence.jdbc.servers.GaleraCluster;
import io.baton.fence.jdbc.servers.H2Server;
import io.baton.fence.jdbc.servers.MariadbServer;
import io.baton.fence.jdbc.servers.MysqlServer;
import io.baton.fence.jdbc.servers.PostgresServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.server.Mariadb;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures what the fence costs a transaction, and how long a frozen writer delays a claim. */
@Tag(Tier.BENCHMARK)
@Tag(Area.DATABASES)
@Requires({Need.POSTGRES, Need.PGBOUNCER, Need.MARIADB, Need.RELEASES})
final class FenceBenchmark {
  private static final int RUNS = 1_500;
  private static final int WARM_UP = 500;
  private static final int CONNECTIONS = 16;

  @ParameterizedTest
  @ValueSource(strings = {"PostgreSQL", "PgBouncer", "MariaDB", "H2"})
  void measure(String setup) throws Exception {
    try (Machines machines = Machines.temporary();
        Server server = start(setup, machines.machine("database"))) {
      for (int inserts : new int[] {1, 10}) {
        try (Fixture db = new Fixture(server)) {
          measureTransactions(setup, db, inserts);
        }
      }
      try (Fixture db = new Fixture(server)) {
        double baseline = longestClaimMillis(db, false);
        double blocked = longestClaimMillis(db, true);
        System.out.printf(
            Locale.ROOT,
            "%s: longest claim %.0f ms; %.0f ms if nothing blocks it%n",
            setup,
            blocked,
            baseline);
        // A claim waits for one grace period, and then for the end of the writer's session.
        assertThat((blocked - baseline) / Fence.GRACE_PERIOD.toMillis()).isLessThan(4);
      }
    }
  }

  /**
   * Each lock and each run of a job has a new epoch, so its transaction also pays for a claim. The
   * measurement is repeated for a minute, because the JIT compiler is still busy during the first
   * passes.
   */
  @ParameterizedTest
  @ValueSource(strings = {"PostgreSQL", "MariaDB", "MySQL"})
  @Requires(Need.MYSQL_8_4)
  void newEpochs(String setup) throws Exception {
    try (Machines machines = Machines.temporary();
        Server server = start(setup, machines.machine("database"));
        Fixture db = new Fixture(server)) {
      DataSource pool = db.pool(1);
      Member current = db.member(pool, "a");
      Member old = Member.released(pool, "old", "a", Fixture.GRACE_PERIOD);
      current.createTable();
      AtomicLong epochs = new AtomicLong();
      FencedWork<Boolean, Exception> insert = connection -> Fixture.append(connection, 1);

      long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      for (int pass = 1; System.nanoTime() < end; pass++) {
        double[] nanos =
            medians(
                () -> managed(current, false, insert),
                () -> current.inTransaction(epochs.incrementAndGet(), insert),
                () -> old.inTransaction(epochs.incrementAndGet(), insert),
                () -> claimAndRun(current, epochs.incrementAndGet(), insert),
                () -> claimAndRun(old, epochs.incrementAndGet(), insert));

        System.out.printf(
            Locale.ROOT,
            "%s, pass %d, 1 insert under a new epoch: unfenced %.0f us; inTransaction %.2f (was %.2f),"
                + " claim and inTransaction %.2f (was %.2f)%n",
            setup,
            pass,
            nanos[0] / 1000,
            nanos[1] / nanos[0],
            nanos[2] / nanos[0],
            nanos[3] / nanos[0],
            nanos[4] / nanos[0]);
        assertThat(db.rows(1)).isEqualTo(pass * nanos.length * RUNS);
      }
    }
  }

  private static void claimAndRun(Member member, long epoch, FencedWork<?, Exception> work)
      throws Exception {
    member.claim(epoch);
    member.inTransaction(epoch, work);
  }

  /** The variants take turns every second. */
  @Test
  @Requires(Need.GALERA)
  void galeraThroughput() throws Exception {
    try (Machines machines = Machines.temporary();
        GaleraCluster cluster = GaleraCluster.start(machines.machine("database"));
        Fixture db = new Fixture(cluster)) {
      for (int[] nodes : new int[][] {{0}, {0, 1, 2}}) {
        HikariConfig settings = Fixture.settings(db.owner, CONNECTIONS);
        settings.setJdbcUrl(cluster.url(db.owner, nodes));
        Member member = db.member(db.closeLater(new HikariDataSource(settings)), "a");
        member.claim(1);
        cluster.awaitReplication();
        FencedWork<Boolean, Exception> insert = connection -> Fixture.append(connection, 1);
        double[] commits = new double[3];
        for (int round = -2; round < 10; round++) {
          int weight = round < 0 ? 0 : 1;
          commits[0] += weight * commitsInASecond(db, () -> managed(member, false, insert));
          commits[1] += weight * commitsInASecond(db, () -> managed(member, true, insert));
          commits[2] += weight * commitsInASecond(db, () -> member.write(1));
        }
        System.out.printf(
            Locale.ROOT,
            "Galera, %d connections to %d nodes: unfenced %.0f/s; check %.2f, inTransaction %.2f%n",
            CONNECTIONS,
            nodes.length,
            commits[0] / 10,
            commits[1] / commits[0],
            commits[2] / commits[0]);
      }
      assertThat(db.log).noneMatch(line -> line.contains("has waited"));
    }
  }

  private static int commitsInASecond(Fixture db, Fixture.Task transaction) throws Exception {
    AtomicInteger commits = new AtomicInteger();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    db.inParallel(
        CONNECTIONS,
        () -> {
          while (System.nanoTime() < end) {
            transaction.run();
            commits.incrementAndGet();
          }
        });
    return commits.get();
  }

  private static Server start(String setup, Machine machine) throws Exception {
    return switch (setup) {
      case "PostgreSQL" -> PostgresServer.start(machine);
      case "PgBouncer" -> PostgresServer.start(machine).behindPgBouncer();
      case "MariaDB" -> new MariadbServer(Mariadb.start(machine));
      case "MySQL" -> MysqlServer.start(machine, "mysql", "");
      default -> H2Server.overTcp();
    };
  }

  private static double longestClaimMillis(Fixture db, boolean fenced) throws Exception {
    return WriterProcess.freeze(db, fenced, 10).stream()
        .mapToDouble(WriterProcess.Result::claimMillis)
        .max()
        .orElseThrow();
  }

  /** The variants take turns, so that the machine's load affects all alike. */
  private static void measureTransactions(String setup, Fixture db, int inserts) throws Exception {
    DataSource pool = db.pool(1);
    Member current = db.member(pool, "a");
    Member old = Member.released(pool, "old", "a", Fixture.GRACE_PERIOD);
    current.createTable();
    current.claim(1);
    old.claim(1);
    FencedWork<Boolean, Exception> work =
        connection -> {
          for (int i = 0; i < inserts; i++) {
            Fixture.append(connection, 1);
          }
          return true;
        };

    double[] nanos =
        medians(
            () -> managed(current, false, work),
            () -> managed(current, true, work),
            () -> current.inTransaction(1, work),
            () -> old.inTransaction(1, work));

    System.out.printf(
        Locale.ROOT,
        "%s, %d inserts: unfenced %.0f us; check %.2f, inTransaction %.2f, last release %.2f%n",
        setup,
        inserts,
        nanos[0] / 1000,
        nanos[1] / nanos[0],
        nanos[2] / nanos[0],
        nanos[3] / nanos[0]);
    assertThat(db.rows(1)).isEqualTo(4 * inserts * RUNS);
    assertThat(db.log)
        .as("an uncontended fence never waits")
        .noneMatch(line -> line.contains("has waited"));
  }

  private static double[] medians(Fixture.Task... tasks) throws Exception {
    long[][] nanos = new long[tasks.length][RUNS];
    for (int run = 0; run < RUNS; run++) {
      for (int task = 0; task < tasks.length; task++) {
        long start = System.nanoTime();
        tasks[task].run();
        nanos[task][run] = System.nanoTime() - start;
      }
    }
    Stream.of(nanos).forEach(times -> Arrays.sort(times, WARM_UP, RUNS));
    return Stream.of(nanos).mapToDouble(times -> (double) times[(WARM_UP + RUNS) / 2]).toArray();
  }

  private static void managed(Member member, boolean fenced, FencedWork<Boolean, Exception> work)
      throws Exception {
    try (Connection connection = member.begin()) {
      if (fenced) {
        member.check(connection, 1);
      }
      work.run(connection);
      connection.commit();
    }
  }
}
