package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the PostgreSQL recipe with a slow WAL archive, whose command refuses existing files. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES})
@WithTestbed
@Timeout(600)
final class PostgresArchiveIT {
  private final PostgresGroup group;
  private final Path archive;

  PostgresArchiveIT(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
    archive = group.shared.resolve("archive");
  }

  /** The archive is down while the file {@code down} exists. The servers keep little WAL. */
  private Node primary() {
    return group.primary(
        "a",
        "archive_mode = on",
        "archive_command = 'test ! -e %s/../down && test ! -e %1$s/%%f && cp %%p %1$s/%%f'"
            .formatted(archive),
        "restore_command = 'sleep 0.3; cp %s/%%f %%p 2>/dev/null'".formatted(archive),
        "wal_keep_size = 0",
        "min_wal_size = 2MB",
        "max_wal_size = 4MB");
  }

  @Test
  void aSlowArchiveDelaysNoRestart() throws Exception {
    Node a = primary();
    a.shell("pg_ctl stop -W");

    PostgresGroup.eventually(() -> a.log().contains("restarting the command"));
    a.awaitPrimary().sql("INSERT INTO t VALUES (1)");
  }

  @Test
  void aSwitchoverWithABacklogLeavesNoGap() throws Exception {
    Node a =
        group.primary(
            "a",
            "archive_mode = on",
            "wal_keep_size = 0",
            "max_wal_size = 4MB",
            "archive_command = 'sleep 1.5; test ! -e %s/%%f && cp %%p %1$s/%%f'".formatted(archive),
            "restore_command = 'cp %s/%%f %%p 2>/dev/null'".formatted(archive));
    Node b = group.replica("b");
    List<String> segments = writeSegments(a, 10);

    group.switchTo(b);

    b.sql("CHECKPOINT");
    a.awaitInSync().sql("CHECKPOINT");
    awaitArchived(segments);
    PostgresGroup.eventually(() -> {
      writeSegments(b, 1);
      b.awaitResult(
          "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'", "0");
      return (a.status().getWarning() + b.status().getWarning()).isEmpty();
    });
  }

  @Test
  void aFileThatKeepsFailingIsReportedEvenIfLaterOnesSucceed() throws Exception {
    Path attempts = Files.writeString(group.shared.resolve("attempts"), "");
    Files.setOwner(attempts, Files.getOwner(group.shared));
    Node a =
        group.primary(
            "a",
            "archive_mode = on",
            "archive_command = 'echo %%f >>%s; test ! -e %s.%%f && cp %%p %2$s/%%f'"
                .formatted(attempts, archive));
    Node b = group.replica("b");
    a.sql("INSERT INTO t VALUES (1)");
    String segment = a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
    Path rejection = Files.createFile(Path.of(archive + "." + segment));
    writeSegments(a, 2);
    a.kill();
    b.awaitPrimary();
    Files.writeString(attempts, "");

    PostgresGroup.eventually(() -> {
      awaitArchived(writeSegments(b, 1));
      return Collections.frequency(Files.readAllLines(attempts), segment) > 4;
    });

    assertThat(b.status().getWarning()).contains("not archived yet");
    Files.delete(rejection);
    awaitArchived(List.of(segment));
  }

  @Test
  void aSuccessorArchivesWhatADestroyedPrimaryHasLeftAndAvoidsItsTimeline() throws Exception {
    Node a = primary();
    Node b = group.replica("b");
    Files.createFile(group.shared.resolve("down"));
    List<String> segments = writeSegments(a, 8);
    a.sql("CHECKPOINT");
    b.awaitResult("SELECT count(*) FROM t", "8");
    b.sql("CHECKPOINT");
    PostgresGroup.eventually(() -> a.status().getWarning().contains("archiving fails"));
    // The primary has begun timeline 3 by a restart, just before its end.
    Files.writeString(
        archive.resolve("00000003.history"), "2\t0/FF000000\tno recovery target specified\n");

    a.kill();

    b.awaitPrimary();
    PostgresGroup.eventually(() -> b.status().getWarning().contains("not archived yet"));
    // pgBackRest takes no backup while there is such a link.
    PostgresGroup.eventually(() -> b.shell("find data/pg_wal -type l").isEmpty());
    Files.delete(group.shared.resolve("down"));
    awaitArchived(segments);
    awaitArchived(List.of("00000004.history"));
    PostgresGroup.eventually(() -> b.status().getWarning().isEmpty());
    a.start().awaitInSync();
    PostgresGroup.eventually(() -> a.status().getWarning().isEmpty());
    assertThat(a.log()).doesNotContain("Cloning");
  }

  @Test
  void aReplicaAndARewindTakeRemovedWalFromTheArchive() throws Exception {
    Node a = primary();
    a.sql("ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'");
    a.shell("pg_ctl reload");
    Node b = group.replica("b").stop();
    removeOldWal(a);

    b.start().awaitInSync();
    assertThat(b.log()).contains("from the archive");

    a.shell("kill -STOP " + a.sql("SELECT pid FROM pg_stat_replication"));
    a.sql("SET synchronous_commit = local; INSERT INTO t VALUES (-1)");
    a.kill();
    removeOldWal(b.awaitPrimary());
    a.start().awaitInSync();

    assertThat(a.log()).contains("Rewound").doesNotContain("Cloning");
    assertThat(b.log()).containsOnlyOnce("Cloning");
    a.awaitResult("SELECT count(*), min(n) FROM t", "24|0");
  }

  @Test
  void aReplicaThatHasMissedTwoPromotionsWithinASegmentFollows() throws Exception {
    Node a = primary();
    Node b = group.replica("b").stop();
    PostgresGroup.eventually(() -> !b.status().getInSync());
    for (int n = 1; n <= 2; n++) {
      a.sql("INSERT INTO t VALUES (" + n + ")");
      String started = a.sql("SELECT pg_postmaster_start_time()");
      a.shell("pg_ctl stop -W -m immediate");
      a.awaitResult("SELECT pg_postmaster_start_time() > '" + started + "'", "t");
      a.awaitPrimary();
    }

    b.start().awaitInSync().awaitResult("SELECT sum(n) FROM t", "3");

    assertThat(b.log()).containsOnlyOnce("Cloning");
  }

  private void removeOldWal(Node primary) {
    List<String> segments = writeSegments(primary, 12);
    awaitArchived(segments);
    primary.awaitResult(
        "CHECKPOINT; SELECT count(*) FROM pg_ls_waldir() WHERE name <= '"
            + segments.get(9)
            + "' AND length(name) = 24",
        "0");
  }

  /** Completes segments with one row each, and returns their names. */
  private static List<String> writeSegments(Node primary, int count) {
    return IntStream.range(0, count)
        .mapToObj(n -> {
          primary.sql("INSERT INTO t VALUES (" + n + ")");
          return primary.sql("SELECT pg_walfile_name(pg_switch_wal())");
        })
        .toList();
  }

  private void awaitArchived(List<String> names) {
    PostgresGroup.eventually(() -> names.stream().map(archive::resolve).allMatch(Files::exists));
  }
}
