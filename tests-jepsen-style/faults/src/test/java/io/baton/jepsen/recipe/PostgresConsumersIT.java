package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the other consumers of a primary's WAL survive a switchover, on PostgreSQL 18. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.POSTGRES_18, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresConsumersIT {
  private final PostgresGroup group;

  PostgresConsumersIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
  }

  @Test
  void aLogicalSlotFailsOverAndLeavesNoOrphan() throws Exception {
    Node a =
        group
            .node("a", Postgres.PROGRAMS_18)
            .initdb(
                "wal_level = logical", "sync_replication_slots = on", "hot_standby_feedback = on");
    a.start().awaitPrimary().sql("CREATE TABLE t (n int)");
    Node b = group.node("b", Postgres.PROGRAMS_18).start().awaitInSync();
    a.sql(
        "SELECT pg_create_logical_replication_slot('changes', 'test_decoding', failover => true)");
    awaitCopy(a, b);
    a.sql("INSERT INTO t VALUES (7)");

    group.switchTo(b);

    assertThat(b.sql("SELECT data FROM pg_logical_slot_get_changes('changes', NULL, NULL)"))
        .contains("n[integer]:7");
    awaitCopy(b, a.awaitInSync());
    PostgresGroup.eventually(() -> (a.status().getWarning() + b.status().getWarning()).isEmpty());
    b.sql("SELECT pg_create_logical_replication_slot('plain', 'test_decoding')");
    PostgresGroup.eventually(() -> b.status().getWarning().contains("plain will not fail over"));
  }

  /**
   * PostgreSQL keeps the copy of a slot only once the slot has passed the standby's own position.
   */
  private static void awaitCopy(Node primary, Node standby) {
    PostgresGroup.eventually(() -> {
      primary.sql("SELECT pg_log_standby_snapshot(), pg_current_xact_id()");
      primary.sql("SELECT count(*) FROM pg_logical_slot_get_changes('changes', NULL, NULL)");
      return standby
          .sql("SELECT slot_name FROM pg_replication_slots WHERE synced AND NOT temporary")
          .equals("changes");
    });
  }

  /** A subscriber would wait forever for a listed slot that does not exist. */
  @Test
  void subscribersWaitForTheMembersAndForThoseOfTheUsersSlotsThatExist() throws Exception {
    String awaited = "SHOW synchronized_standby_slots";
    Node a =
        group
            .node("a", Postgres.PROGRAMS_18)
            .initdb("wal_level = logical", "synchronized_standby_slots = 'former, remote'")
            .start()
            .awaitPrimary();
    a.sql("SELECT pg_create_physical_replication_slot('remote')");
    a.awaitResult(awaited, "remote");

    group.node("b", Postgres.PROGRAMS_18).start().awaitInSync();
    assertThat(a.sql(awaited)).isEqualTo("baton_b,remote");

    a.sql("SELECT pg_create_physical_replication_slot('other')");
    a.sql("ALTER SYSTEM SET synchronized_standby_slots = other");
    a.awaitResult(awaited, "baton_b,other");
    a.sql("SELECT pg_drop_replication_slot('other')");
    a.awaitResult(awaited, "baton_b");
  }

  @Test
  void aSlowReceiverGetsTheWalUpToTheShutdown() throws Exception {
    Node a = group.node("a", Postgres.PROGRAMS_18).initdb().start().awaitPrimary();
    Node b = group.node("b", Postgres.PROGRAMS_18).start().awaitInSync();
    a.shell("mkdir received");
    ChildProcess receiver =
        a.machine.start(
            "receiver",
            a.server.client(
                "pg_receivewal", "-n", "--no-sync", "-D", a.server.directory() + "/received"));
    a.awaitResult("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'", "2");
    a.shell("kill -STOP " + receiver.process().pid());
    // This is more WAL than the socket buffers hold.
    a.sql("SELECT pg_logical_emit_message(true, '', repeat('x', 20000000))");
    String last = a.sql("SELECT pg_walfile_name(pg_switch_wal())");
    String stall =
        "until grep -q stopping data/postmaster.pid; do sleep 0.05; done; sleep 2; kill -CONT ";
    CompletableFuture<String> resumed =
        CompletableFuture.supplyAsync(() -> a.shell(stall + receiver.process().pid()));

    group.switchTo(b);

    resumed.get();
    receiver.process().waitFor();
    assertThat(a.server.directory().resolve("received").resolve(last)).exists();
  }
}
