package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.recipe.PostgresNode.Call;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the PostgreSQL recipe's standbys and role changes, against real servers. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES})
@WithTestbed
@Timeout(300)
final class PostgresReplicationIT {
  private static final String WAITING =
      "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
  private static final String SLOTS = "SELECT slot_name FROM pg_replication_slots ORDER BY 1";

  private final PostgresNodes nodes;

  PostgresReplicationIT(Testbed testbed) {
    nodes = new PostgresNodes(testbed);
  }

  @Test
  void aCommitWaitsForEveryStandbyUntilItIsRemoved() throws Exception {
    PostgresNode a = nodes.primary("a");
    nodes.replica("db-1", a);
    PostgresNode stalled = nodes.replica("DB.1", a);
    a.callStandbys("db-1 DB.1", "db-1 DB.1").expect(0);
    assertThat(a.run("probe")).containsKeys("standby.db-1", "standby.DB.1");
    stalled.freeze("walreceiver");

    Call commit = a.callSql("INSERT INTO t VALUES (1)");
    a.awaitResult(WAITING, "1");

    a.callStandbys("db-1 DB.1", "db-1").expect(0);
    commit.expect(0);
  }

  @Test
  void aChangeOfStandbysWaitsForTheCheckpointerAndEveryWalSender() throws Exception {
    PostgresNode a = nodes.primary("a");
    nodes.replica("b", a);
    String checkpointer = a.freeze("checkpointer");
    assertThat(a.callStandbys("b", "b").expect(1)).contains("process " + checkpointer);
    a.shell("kill -CONT " + checkpointer);
    a.run("standbys");

    String sender = a.freeze("walsender");
    a.callStandbys("b c", "b c").expect(0);

    assertThat(a.sql("SELECT pid FROM pg_stat_replication")).isNotEqualTo(sender);
  }

  @Test
  void anOverrideOfTheStandbysEndsEvenIfItsFileNoLongerHasIt() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    a.callStandbys("b", "b").expect(0);
    a.sql("ALTER SYSTEM SET synchronous_standby_names = ''");
    a.sql("SELECT pg_reload_conf()");
    a.awaitResult("SELECT sync_state FROM pg_stat_replication", "async");
    a.sql("ALTER SYSTEM RESET synchronous_standby_names");

    assertThat(a.call("probe").expect(0)).doesNotContain("standby.b=");

    a.awaitResult("SELECT sync_state FROM pg_stat_replication", "sync");
    assertThat(a.run("probe")).containsKey("standby.b");
    b.freeze("walreceiver");
    PostgresNode.eventually(() -> {
      a.callSql("INSERT INTO t VALUES (1)");
      return !a.sql(WAITING).equals("0");
    });
  }

  @Test
  void settingsThatUndermineAFailoverCauseAWarning() throws Exception {
    PostgresNode a = nodes.primary("a");
    a.sql("ALTER SYSTEM SET synchronous_commit = local");
    a.sql("ALTER SYSTEM SET max_connections = 50");
    a.sql("SELECT pg_reload_conf()");
    a.awaitResult("SHOW synchronous_commit", "local");
    assertThat(a.run("probe")).doesNotContainKey("warning");

    a.callStandbys("b", "b").expect(0);
    assertThat(a.run("probe").get("warning")).contains("synchronous_commit is local");

    for (String typo : List.of("wrok_mem = 4MB", "work_mem = = 4MB")) {
      a.shell("sed -i '1c " + typo + "' data/postgresql.conf");
      assertThat(a.run("probe").get("warning")).contains("cannot reload", "postgresql.conf:1");
    }
  }

  @Test
  void aSwitchoverNeedsNoRepairAndLeavesNoStaleSlots() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    a.sql("SELECT pg_create_physical_replication_slot('users')");
    a.callStandbys("b gone", "").expect(0);
    a.callStandbys("absent b", "").expect(0);
    assertThat(a.sql(SLOTS)).isEqualTo("baton_absent\nbaton_b\nusers");

    Map<String, String> last = a.stop().run("probe");
    a.start();
    PostgresNode.eventually(() -> offset(b.run("probe")) >= offset(last));

    assertThat(a.follow(b.promote())).isEmpty();
    assertThat(a.run("probe"))
        .containsEntry("data", last.get("data"))
        .containsEntry("following", "yes");
    assertThat(a.sql(SLOTS)).isEqualTo("users");
  }

  @Test
  void aStalledStandbyBlocksNeitherDemotionNorPromotion() throws Exception {
    PostgresNode a = nodes.empty("a").initdb();
    a.command.add("--wal_sender_timeout=0");
    PostgresNode b = nodes.replica("b", a.start().promote());
    b.freeze("walreceiver");
    // This is more WAL than the socket buffers hold.
    a.sql("SELECT pg_logical_emit_message(true, '', repeat('x', 30000000))");
    long acknowledged = offset(a.run("probe"));

    assertThat(offset(a.stop().run("probe"))).isGreaterThan(acknowledged);

    b.callStandbys("a", "a").expect(0);
    b.promote().callSql("CREATE TABLE unacknowledged ()");
    b.awaitResult(WAITING, "1");
  }

  @Test
  void aStandbyLeavesAFrozenPrimary() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    PostgresNode c = nodes.replica("c", a);
    a.freeze("walsender");
    a.shell("kill -STOP $(head -n 1 data/postmaster.pid)");
    try {
      c.shell("kill " + c.sql("SELECT pid FROM pg_stat_wal_receiver"));
      assertThat(c.callFollow(a).expect(1)).contains("cannot query the primary a");

      c.follow(b.promote());
      b.sql("INSERT INTO t VALUES (1)");
      c.awaitResult("TABLE t", "1");
    } finally {
      a.stop();
    }
  }

  private static long offset(Map<String, String> probe) {
    return Long.parseLong(probe.get("offset"));
  }
}
