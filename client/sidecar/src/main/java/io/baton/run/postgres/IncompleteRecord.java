package io.baton.run.postgres;

import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The beginning of a record at the end of a timeline, which the next timeline has discarded.
 *
 * <p>If it reaches the end of its segment, a standby waits for the rest in the next segment
 * forever, and never reads the new timeline's first one. It has to be erased while the server is
 * stopped.
 *
 * @param offset where the record begins, and the timeline ends
 */
record IncompleteRecord(Path file, long offset, Wal wal) {
  /** Where a page header has the page's own offset in the WAL. */
  private static final int PAGE_ADDRESS = 8;

  /**
   * Returns what the standby has after the offset, if one of the primary's timelines ends there.
   */
  static Optional<IncompleteRecord> at(long offset, DataDirectory data, PrimaryState primary) {
    Wal wal = primary.wal();
    return primary.history().ends().entrySet().stream()
        .filter(end -> end.getValue() == offset)
        .map(end -> data.wal().resolve(wal.segmentName(end.getKey(), wal.segmentAt(offset))))
        .filter(Files::exists)
        .findFirst()
        .map(file -> new IncompleteRecord(file, offset, wal));
  }

  /** Returns whether the segment's last page is in use, and has anything after the offset. */
  boolean reachesEndOfSegment(int pageBytes) throws IOException {
    long lastPage = (wal.segmentAt(offset) + 1) * wal.segmentBytes() - pageBytes;
    byte[] page = new byte[pageBytes];
    try (RandomAccessFile segment = new RandomAccessFile(file.toFile(), "r")) {
      segment.seek(lastPage % wal.segmentBytes());
      segment.readFully(page);
    }
    return ByteBuffer.wrap(page).order(ByteOrder.nativeOrder()).getLong(PAGE_ADDRESS) == lastPage
        && IntStream.range((int) Math.max(0, offset - lastPage), pageBytes)
            .anyMatch(i -> page[i] != 0);
  }

  /** Replaces the file, because the {@link WalSpool} may share it. */
  void erase() throws IOException {
    Path copy = file.resolveSibling(DataDirectory.PRIVATE + "segment");
    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
    try (RandomAccessFile segment = new RandomAccessFile(copy.toFile(), "rw")) {
      segment.setLength(offset % wal.segmentBytes());
      segment.setLength(wal.segmentBytes());
    }
    StateFiles.sync(copy);
    StateFiles.rename(copy, file);
    StateFiles.sync(StateFiles.parentOf(file));
  }
}
