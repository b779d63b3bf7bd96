package io.baton.run.postgres;

import io.baton.run.postgres.decision.ArchiveMark;
import io.baton.run.postgres.decision.PrimaryArchive;
import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.decision.TimelineHistory;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.io.Views;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Passes the duty to archive from a primary to its successor. A standby records how far its primary
 * has archived, and retains the later WAL with a slot. If it is promoted, it moves that WAL to its
 * {@link WalSpool}. The archive then has no gap even if the former primary never returns.
 */
final class ArchiveHandover {
  /** The state file of a standby that has its primary's {@link PrimaryArchive#pending}. */
  static final String PENDING = "archive-pending";

  /** The state file of a primary that has its {@link PrimaryArchive#responsibleFrom}. */
  static final String RESPONSIBLE = "archive-responsible";

  private static final String SLOT =
      "FROM " + Views.SLOTS + " WHERE slot_name = '" + SlotNames.ARCHIVE + "'";

  private final Node node;

  ArchiveHandover(Node node) {
    this.node = node;
  }

  /** Returns whether only primaries archive. With {@code always}, each standby does so itself. */
  boolean isNeeded() throws IOException, InterruptedException {
    return node.server.row("SHOW archive_mode").text(0).equals("on");
  }

  /** Records the progress of the primary, unless the standby has left that primary meanwhile. */
  synchronized void record(PrimaryArchive primary, String upstream)
      throws IOException, InterruptedException {
    if (!node.configuration.upstream().equals(upstream)) {
      return;
    }
    Files.deleteIfExists(node.data.state(RESPONSIBLE));
    Path file = node.data.state(PENDING);
    if (!StateFiles.readLine(file).equals(primary.pending().toString())) {
      StateFiles.writeDurably(file, primary.pending() + "\n");
    }
    String offset = "'0/0'::pg_lsn + " + primary.pending().segment() * primary.wal().segmentBytes();
    node.server.execute(
        """
        SELECT pg_drop_replication_slot(slot_name) %1$s AND (restart_lsn IS NULL OR wal_status = 'lost') \\;
        SELECT pg_create_physical_replication_slot('%2$s', true) WHERE NOT EXISTS (SELECT %1$s) \\;
        SELECT pg_replication_slot_advance(slot_name, %3$s) %1$s
          AND restart_lsn < least(%3$s, pg_last_wal_replay_lsn())\
        """
            .formatted(SLOT, SlotNames.ARCHIVE, offset));
  }

  /** On a primary, takes over what its predecessor may not have archived. Safe to repeat. */
  synchronized void takeOver() throws IOException, InterruptedException {
    Path file = node.data.state(PENDING);
    Optional<ArchiveMark> pending = ArchiveMark.parse(StateFiles.read(file));
    if (pending.isPresent() && isNeeded()) {
      StateFiles.writeDurably(node.data.state(RESPONSIBLE), spool(pending.get()) + "\n");
    }
    node.server.execute("SELECT pg_drop_replication_slot(slot_name) " + SLOT);
    Files.deleteIfExists(file);
  }

  boolean isDue() {
    return Files.exists(node.data.state(PENDING));
  }

  /** Spools the files of earlier timelines, and returns from where on this node has them all. */
  private ArchiveMark spool(ArchiveMark pending) throws IOException, InterruptedException {
    Wal wal =
        new Wal(node.server.row("SELECT (pg_control_init()).bytes_per_wal_segment").number(0));
    TimelineHistory history = node.data.timelines().history();
    List<String> names = new ArrayList<>();
    long complete = pending.segment();
    long end = wal.segmentAt(history.beginOf(history.newest()));
    for (long segment = pending.segment(); segment < end; segment++) {
      String name = history.fileOf(segment, wal);
      names.add(name);
      if (!Files.exists(node.data.wal().resolve(name)) && !Files.exists(node.spool.file(name))) {
        complete = segment + 1;
      }
    }
    for (long timeline : history.ends().headMap(history.newest()).keySet()) {
      if (timeline >= pending.timeline()) {
        names.add(Wal.historyName(timeline));
      }
    }
    names.removeAll(node.data.readyFiles());
    node.spool.take(names);
    return new ArchiveMark(complete, pending.timeline());
  }
}
