package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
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

/** Tests how many copies a PostgreSQL primary waits for, and how long it keeps WAL for them. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresCopiesIT {
  private static final String WAITING =
      "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE 'INSERT%'";

  private final PostgresGroup group;

  PostgresCopiesIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
  }

  @Test
  void aRetiredReplicaIsReportedAndThenStopsBlockingVacuum() throws Exception {
    Node a = group.primary("a", "hot_standby_feedback = on");
    Node b = group.replica("b");
    Node c = group.replica("c");
    a.awaitResult("SELECT count(xmin) FROM pg_replication_slots", "2");
    b.stop();
    a.sql("INSERT INTO t SELECT generate_series(1, 5000)");
    a.sql("DELETE FROM t");
    PostgresGroup.eventually(() -> group.baton("status db").contains("baton forget db b"));

    group.baton("group set db --retain-absent 1s");

    PostgresGroup.eventually(() -> {
      a.sql("VACUUM t");
      return a.sql("SELECT pg_relation_size('t')").equals("0");
    });
    group.switchTo(c);
    a.awaitInSync();
    assertThat(c.sql("SELECT count(*) FROM pg_replication_slots")).isEqualTo("1");
  }

  @Test
  void withAMinimumOfTwoNoCommitIsAcknowledgedFromOneDisk() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    group.baton("group set db --min-in-sync 2");
    b.stop();

    ChildProcess commit = a.startSql("INSERT INTO t VALUES (1)");

    // This is three times sync-timeout, after which the primary would go on alone.
    a.awaitResult(WAITING + " AND now() - query_start > '6s'", "1");
    b.start();
    assertThat(commit.awaitExit()).isZero();
    b.awaitResult("TABLE t", "1");
  }

  @Test
  void withAMaximumOfTwoACommitDoesNotWaitForTheRemoteReplica() throws Exception {
    group.baton(
        """
        apply -f - <<END
        group: db
        replication: synchronous
        ttl: 10s
        sync-timeout: 1m
        members: {remote: {priority: -1}}
        END
        """);
    group.baton("group set db --max-in-sync 2");
    Node a = group.primary("a");
    group.replica("b");
    Node remote = group.node("remote").start();
    remote.awaitResult("SELECT status FROM pg_stat_wal_receiver", "streaming");
    PostgresGroup.eventually(() -> remote.status().getFollowing());
    remote.shell("kill -STOP " + remote.sql("SELECT pid FROM pg_stat_wal_receiver"));

    a.sql("INSERT INTO t VALUES (1)");

    assertThat(a.sql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'async'"))
        .isEqualTo("1");
    assertThat(remote.status().getInSync()).isFalse();
  }
}
