package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that no setting that acts during recovery breaks a PostgreSQL group. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresRecoveryIT {
  private final PostgresGroup group;

  PostgresRecoveryIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
  }

  @Test
  void aDatabaseKeepsItsUnloggedTablesAndStartsWithALowerLimit() throws Exception {
    Node a = group.node("a").initdb();
    a.server.start();
    a.sql("CREATE UNLOGGED TABLE u AS SELECT generate_series(1, 100) AS n; CREATE INDEX ON u (n)");
    a.server.close();
    a.server.configure("max_connections = 20");
    String count = "SET enable_seqscan = off; SELECT count(*) FROM u WHERE n > 0";

    assertThat(a.start().awaitPrimary().sql(count)).isEqualTo("100");

    PostgresGroup.eventually(() -> a.status().getRestartReason().contains("max_connections"));
    group.baton("restart db");
    assertThat(a.sql("SHOW max_connections")).isEqualTo("20");
    assertThat(a.sql(count)).isEqualTo("100");
    assertThat(a.kill().start().awaitPrimary().sql(count)).isEqualTo("0");
  }

  @Test
  void settingsOfAnEarlierRestoreLoseNoCommit() throws Exception {
    Path touched = group.shared.resolve("touched");
    Node a =
        group.primary(
            "a",
            "recovery_min_apply_delay = 1h",
            "archive_cleanup_command = 'touch " + touched + "'",
            "recovery_end_command = 'touch " + touched + "'");
    a.sql("ALTER SYSTEM SET recovery_target_name = 'old'");
    a.sql("ALTER SYSTEM SET recovery_target_action = 'promote'");
    Node b = group.replica("b");
    a.sql("SELECT pg_create_restore_point('old')");
    a.sql("INSERT INTO t VALUES (1)");
    a.sql("ALTER SYSTEM SET synchronous_standby_names = ''");
    a.shell("pg_ctl reload");
    a.awaitResult("SELECT current_setting('synchronous_standby_names') LIKE '%baton_b%'", "t");

    b.awaitInSync().awaitResult("TABLE t", "1");
    group.switchTo(b);

    assertThat(b.sql("TABLE t")).isEqualTo("1");
    assertThat(touched).doesNotExist();
  }

  @Test
  void limitsCanBeRaisedOnThePrimaryAloneAndLoweredByARestart() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    a.sql("ALTER SYSTEM SET max_connections = 150");
    a.shell("pg_ctl stop -W");

    b.awaitResult("SHOW max_connections", "150");
    group.switchTo(b.awaitInSync());

    for (Node node : List.of(a.awaitInSync(), b)) {
      node.sql("ALTER SYSTEM SET max_connections = 30");
    }
    group.baton("restart db");
    for (Node node : List.of(a, b)) {
      assertThat(node.sql("SHOW max_connections")).isEqualTo("30");
      assertThat(node.status().getRestartReason()).isEmpty();
    }
  }

  @Test
  void aConflictingQueryIsReportedAndBlocksNeitherCommitsNorAPromotion() throws Exception {
    Node a = group.primary("a", "max_standby_streaming_delay = -1");
    Node b = group.replica("b");
    blockReplay(a, b);
    PostgresGroup.eventually(() -> b.status().getReplayProblem().contains("conflicting query"));
    assertThat(b.status().getAppliedLag()).isPositive();

    a.startSql("SET synchronous_commit = remote_apply", "INSERT INTO t VALUES (1)");
    a.awaitResult("TABLE t", "1");

    b.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
    blockReplay(a, b.awaitInSync());
    a.sql("INSERT INTO t VALUES (2)");
    a.kill();
    assertThat(b.awaitPrimary().sql("TABLE t")).isEqualTo("2");
  }

  @Test
  void aRemoteApplyCommitDoesNotWaitForAPausedReplica() {
    Node a = group.primary("a", "synchronous_commit = remote_apply");
    group.replica("b").sql("SELECT pg_wal_replay_pause()");

    a.startSql("INSERT INTO t VALUES (1)");

    a.awaitResult("TABLE t", "1");
  }

  private static void blockReplay(Node primary, Node replica) {
    replica.awaitResult("SELECT count(*) >= 0 FROM t", "t");
    replica.startSql("BEGIN", "TABLE t", "SELECT pg_sleep(600)");
    replica.awaitResult("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'", "1");
    primary.sql("TRUNCATE t");
  }
}
