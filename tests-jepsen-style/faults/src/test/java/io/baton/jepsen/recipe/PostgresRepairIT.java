package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how the PostgreSQL recipe rewinds and clones, against real servers. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES})
@WithTestbed
@Timeout(300)
final class PostgresRepairIT {
  private static final String COUNT_OLD_COPIES =
      "find data -path '*.old-*/global/pg_control' | wc -l";

  private final PostgresNodes nodes;

  PostgresRepairIT(Testbed testbed) {
    nodes = new PostgresNodes(testbed);
  }

  @Test
  void aDivergedPrimaryIsRewoundAndKeepsItsOwnFiles() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    String dataId = a.run("probe").get("data");
    a.sql("ALTER SYSTEM SET work_mem = '7MB'");
    a.shell("echo 'cluster_name = own' >>data/postgresql.conf");
    diverge(a, b);

    assertThat(a.start().follow(b)).contains("Rewound");

    a.awaitResult("TABLE t", "2");
    assertThat(a.sql("SELECT current_setting('work_mem'), current_setting('cluster_name')"))
        .isEqualTo("7MB|own");
    assertThat(a.awaitReady().get("data")).isNotIn(dataId, b.run("probe").get("data"));
  }

  @Test
  void discardedCommitsAreSavedAndNamedUntilTheyAreDeleted() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    diverge(a, b);

    assertThat(a.start().follow(b)).contains("Rewound");

    String saved = a.shell("find $PWD/data -name '*.discarded-*' -perm 700");
    assertThat(saved).as("the saved WAL").isNotEmpty();
    assertThat(a.shell("sh " + saved + "/show-wal.sh || true")).contains("INSERT", "COMMIT");
    assertThat(a.awaitReady().get("warning")).contains(saved);

    a.environment.put("BATON_RECLONE", "yes");
    a.stop().follow(b);
    a.environment.remove("BATON_RECLONE");
    assertThat(a.awaitReady().get("warning")).contains(saved, ".old-");
    assertThat(nodes.replica("c", a.promote()).shell("find data -name '*.discarded-*'")).isEmpty();

    a.shell("rm -r data/pgsql_tmp.baton/pgsql_tmp.{discarded,old}-*");
    assertThat(a.run("probe").getOrDefault("warning", "")).doesNotContain("pgsql_tmp");
  }

  @Test
  void discardedWalWithoutACommitIsNotSaved() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    b.promote();
    a.sql("BEGIN; INSERT INTO t VALUES (1); ROLLBACK; CHECKPOINT");

    assertThat(a.crash().start().follow(b)).contains("Rewound");

    assertThat(a.shell("find data -name '*.discarded-*'")).isEmpty();
  }

  @Test
  void withoutRoomForTheSaveNothingIsOverwritten() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    diverge(a, b);
    String dataId = a.start().awaitReady().get("data");
    a.callFollow(b).expect(10);
    String earlier = "data/pgsql_tmp.baton/pgsql_tmp.discarded-1";
    a.stop()
        .shell(
            "mkdir %s; truncate -s $(df -B1 --output=size . | tail -1) %1$s/wal"
                .formatted(earlier));

    assertThat(a.callFollow(b).expect(1)).contains("Free some space", "pgsql_tmp.discarded-1");

    assertThat(a.start().awaitReady()).containsEntry("data", dataId);
    assertThat(a.sql("TABLE t")).isEqualTo("1");
    a.shell("rm -r " + earlier);
    assertThat(a.follow(b)).contains("Rewound");
  }

  @Test
  void newDataThatIsAheadOfThePrimaryIsReplacedOnlyByAnOrder() throws Exception {
    PostgresNode b = nodes.empty("b");
    PostgresNode a = twinsOf(b, "CREATE TABLE kept AS SELECT generate_series(1, 9999)", "SELECT 1");

    assertThat(b.start().callFollow(a).expect(1)).contains("has not been in the group");
    assertThat(b.stop().callFollow(a).expect(1)).contains("baton reclone");
    assertThat(b.start().sql("SELECT count(*) FROM kept")).isEqualTo("9999");

    b.environment.put("BATON_RECLONE", "yes");
    assertThat(b.stop().follow(a)).contains("Cloned");
  }

  @Test
  void newDataWithOtherWritesOnTheSameTimelineDoesNotFollow() throws Exception {
    PostgresNode b = nodes.empty("b");
    PostgresNode a =
        twinsOf(
            b,
            "CREATE TABLE kept AS SELECT 1",
            "CREATE TABLE t AS SELECT generate_series(1, 9999)");

    assertThat(b.start().callFollow(a).expect(1)).contains("has not been in the group");
    assertThat(b.sql("TABLE kept")).isEqualTo("1");
  }

  @Test
  void newDataThatThePrimaryContinuesFollows() throws Exception {
    PostgresNode b = nodes.empty("b");
    PostgresNode a = twinsOf(b, "", "CREATE TABLE t AS SELECT 1");

    assertThat(b.start().follow(a)).isEmpty();
    b.awaitResult("TABLE t", "1");
  }

  /** Returns a primary that has the same origin as the node, as two machines of one image have. */
  private PostgresNode twinsOf(PostgresNode node, String own, String ofPrimary) throws Exception {
    PostgresNode primary = nodes.empty("a").initdb();
    node.shell("cp -a " + primary.fixture.data() + " data");
    String write = "[ -z '%s' ] || echo '%1$s' | postgres --single -D data postgres";
    node.shell(write.formatted(own));
    primary.shell(write.formatted(ofPrimary));
    return primary.start().promote();
  }

  @Test
  void aPrimaryThatCrashedBeforeItsFirstCheckpointIsRewound() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    b.freeze("checkpointer");
    a.stop().start();
    a.awaitReady();
    String end = a.sql("SELECT pg_last_wal_replay_lsn()");
    b.awaitResult("SELECT pg_last_wal_replay_lsn()", end);
    a.follow(b.promote());
    diverge(b, a);

    assertThat(b.start().follow(a)).contains("Rewound");
    b.awaitResult("TABLE t", "2");
  }

  /** A full disk leaves such WAL, because the primary fails when it creates the next segment. */
  @Test
  void aCopyWhoseWalEndsWithinARecordAtTheEndOfASegmentFollowsAndKeepsItsId() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    // Its records would make the copy diverge in the ordinary way.
    a.freeze("background writer");
    b.awaitResult("SELECT pg_last_wal_replay_lsn()", a.sql("SELECT pg_current_wal_lsn()"));
    a.freeze("walsender");
    a.sql("SELECT pg_logical_emit_message(true, 'large', repeat('x', 3000000))");
    String last = a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
    a.crash().shell("rm data/pg_wal/" + last);
    b.promote().sql("INSERT INTO t VALUES (2)");
    String dataId = a.start().awaitReady().get("data");

    assertThat(a.follow(b)).startsWith("Erased");
    assertThat(a.awaitReady()).containsEntry("data", dataId);
    a.awaitResult("TABLE t", "2");
  }

  @Test
  void aKilledRewindLeavesNoValidDatabaseAndEndsInAClone() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    diverge(a, b);
    a.start().callFollow(b).expect(10);
    a.stop()
        .shell(
            """
            mkdir bin; ln -s "$BATON_POSTGRES_BIN"/* bin; rm bin/pg_rewind
            printf '%s\\n' '#!/bin/bash' '[[ $* == *--dry-run ]] || kill -KILL 0' >bin/pg_rewind
            chmod +x bin/pg_rewind
            ! BATON_POSTGRES_BIN=bin BATON_SERVICE=stopped setsid -w ../recipes/postgres follow postgres
            """);

    assertThat(a.run("probe")).containsEntry("role", "empty").doesNotContainKey("data");
    assertThat(a.call("start").expect(1)).contains("has no database");

    assertThat(a.follow(b)).contains("Cloned");
    a.awaitResult("TABLE t", "2");
    assertThat(a.shell(COUNT_OLD_COPIES)).isEqualTo("1");
  }

  @Test
  void missingWalLeadsToACloneAndRetriesKeepOneOldCopy() throws Exception {
    PostgresNode a = nodes.empty("a").initdb();
    a.shell("printf '%s\\n' wal_keep_size=0 max_slot_wal_keep_size=4MB >>data/postgresql.conf");
    PostgresNode b = nodes.replica("b", a.start().promote()).stop();
    b.shell("chmod a-w .");
    String writeWal = "SELECT pg_logical_emit_message(true, '', repeat('x', 9000000)); CHECKPOINT";
    a.sql(writeWal);
    assertThat(b.start().callFollow(a).expect(10)).contains("has removed WAL");
    b.stop().callFollow(a).expect(0);
    a.sql(writeWal);

    assertThat(b.start().follow(a)).contains("Cloned");
    assertThat(b.shell(COUNT_OLD_COPIES)).isEqualTo("1");
    assertThat(nodes.replica("c", b.promote()).shell(COUNT_OLD_COPIES)).isEqualTo("0");
  }

  @Test
  void twoTimelinesWithTheSameNumberLeadToAClone() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a).stop();
    a.stop().start().promote();
    diverge(a, b.start());

    assertThat(a.start().follow(b)).contains("Cloned");
    a.awaitResult("TABLE t", "2");
  }

  @Test
  void anotherDatabaseSystemIsNeverFollowed() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.empty("b").initdb().start();

    assertThat(b.callFollow(a).expect(1)).contains("system identifier");
    assertThat(b.stop().callFollow(a).expect(1)).contains("system identifier");
  }

  @Test
  void aRejectedConnectionIsReportedAndCausesNoRepair() throws Exception {
    PostgresNode a = nodes.primary("a");
    PostgresNode b = nodes.replica("b", a);
    String dataId = b.awaitReady().get("data");
    b.stop();
    a.shell("sed -i /replication/d data/pg_hba.conf; pg_ctl -D data reload");

    assertThat(b.start().callFollow(a).expect(1)).contains("no pg_hba.conf entry");
    b.stop().callFollow(a).expect(0);
    assertThat(b.start().awaitReady()).containsEntry("data", dataId);
  }

  /** Leaves a crashed primary that has the row 1, and its successor, which has the row 2. */
  private static void diverge(PostgresNode primary, PostgresNode successor) throws Exception {
    successor.promote().sql("INSERT INTO t VALUES (2)");
    primary.sql("SET synchronous_commit = local; INSERT INTO t VALUES (1)");
    primary.crash();
  }
}
