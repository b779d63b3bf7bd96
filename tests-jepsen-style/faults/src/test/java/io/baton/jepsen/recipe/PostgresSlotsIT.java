package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a backup's physical slot moves with the role. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES, Need.POSTGRES_18, Need.BARMAN})
@WithTestbed
@Timeout(600)
final class PostgresSlotsIT {
  private static final String SLOT = "FROM pg_replication_slots WHERE slot_name = 'backup'";

  private final PostgresGroup group;
  private final Machine backup;

  PostgresSlotsIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed).asShipped();
    backup = testbed.machine("backup");
    backup.run("mkdir wal home; chown -R nobody .");
  }

  private static String conninfo(Node a, Node b) {
    return "host=%s,%s port=%d,%d user=postgres target_session_attrs=primary connect_timeout=2"
        .formatted(a.machine.address(), b.machine.address(), a.server.port(), b.server.port());
  }

  private void startReceiver(Node any, String conninfo) {
    backup.start(
        "receiver",
        any.server.program("pg_receivewal", "-D", "wal", "-S", "backup", "-d", conninfo));
  }

  /** Completes a segment, and waits until the backup has it. */
  private void assertStreamsFrom(Node primary) {
    String segment =
        primary
            .sql(
                "SELECT pg_logical_emit_message(true, '', 'x'); SELECT pg_walfile_name(pg_switch_wal())")
            .lines()
            .toList()
            .get(1);
    eventually(() -> Files.exists(backup.directory().resolve("wal").resolve(segment)));
  }

  private static void awaitSamePosition(Node one, Node other) {
    String query = "SELECT restart_lsn " + SLOT;
    eventually(() -> one.sql(query).equals(other.sql(query)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pgReceivewalContinuesAfterASwitchoverAndAFailover(boolean newest) throws Exception {
    Path programs = newest ? Postgres.PROGRAMS_18 : Postgres.programs();
    Node a = group.node("a", programs).initdb().start().awaitPrimary();
    Node b = group.node("b", programs).start().awaitInSync();
    a.sql("SELECT pg_create_physical_replication_slot('backup')");
    startReceiver(a, conninfo(a, b));
    a.awaitResult("SELECT active " + SLOT, "t");
    assertStreamsFrom(a);
    b.awaitResult("SELECT restart_lsn IS NOT NULL " + SLOT, "t");

    group.switchTo(b);
    assertStreamsFrom(b);
    awaitSamePosition(a.awaitInSync(), b);
    group.awaitStatus("No problems");
    b.kill();
    assertStreamsFrom(a.awaitPrimary());

    awaitSamePosition(b.start().awaitInSync(), a);
    backup.killAll();
    a.awaitResult("SELECT active " + SLOT, "f");
    a.sql("SELECT pg_drop_replication_slot('backup')");
    b.awaitResult("SELECT count(*) " + SLOT, "0");
  }

  @Test
  void aConsumerThatStaysWithItsNodeLeavesNoWalOnTheOther() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    a.sql("SELECT pg_create_physical_replication_slot('backup', true)");
    b.sql("SELECT pg_create_physical_replication_slot('own', true)");
    startReceiver(
        a, "host=%s port=%d user=postgres".formatted(a.machine.address(), a.server.port()));
    b.awaitResult("SELECT count(*) " + SLOT, "1");

    group.switchTo(b);

    assertStreamsFrom(b);
    awaitSamePosition(a.awaitInSync(), b);
    assertThat(b.sql("SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'own'"))
        .isEqualTo("1");
  }

  @Test
  void aSlotThatCannotMoveIsAProblem() throws Exception {
    Node a = group.primary("a", "max_replication_slots = 3");
    Node b = group.replica("b");
    b.sql("SELECT pg_create_physical_replication_slot('own' || n) FROM generate_series(1, 3) AS n");
    a.sql("SELECT pg_create_physical_replication_slot('backup', true)");
    group.awaitStatus("b reports: the primary's replication slots cannot be copied");
  }

  @Test
  void barmanRestoresTheCommitsOfEveryPrimary() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    backup.write(
        "barman.conf",
        """
        [barman]
        barman_user = nobody
        barman_home = %1$s/home
        log_file = %1$s/barman.log
        path_prefix = %2$s
        [db]
        conninfo = %3$s dbname=postgres
        streaming_conninfo = %3$s
        backup_method = postgres
        immediate_checkpoint = true
        streaming_archiver = on
        slot_name = backup
        """
            .formatted(backup.directory(), Postgres.programs(), conninfo(a, b)));
    barman("receive-wal --create-slot db");
    commitAndArchive(a, 1);
    barman("backup db");
    b.awaitResult("SELECT restart_lsn IS NOT NULL " + SLOT, "t");

    commitAndArchive(a, 2);
    group.switchTo(b);
    commitAndArchive(b, 4);
    a.awaitInSync();
    b.kill();
    commitAndArchive(a.awaitPrimary(), 8);

    Postgres restored = new Postgres(backup);
    barman("recover --target-tli latest db latest " + restored.data());
    backup.run(
        "sed -i /^recovery_end_command/d "
            + restored.data()
            + "/postgresql.auto.conf; rm -f "
            + restored.data()
            + "/standby.signal");
    restored.start();
    eventually(() -> restored.trySql("SELECT sum(n) FROM t").output().strip().equals("15"));
  }

  /** Barman's cron job starts {@code pg_receivewal} again, and archives what that has received. */
  private void commitAndArchive(Node primary, int value) {
    eventually(() -> barman("cron") != null && primary.sql("SELECT active " + SLOT).equals("t"));
    primary.sql("INSERT INTO t VALUES (" + value + ")");
    String segment = primary.sql("SELECT pg_walfile_name(pg_switch_wal())");
    Path archived =
        backup.directory().resolve("home/db/wals/" + segment.substring(0, 16) + "/" + segment);
    eventually(() -> barman("cron") != null && Files.exists(archived));
  }

  private String barman(String arguments) {
    return backup.run(
        Server.unprivileged(
            List.of("sh", "-c", "HOME=$PWD barman -c $PWD/barman.conf " + arguments)));
  }
}
