package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the recipe leaves other programs' replication alone, and names their problems. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresGuestIT {
  private static final String FOREIGN_SLOTS =
      "SELECT string_agg(slot_name, ' ' ORDER BY slot_name) FROM pg_replication_slots WHERE slot_name !~ '^baton_'";
  private static final String WRITE_WAL =
      "SELECT pg_logical_emit_message(true, '', repeat('x', 5000000))";

  private final PostgresGroup group;

  PostgresGuestIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed).asShipped();
  }

  private static String slot(String column, String name) {
    return "SELECT %s FROM pg_replication_slots WHERE slot_name = '%s'".formatted(column, name);
  }

  private static void createSlot(Node node, String name) {
    node.sql("SELECT pg_create_physical_replication_slot('" + name + "', true)");
  }

  private static String receiver(String slot) {
    return "pg_receivewal --synchronous -D received -S " + slot;
  }

  @Test
  void onlyAnAbsentMembersWalIsLimited() throws Exception {
    Node a = group.primary("a", "baton.max_member_wal = 4MB", "wal_keep_size = 0");
    a.awaitResult(
        "SELECT string_agg(name, ' ') FROM pg_settings WHERE source <> 'default'"
            + " AND name ~ '^(max_slot_wal_keep_size|wal_receiver_(timeout|status)|wal_retrieve)'",
        "");
    createSlot(a, "nightly");
    Node b = group.replica("b");
    assertThat(b.sql("SHOW wal_retrieve_retry_interval")).isEqualTo("500ms");
    b.stop();

    a.sql(WRITE_WAL);

    a.awaitResult(slot("count(*)", "baton_b"), "0");
    a.sql("CHECKPOINT");
    assertThat(a.sql(slot("wal_status", "nightly"))).isEqualTo("reserved");
    a.sql("SELECT pg_drop_replication_slot('nightly')");
    b.start().awaitInSync();
    group.awaitStatus("No problems");
  }

  @Test
  void aLostSlotIsAProblemUntilItIsDropped() {
    Node a = group.primary("a", "max_slot_wal_keep_size = 2MB", "wal_keep_size = 0");
    createSlot(a, "backup");
    a.sql(WRITE_WAL + "; CHECKPOINT");
    a.awaitResult(slot("wal_status", "backup"), "lost");

    group.awaitStatus("the slot backup is lost");

    a.sql("SELECT pg_drop_replication_slot('backup')");
    eventually(() -> a.status().getWarning().isEmpty());
  }

  @Test
  void aSlotThatBlocksVacuumAndAFailingSubscriptionAreProblems() throws Exception {
    Node a = group.primary("a", "hot_standby_feedback = on");
    createSlot(a, "nightly");
    a.shell(
        """
        pg_basebackup -D other -R -C -S reports -c fast --no-sync
        pg_ctl -D other -l other.log -o "-c listen_addresses= -k $PWD/other" start
        """);
    a.awaitResult(slot("xmin IS NOT NULL", "reports"), "t");
    a.shell("pg_ctl -D other stop");
    a.sql(WRITE_WAL);
    a.sql(
        "CREATE SUBSCRIPTION orders CONNECTION 'host=%s port=%d' PUBLICATION p WITH (connect = false)"
            .formatted(a.server.directory(), a.server.port()));
    a.sql("ALTER SUBSCRIPTION orders ENABLE");

    group.awaitStatus("the slot reports keeps VACUUM", "the subscription orders");

    assertThat(a.status().getWarning()).doesNotContain("nightly");
  }

  @Test
  void aFailoverNamesTheBackupThatIsAheadAndTheSlotThatIsGone() throws Exception {
    Node a = group.primary("a", "wal_level = logical");
    Node b = group.replica("b");
    a.sql("SELECT pg_create_logical_replication_slot('changes', 'test_decoding')");
    createSlot(a, "backup");
    a.shell("mkdir received");
    String directory = a.server.directory() + "/received";
    ChildProcess receiver =
        a.machine.start(
            "receiver",
            a.server.client("pg_receivewal", "--synchronous", "-D", directory, "-S", "backup"));
    a.awaitResult(slot("active", "backup"), "t");
    b.awaitResult(FOREIGN_SLOTS, "backup");
    // The standby stays in sync, because no commit waits for it.
    group.baton("group set db --last-standby-timeout 5m");
    a.shell("kill -STOP " + a.sql(slot("active_pid", "baton_b")));
    a.sql("SET synchronous_commit = local; " + WRITE_WAL);
    a.awaitResult(slot("pg_current_wal_flush_lsn() - restart_lsn < 1000", "backup"), "t");
    awaitRoundOfCopies(a, b, "marker");

    a.kill();
    receiver.process().destroy();
    b.awaitPrimary();

    group.awaitStatus("the consumer of the slot backup is ahead", "the slot changes has stayed");
    b.sql("SELECT pg_create_logical_replication_slot('changes', 'test_decoding')");
    b.shell("mkdir received; (" + receiver("backup") + " -n >/dev/null 2>&1 &)");
    eventually(() -> !b.status().getWarning().matches(".*(is ahead|has stayed).*"));
  }

  /** Returns just after the standby has compared its slots with the primary's. */
  private static void awaitRoundOfCopies(Node primary, Node standby, String marker) {
    createSlot(primary, marker);
    standby.awaitResult(slot("count(*)", marker), "1");
  }

  @Test
  void aSlotThatWasJustCreatedSurvivesASwitchover() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    awaitRoundOfCopies(a, b, "old");
    a.sql("SELECT pg_drop_replication_slot('old')");
    createSlot(a, "backup");

    a.stop();

    assertThat(b.awaitPrimary().sql(FOREIGN_SLOTS)).isEqualTo("backup");
  }

  @Test
  void theSlotsOfAFormerManagerAreDroppedAndThoseOfOtherProgramsStay() throws Exception {
    Node a = group.primary("a", "hot_standby_feedback = on");
    createSlot(a, "nightly");
    Node b = group.node("b");
    b.shell(
        "pg_basebackup -h %s -p %d -D data -R -C -S db_2 -c fast --no-sync"
            .formatted(a.machine.address(), a.server.port()));
    b.server.start();
    a.awaitResult(slot("xmin IS NOT NULL", "db_2"), "t");
    // Patroni 4 gives a standby the slots of the other members, and the permanent ones.
    List.of("db_1", "nightly").forEach(name -> createSlot(b, name));
    b.shell(
        """
        echo '{"slots": {"nightly": {"type": "physical"}}}' >data/patroni.dynamic.json
        sed -i '1i # It will be overwritten by Patroni!' data/postgresql.conf
        """);
    b.server.close();

    b.start().awaitInSync();

    a.awaitResult(FOREIGN_SLOTS, "nightly");
    b.awaitResult(FOREIGN_SLOTS, "nightly");
    a.sql("INSERT INTO t VALUES (1)");
    a.sql("SELECT pg_replication_slot_advance('nightly', pg_current_wal_flush_lsn())");
    b.awaitResult(slot("restart_lsn", "nightly"), a.sql(slot("restart_lsn", "nightly")));
  }

  @Test
  void anIdleGroupLogsNothing() throws Exception {
    Node a =
        group
            .node("a")
            .with("BATON_POSTGRES_REPLICATION_USER", "replicator")
            .initdb(
                "log_statement = all",
                "log_min_duration_statement = 0",
                "log_duration = on",
                "log_connections = on",
                "log_disconnections = on",
                "shared_preload_libraries = auto_explain",
                "auto_explain.log_min_duration = 0",
                "log_checkpoints = off",
                "autovacuum = off",
                "archive_mode = on",
                "archive_command = true");
    a.shell("echo 'CREATE ROLE replicator LOGIN REPLICATION' | postgres --single postgres");
    a.start().awaitPrimary();
    Node b = group.node("b").with("BATON_POSTGRES_REPLICATION_USER", "replicator").start();
    b.awaitInSync();
    var session = a.session("SET log_statement = none; SET log_min_duration_statement = -1");
    session.execute("SET log_duration = off; SET auto_explain.log_min_duration = -1");

    // Each attempt spans at least one whole round of the standby's comparison.
    int[] markers = {0};
    eventually(() -> {
      String before = a.log() + b.log();
      for (int round = 0; round < 2; round++) {
        String name = "marker" + markers[0]++;
        session.execute("SELECT pg_create_physical_replication_slot('" + name + "')");
        Path copy = b.server.data().resolve("pg_replslot").resolve(name);
        eventually(() -> Files.exists(copy));
      }
      return (a.log() + b.log()).equals(before);
    });
  }
}
