package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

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

/** Tests that neither the order of the first starts nor a disk snapshot costs a commit. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresOnlyCopyIT {
  /** A real rollback keeps the inode of {@code pg_control}, and so the data ID. */
  private static final String ROLL_BACK =
      """
      mv data/global/pg_control control; rm -r data; mv snapshot data
      cat data/global/pg_control >control; mv control data/global/pg_control
      """;

  private final PostgresGroup group;

  PostgresOnlyCopyIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
  }

  @Test
  void anEmptyNodeAndAnAdoptedStandbyWaitForTheirPrimary() throws Exception {
    Node a = group.node("a").initdb();
    Node b = group.node("b");
    a.server.start();
    b.server = a.server.startStandby(b.machine);
    b.server.close();
    a.sql("CREATE TABLE t AS SELECT 1 AS n");
    a.server.close();

    Node empty = group.node("c").start();
    b.start();
    group.awaitStatus("no active member", "has not followed a primary", "has no database yet");
    a.start().awaitPrimary();

    b.awaitInSync().awaitResult("TABLE t", "1");
    empty.awaitInSync().awaitResult("TABLE t", "1");
  }

  @Test
  void aDatabaseThatStartsAfterAnUnrelatedOneKeepsItsDataAndIsAProblem() throws Exception {
    Node b = group.node("b").initdb();
    b.shell("echo 'CREATE TABLE kept AS SELECT 1' | postgres --single postgres");
    group.primary("a");

    b.start();

    group.awaitStatus("WARNING", "system identifier", "start this member first");
    assertThat(b.sql("TABLE kept")).isEqualTo("1");
  }

  @Test
  void aRolledBackStandbyIsNotPromoted() throws Exception {
    assertRollbackIsNoticed("SELECT 1");
  }

  @Test
  void aRolledBackStandbyWhoseReplayWasBehindIsNotPromoted() throws Exception {
    assertRollbackIsNoticed("SELECT pg_wal_replay_pause()");
  }

  private void assertRollbackIsNoticed(String beforeSnapshot) throws Exception {
    Node a = group.primary("a", "autovacuum = off");
    Node b = group.replica("b");
    b.sql(beforeSnapshot);
    b.shell("cp -a data snapshot");
    a.sql("INSERT INTO t VALUES (1)");
    long committed = Long.parseLong(a.sql("SELECT pg_current_wal_flush_lsn() - '0/0'"));
    eventually(() -> b.status().getOffset() >= committed);
    String dataId = b.status().getDataId();

    b.kill();
    a.kill();
    b.shell(ROLL_BACK);
    b.start();

    eventually(() ->
        b.log().contains("promoted the service")
            || (!b.status().getInSync() && group.baton("status db").contains("for a to return")));
    assertThat(b.log()).as("b lacks the commit").doesNotContain("promoted the service");
    assertThat(b.status().getDataId()).isEqualTo(dataId);
    a.start().awaitPrimary();
    b.awaitInSync().awaitResult("TABLE t", "1");
  }
}
