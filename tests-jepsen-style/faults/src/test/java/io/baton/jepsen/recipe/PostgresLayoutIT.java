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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests rewinds and clones with a tablespace, a linked pg_wal, and no remote superuser. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresLayoutIT {
  private static final String SPACE = PostgresGroup.LOCAL + "/space";

  private final PostgresGroup group;

  PostgresLayoutIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
  }

  @Test
  void linksSurviveEveryKindOfRepair() throws Exception {
    Node a = node("a").initdb();
    a.shell(
        """
        mv data/pg_wal wal; ln -s ../wal data/pg_wal
        echo "CREATE ROLE replicator LOGIN REPLICATION PASSWORD 'secret'" | postgres --single postgres
        printf '%s\\n' 'local all,replication all trust' 'host all postgres samehost trust' \\
          'host postgres,replication replicator samenet scram-sha-256' >data/pg_hba.conf
        """);
    a.start().awaitPrimary().sql("CREATE TABLESPACE space LOCATION '" + SPACE + "'");
    a.sql("CREATE TABLE t TABLESPACE space AS SELECT 1 AS n");
    Node b = node("b").withOption("--containment=pid-namespace");
    b.shell("mkdir -m700 data wal; ln -s $PWD/wal data/pg_wal");
    b.start().awaitInSync();
    assertThat(a.sql("SELECT usename FROM pg_stat_replication")).isEqualTo("replicator");

    a.shell("kill -STOP " + a.sql("SELECT pid FROM pg_stat_replication"));
    a.sql("SET synchronous_commit = local; INSERT INTO t VALUES (-1)");
    a.kill();
    b.awaitPrimary().sql("INSERT INTO t VALUES (2)");
    Path backup = group.shared.resolve("backup");
    b.shell("pg_basebackup -NFt -Xnone -cfast -D " + backup);
    a.with(
        "BATON_POSTGRES_CLONE_COMMAND",
        """
        set -e; space=$BATON_POSTGRES_CLONE_TABLESPACES; cd "$BATON_POSTGRES_CLONE_DIRECTORY"
        tar xf %s/base.tar; rm tablespace_map; mkdir "${space#*=}"; tar xf %1$s/"${space%%=*}".tar -C "${space#*=}"
        ln -s "${space#*=}" pg_tblspc/"${space%%=*}"
        """
            .formatted(backup));
    a.start().awaitInSync();
    assertThat(a.log()).contains("Rewound");
    assertLayout(a);

    group.baton("reclone db a");
    assertThat(a.log()).containsOnlyOnce("Cloned").doesNotContain("falling back");
    assertLayout(a.awaitInSync());

    group.switchTo(a);
    b.awaitInSync();
    group.baton("reclone db b");
    assertLayout(b.awaitInSync());
    assertThat(
            b.shell("ls -d " + SPACE + "/pgsql_tmp.old-*/PG_* wal/pgsql_tmp.old-*/archive_status"))
        .hasLineCount(2);
  }

  @Test
  void recloneReplacesAnotherDatabaseSystem() throws Exception {
    group.primary("a").sql("INSERT INTO t VALUES (1)");
    Node b = group.node("b").initdb().start();
    PostgresGroup.eventually(() -> b.log().contains("system identifier"));

    group.baton("reclone db b");

    b.awaitInSync().awaitResult("TABLE t", "1");
  }

  private Node node(String id) {
    Node node = group.node(id);
    node.shell("mkdir " + SPACE + "; umask 077; echo '*:*:*:replicator:secret' >pgpass");
    return node.with("BATON_POSTGRES_REPLICATION_USER", "replicator")
        .with("PGPASSWORD", "that of the local superuser")
        .with("PGPASSFILE", node.server.directory() + "/pgpass");
  }

  private static void assertLayout(Node node) {
    node.awaitResult("SELECT sum(n) FROM t", "3");
    assertThat(node.shell("readlink -f data/pg_wal data/pg_tblspc/*"))
        .isEqualTo(node.server.directory() + "/wal\n" + SPACE);
  }
}
