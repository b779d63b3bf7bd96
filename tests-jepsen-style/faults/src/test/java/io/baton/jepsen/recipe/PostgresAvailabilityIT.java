package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that crashes, restarts and mistakes in the configuration keep a PostgreSQL group available.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresAvailabilityIT {
  private static final String READ_ONLY = "25006";
  private static final String CANNOT_CONNECT_NOW = "57P03";

  private final Testbed testbed;
  private final PostgresGroup group;

  PostgresAvailabilityIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    group = new PostgresGroup(testbed);
  }

  /**
   * Leaves a transaction with 100 subtransactions open across a checkpoint, and returns its PID.
   */
  private static String beginLongTransaction(Node primary) {
    primary.startSql(
        "BEGIN", "SAVEPOINT s; INSERT INTO t VALUES (-1);".repeat(100), "SELECT pg_sleep(600)");
    String pid = primary.pidOf("wait_event = 'PgSleep'");
    primary.sql("CHECKPOINT");
    return pid;
  }

  @Test
  void aHolderRecoversFromAKilledBackendWithManySavepoints() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b").stop();
    a.sql("INSERT INTO t VALUES (1)");

    a.shell("kill -9 " + beginLongTransaction(a));

    eventually(() -> a.log().contains("restarting the command"));
    a.awaitResult("INSERT INTO t VALUES (2) RETURNING n", "2");
    assertThat(a.sql("SELECT sum(n) FROM t")).isEqualTo("3");
    assertThat(a.log()).doesNotContain("giving up");
    b.start().awaitInSync();
  }

  @Test
  void aStandbyTakesOverAloneAfterAllNodesHaveCrashedDuringALongTransaction() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    beginLongTransaction(a);
    a.sql("INSERT INTO t VALUES (1)");
    b.awaitResult("TABLE t", "1");
    b.sql("CHECKPOINT");
    // These records cross pages and segments.
    a.sql("SELECT pg_logical_emit_message(true, '', repeat('x', 3000000)), pg_switch_wal()");
    a.sql("INSERT INTO t VALUES (2)");
    b.awaitResult("SELECT sum(n) FROM t", "3");

    b.machine.freeze();
    a.kill();
    b.kill().start().awaitPrimary();

    assertThat(b.sql("SELECT sum(n) FROM t")).isEqualTo("3");
    String[] history =
        b.shell("tail -n 1 data/pg_wal/$(ls data/pg_wal | grep history | tail -n 1)")
            .split("\t", -1);
    assertThat(b.shell("cut -d' ' -f1 data/pgsql_tmp.baton/wal-cursor"))
        .as("the reported offset is the one that the promotion has kept")
        .isEqualTo(b.sql("SELECT '" + history[1] + "'::pg_lsn - '0/0'"));
    a.start().awaitInSync();
  }

  @Test
  void aTypoInTheConfigurationPreventsNoFailoverAndItsCorrectionTakesEffect() {
    Node a = group.primary("a", "work_mem = 7MB");
    Node b = group.replica("b");
    b.server.configure("work_memm = 8MB");
    eventually(() -> b.status().getWarning().contains("cannot reload"));

    a.kill();

    assertThat(b.awaitPrimary().sql("INSERT INTO t VALUES (1); SHOW work_mem")).isEqualTo("7MB");
    assertThat(b.status().getWarning()).contains("postgresql.conf:");
    b.shell("sed -i s/work_memm/work_mem/ data/postgresql.conf");
    b.awaitResult("SHOW work_mem", "8MB");
    eventually(() -> b.status().getWarning().isEmpty());
  }

  @Test
  void aTypoRightAfterAReloadUndoesNothingThatTheReloadHasChanged() {
    Node a = group.primary("a", "work_mem = 7MB", "synchronous_commit = remote_write");
    Node b = group.replica("b");
    eventually(() -> b.shell("cat data/*.baton/last-valid.conf || :").contains("7MB"));
    b.shell(
        """
        sed -i -e '/^work_mem/d' -e '/^synchronous_commit/d' data/postgresql.conf
        echo 'lock_timeout = 1h' >>data/postgresql.conf
        pg_ctl reload
        until [[ $(psql -XAtc 'SHOW lock_timeout') = 1h ]]; do :; done
        echo 'no setting at all' >>data/postgresql.conf
        """);

    a.kill();

    assertThat(b.awaitPrimary().sql("SHOW work_mem; SHOW synchronous_commit; SHOW lock_timeout"))
        .isEqualTo("4MB\non\n1h");
  }

  @Test
  void aStandbyThatWouldNotArchiveHasAWarning() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    a.server.configure("archive_mode = on", "archive_command = 'true'");
    group.baton("restart db");

    eventually(() -> group.baton("status db").contains("archive_mode is 'off' here, but 'on'"));

    b.server.configure("archive_mode = on", "archive_command = 'true %p'");
    group.baton("restart db b");
    eventually(() -> b.shell("cat data/pgsql_tmp.baton/notice-differences || true").isBlank());
    eventually(() -> b.status().getWarning().isEmpty());
  }

  @Test
  void theProxyHoldsNewConnectionsWhileTheHolderRestarts() throws Exception {
    Node a = group.primary("a");
    group.replica("b");
    ProxyClient client = testbed.closeAfterwards(new ProxyClient(testbed));

    group.baton("restart db a");
    client.awaitCommits(3);
    assertThat(client.errorCodes()).doesNotContain(READ_ONLY, CANNOT_CONNECT_NOW);

    a.startSql("SELECT pg_sleep(600)");
    a.shell("kill -9 " + a.pidOf("query = 'SELECT pg_sleep(600)'"));
    eventually(() -> a.log().contains("terminated by signal 9"));
    client.awaitCommits(3);
    assertThat(client.errorCodes()).doesNotContain(READ_ONLY);
  }
}
