package io.baton.run.postgres;

import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.decision.TimelineHistory;
import io.baton.run.postgres.decision.Wal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Lets a standby leave a timeline that ends in an incomplete record.
 *
 * <p>If that record continues beyond its segment, the standby reads its beginning again and again,
 * and asks the new primary only for the next segment. It never gets the new timeline's first one.
 * So this class creates that segment as a promotion does: the WAL up to the fork, and then zeros.
 */
final class ForkSegment {
  /** Where a page header has the page's own offset in the WAL. */
  private static final int PAGE_ADDRESS = 8;

  private ForkSegment() {}

  /** Creates the segment if the standby needs it. No WAL receiver may be running. */
  static void createIfNeeded(Node node, long replayed, PrimaryState primary)
      throws IOException, InterruptedException {
    TimelineHistory history = primary.history();
    Wal wal = primary.wal();
    long child = history.timelineAt(replayed);
    Long parent = history.ends().lowerKey(child);
    if (parent == null || history.beginOf(child) != replayed) {
      return;
    }
    long segment = wal.segmentAt(replayed);
    Path source = node.data.wal().resolve(wal.segmentName(parent, segment));
    Path target = node.data.wal().resolve(wal.segmentName(child, segment));
    if (!Files.exists(source) || Files.exists(target)) {
      return;
    }
    long lastPage = wal.segmentBytes() - node.server.row("SHOW wal_block_size").number(0);
    Path copy = node.data.wal().resolve(DataDirectory.PRIVATE + "segment");
    try (FileChannel from = FileChannel.open(source)) {
      ByteBuffer address = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
      from.read(address, lastPage + PAGE_ADDRESS);
      if (address.getLong(0) != segment * wal.segmentBytes() + lastPage) {
        return;
      }
    }
    Files.copy(source, copy, StandardCopyOption.REPLACE_EXISTING);
    try (RandomAccessFile file = new RandomAccessFile(copy.toFile(), "rw")) {
      file.setLength(replayed % wal.segmentBytes());
      file.setLength(wal.segmentBytes());
    }
    StateFiles.sync(copy);
    StateFiles.rename(copy, target);
    StateFiles.sync(node.data.wal());
  }
}
