package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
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

/** Follows the procedures of the PostgreSQL guide, and a rolling upgrade of the recipe. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.POSTGRES_18, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresProceduresIT {
  private final PostgresGroup group;

  PostgresProceduresIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
  }

  @Test
  void nodesWithTheReleasedRecipeAreUpgradedOneByOneAndCanGoBack() throws Exception {
    Node a = group.node("db.1").initdb();
    Node b = group.node("db-2");
    a.usesReleasedRecipe = true;
    b.usesReleasedRecipe = true;
    a.start().awaitPrimary().sql("CREATE TABLE t AS SELECT 1 AS n");
    List<String> dataIds =
        List.of(a.status().getDataId(), b.start().awaitInSync().status().getDataId());
    String slot = a.sql("SELECT slot_name FROM pg_replication_slots");

    b.usesReleasedRecipe = false;
    b.stop().start().awaitResult("SELECT count(*) FROM pg_stat_wal_receiver", "1");
    assertThat(a.sql("SELECT slot_name FROM pg_replication_slots")).isEqualTo(slot);
    group.switchTo(b.awaitInSync());
    a.awaitInSync().usesReleasedRecipe = false;
    a.stop().start().awaitResult("SELECT count(*) FROM pg_stat_wal_receiver", "1");
    group.switchTo(a.awaitInSync());

    assertThat(List.of(a.status().getDataId(), b.awaitInSync().status().getDataId()))
        .isEqualTo(dataIds);
    assertThat(b.shell("cat data/pgsql_tmp.baton/promotions")).matches("2:\\S+ 3:\\S+ 4:\\S+");

    b.usesReleasedRecipe = true;
    b.stop().start().awaitResult("SELECT count(*) FROM pg_stat_wal_receiver", "1");
    group.switchTo(b.awaitInSync());
  }

  @Test
  void aClusterIsAdoptedRestoredAndUpgraded() throws Exception {
    Path archive = group.shared.resolve("archive");
    Node a =
        group
            .node("a")
            .initdb(
                "archive_mode = on",
                "archive_command = 'cp %%p %s/%%f'".formatted(archive),
                "restore_command = 'cp %s/%%f %%p'".formatted(archive),
                "wal_log_hints = on");
    Node b = group.node("b");
    a.server.start();
    a.sql("CREATE TABLE t AS SELECT 1 AS n");
    b.server = a.server.startStandby(b.machine);
    a.server.close();
    b.server.close();
    a.start().awaitPrimary();
    assertThat(b.start().awaitInSync().log()).doesNotContain("Cloning");

    a.shell("pg_basebackup -N -cfast -D backup");
    a.sql("SELECT pg_create_restore_point('good')");
    a.sql("DROP TABLE t");
    stopAndForget(a, b);
    a.shell(
        """
        rm -r data; mv backup data; rm data/standby.signal; touch data/recovery.signal
        pg_ctl start -l restore.log -o "-k $PWD -h '' -p $PGPORT --recovery_target_name=good --recovery_target_action=promote"
        until [ "$(psql -XAtc 'SELECT pg_is_in_recovery()')" = f ]; do sleep 0.1; done
        pg_ctl stop
        """);
    a.start().awaitPrimary();
    b.start().awaitInSync().awaitResult("TABLE t", "1");

    stopAndForget(a, b);
    Node newA = group.node("a", Postgres.PROGRAMS_18);
    a.shell("mv data old; rm old/standby.signal");
    newA.initdb()
        .shell(
            "pg_checksums -d; pg_upgrade -N -b "
                + Postgres.programs()
                + " -d "
                + a.server.directory()
                + "/old -D data");
    newA.start().awaitPrimary();
    group.node("b", Postgres.PROGRAMS_18).start().awaitInSync().awaitResult("TABLE t", "1");
  }

  private void stopAndForget(Node primary, Node replica) throws InterruptedException {
    replica.stop();
    primary.stop();
    group.baton("group delete db --yes");
    group.create();
  }
}
