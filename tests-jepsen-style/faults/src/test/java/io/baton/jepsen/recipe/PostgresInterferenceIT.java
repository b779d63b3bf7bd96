package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a PostgreSQL group against the administrator's own commands, and against overload. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresInterferenceIT {
  private final Testbed testbed;
  private final PostgresGroup group;

  PostgresInterferenceIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    group = new PostgresGroup(testbed);
  }

  @Test
  void noOtherProgramStartsAWritableServer() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");

    a.kill();
    b.awaitPrimary();
    a.shell("pg_ctl start -l foreign.log -o \"-k $PWD -h '' -p $PGPORT\"");

    assertThat(a.shell("psql -XAtc 'SELECT pg_is_in_recovery()'")).isEqualTo("t");
    String write = "SET synchronous_commit = off; INSERT INTO t VALUES (-1) RETURNING n";
    assertThat(a.shell("pg_ctl promote -t 10 || true; psql -XAtc '" + write + "' || true"))
        .doesNotContain("INSERT");
    assertThat(a.shell("cat foreign.log")).contains("Baton has not ordered this promotion");
    a.start().awaitInSync();

    for (int i = 1; i <= 2; i++) {
      b.shell("pg_ctl restart -t 5 -l foreign.log || true");
      b.awaitResult("INSERT INTO t VALUES (0) RETURNING n", "0");
      assertThat(b.log()).doesNotContain("giving up");
    }
  }

  @Test
  void aStandbyThatIsPromotedByHandAcknowledgesNothing() throws Exception {
    Node a = group.primary("a");
    Node b = group.replica("b");
    String write = "echo \"SET synchronous_commit = off; INSERT INTO t VALUES (-1) RETURNING n;\"";

    String output =
        b.shell("{ echo 'SELECT pg_promote();'; " + write + "; } | psql -XqAt 2>/dev/null || true");

    assertThat(output).doesNotContain("-1");
    PostgresGroup.eventually(() -> b.log().contains("Rewound"));
    a.sql("INSERT INTO t VALUES (1)");
    b.awaitInSync().awaitResult("TABLE t", "1");
  }

  @Test
  void aPrimaryAtItsConnectionLimitKeepsItsRoleAndLosesItsRetiredSlots() throws Exception {
    Node a = group.node("a").initdb("max_connections = 6", "superuser_reserved_connections = 1");
    // This records the lower limit in pg_control.
    a.server.start();
    a.server.close();
    a.start().awaitPrimary();
    Node b = group.replica("b");
    String started = a.sql("SELECT pg_postmaster_start_time()");
    List<ChildProcess> sessions = new ArrayList<>();
    PostgresGroup.eventually(() -> {
      for (int i = 0; i < 3; i++) {
        sessions.add(a.startSql("SELECT pg_sleep(10)"));
      }
      return a.server.trySql("SELECT 1").output().contains("too many clients");
    });

    PostgresGroup.eventually(
        () -> sessions.stream().noneMatch(session -> session.process().isAlive()));

    a.awaitResult("SELECT pg_postmaster_start_time()", started);
    b.stop();
    PostgresGroup.eventually(() -> !b.status().getInSync());
    group.baton("forget db b");
    a.awaitResult("SELECT count(*) FROM pg_replication_slots", "0");
  }

  @Test
  void aPrimaryWithAFullDiskCanDropAStandbyAndHandOver() throws Exception {
    testbed.machine("a").withSmallDisk(120);
    Node a = group.primary("a");
    Node b = group.replica("b");
    Node c = group.replica("c");
    a.sql("INSERT INTO t VALUES (1)");
    FaultRepair full = a.machine.fillDisk(0);

    c.kill();
    a.sql("INSERT INTO t VALUES (2)");
    PostgresGroup.eventually(() -> a.status().getWarning().contains("disk is full"));
    a.server.trySql(
        "INSERT INTO t SELECT 0 FROM pg_logical_emit_message(true, '', repeat('x', 30000000))");

    assertThat(b.awaitPrimary().sql("SELECT sum(n) FROM t")).isEqualTo("3");
    full.repair();
    a.awaitInSync();
  }
}
