package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that the status shows what would go wrong in a promotion, and a clone that gets nowhere.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresWarningsIT {
  private final PostgresGroup group;

  PostgresWarningsIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed).asShipped();
  }

  /** Puts a line at the top of {@code pg_hba.conf}. */
  private static void addRule(Node node, String rule) {
    node.shell("sed -i '1i " + rule + "' data/pg_hba.conf; pg_ctl reload");
  }

  @Test
  void aRuleThatOnlyThePrimaryHasIsAProblemUntilTheStandbyCanLoadItToo() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    addRule(a, "host all peer " + b.machine.address() + "/32 trust");
    addRule(b, "host all peer " + a.machine.address() + "/32 trust");

    addRule(a, "host app,reports ålice 192.0.2.0/24 md5");
    group.awaitStatus("b reports: a promotion could lock out clients", "host app ålice 192.0.2.0");
    addRule(b, "host reports,app ålice 192.0.2.0/24 md6");
    group.awaitStatus("b reports: pg_hba.conf cannot be loaded, because of line 1");
    assertThat(group.baton("status db")).doesNotContain("md6");
    eventually(() -> b.log().contains("md6"));
    b.shell("sed -i s/md6/md5/ data/pg_hba.conf");

    group.awaitStatus("No problems");
  }

  @Test
  void aRuleBehindARejectionStopsASwitchoverUnlessItNamesItsTarget() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    List<String> rules = List.of("host app all 192.0.2.0/24 md5", "host app all all reject");
    addRule(a, rules.get(1));
    addRule(a, rules.get(0));
    rules.forEach(rule -> addRule(b, rule));
    String warning = "b reports: a promotion could lock out clients";

    group.awaitStatus(warning, "reject\" before");

    assertThat(group.baton("switchover db 2>&1 || true"))
        .contains("b cannot take over: a promotion could lock out clients", "reject\" before");
    b.stop().start();
    eventually(() -> b.log().split("following a", -1).length == 3);
    b.awaitInSync();
    assertThat(group.baton("drain db a 2>&1 || true")).contains("lock out clients");
    assertThat(a.sql("SELECT pg_is_in_recovery()")).isEqualTo("f");

    group.switchTo(b);
  }

  @Test
  void aStandbyWhoseSettingsWouldLockClientsOutIsTheLastResort() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    a.shell(
        """
        openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout data/server.key -out data/server.crt
        echo 'ssl = on' >>data/postgresql.conf; pg_ctl reload
        """);
    group.awaitStatus("cannot start", "lock out clients: ssl is 'off' here");

    a.kill();

    b.awaitPrimary();
    eventually(() -> !group.baton("status db").contains("lock out"));
  }

  @Test
  void readOnlySessionsAreAnObstacleOnAStandbyAndAProblemOnThePrimary() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    b.sql("ALTER SYSTEM SET default_transaction_read_only = yes");
    b.sql("SELECT pg_reload_conf()");
    group.awaitStatus("cannot start", "default_transaction_read_only is 'on' here");
    assertThat(group.baton("switchover db 2>&1 || true")).contains("b cannot take over");

    a.kill();

    group.awaitStatus("b reports: clients cannot write");
    b.sql("BEGIN READ WRITE; ALTER ROLE postgres SET default_transaction_read_only = off; COMMIT");
    eventually(() -> !b.status().getWarning().contains("cannot write"));
  }

  @Test
  void aStandbyThatRejectsEveryLoginIsNoTargetOfASwitchover() throws Exception {
    group.primary("a");
    Node b = group.replica("b");

    b.shell("echo 'session_preload_libraries = absent' >>data/postgresql.conf; pg_ctl reload");

    group.awaitStatus("cannot start", "clients may be locked out");
    assertThat(group.baton("switchover db 2>&1 || true")).contains("b cannot take over");
  }

  @Test
  void aPrimaryWithoutAFreeConnectionIsAProblem() throws Exception {
    Node a = group.primary("a", "max_connections = 110", "superuser_reserved_connections = 103");
    List<Statement> sessions = new ArrayList<>();
    while (sessions.size() < 7) {
      sessions.add(a.session("SELECT 1"));
    }

    group.awaitStatus("a reports: new clients are refused");

    for (Statement session : sessions) {
      session.getConnection().close();
    }
    eventually(() -> a.status().getWarning().isEmpty());
  }

  @Test
  void aRuleThatWouldKeepTheRecipeOutAfterARestartIsAProblem() throws Exception {
    Node a = group.primary("a");

    addRule(a, "local all all reject");
    group.awaitStatus("a reports: Baton could not manage the server after a restart");

    a.shell("sed -i 1d data/pg_hba.conf; pg_ctl reload");
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> !group.baton("status db").contains("a reports"));
  }

  @Test
  void aNodeThatRefusesItsOwnReplicationConnectionsIsAProblemBeforeAFailover() throws Exception {
    group.primary("a");
    Node b = group.replica("b");
    addRule(b, "host replication all " + b.machine.address() + "/32 reject");
    b.shell("sed -i '/^local *replication/d' data/pg_hba.conf; pg_ctl reload");

    group.awaitStatus("commits can wait for a checkpoint after a failover");

    addRule(b, "local replication all trust");
    group.awaitStatus("No problems");
  }

  @Test
  void aRepeatedCloneIsAProblemUntilTheMemberFollows() throws Exception {
    Node a = group.primary("a", "wal_keep_size = 0", "max_slot_wal_keep_size = 4MB");
    String slowClone =
        "%s/pg_basebackup -h %s -p %d -c fast -D . && touch %s/copied && until [ -e %4$s/go ]; do sleep 0.1; done"
            .formatted(Postgres.programs(), a.machine.address(), a.server.port(), group.shared);
    Node b = group.node("b").with("BATON_POSTGRES_CLONE_COMMAND", slowClone).start();
    eventually(() -> Files.exists(group.shared.resolve("copied")));

    a.sql("SELECT pg_logical_emit_message(true, '', repeat('x', 20000000))");
    a.sql("CHECKPOINT");
    a.awaitResult(
        "SELECT wal_status FROM pg_replication_slots WHERE slot_name = 'baton_b'", "lost");
    group.awaitStatus("the WAL for baton_b has been removed");
    addRule(a, "host replication all " + b.machine.address() + "/32 reject");
    Files.createFile(group.shared.resolve("go"));
    group.awaitStatus("b reports: its data has been rewound or copied again", "has removed WAL");

    a.shell("sed -i 1d data/pg_hba.conf; pg_ctl reload");
    b.awaitInSync();
    group.awaitStatus("No problems");
  }

  @Test
  void aCloneWithoutProgressIsAProblem() {
    group.primary("a");

    group.node("b").with("BATON_POSTGRES_CLONE_COMMAND", "sleep 1000").start();

    group.awaitStatus("b reports: it has made no progress for more than a minute (clone: 0 MB");
  }
}
