package io.baton.run.postgres;

import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.decision.TimelineHistory;
import io.baton.run.postgres.decision.Wal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Steps through the valid records in {@code pg_wal}, as PostgreSQL's recovery does. Not
 * thread-safe.
 *
 * <p>{@code pg_waldump} cannot do that job: it follows no timeline, and does not say where the last
 * record ends if the next one continues in a missing segment.
 */
final class WalRecords implements AutoCloseable {
  // The layout of a page header.
  private static final int PAGE_FLAGS = 2;
  private static final int PAGE_ADDRESS = 8;
  private static final int PAGE_REMAINDER = 16;
  private static final int PAGE_HEADER_BYTES = 20;
  private static final int LONG_HEADER_EXTRA_BYTES = 16;
  private static final int CONTINUES_RECORD = 0x1;
  private static final int HAS_LONG_HEADER = 0x2;
  private static final int ABANDONS_RECORD = 0x8;

  // The layout of a record header, which begins with the record's length.
  private static final int RECORD_PREVIOUS = 8;
  private static final int RECORD_INFO = 16;
  private static final int RECORD_MANAGER = 17;
  private static final int RECORD_CRC = 20;
  private static final int RECORD_HEADER_BYTES = 24;
  private static final int SWITCH_SEGMENT = 0x40;
  private static final int TRANSACTION_MANAGER = 1;
  private static final int TRANSACTION_OPERATION = 0x70;

  /** The operations COMMIT, PREPARE and COMMIT_PREPARED. */
  private static final Set<Integer> COMMITS = Set.of(0x00, 0x10, 0x30);

  /** Stands for a predecessor that needs no check, because the history names the offset. */
  private static final long ANY_PREVIOUS = -1;

  /**
   * A place between two records.
   *
   * @param previous where the record before it begins, or 0 if that is unknown
   */
  record Cursor(long offset, long previous) {}

  private final DataDirectory data;
  private final ControlData control;
  private final Wal wal;
  private final TimelineHistory history;
  private final ByteBuffer page;
  private final int alignment;
  private long pageOffset = -1;
  private long segment = -1;
  private @Nullable FileChannel file;
  private boolean hasSeenCommit;

  WalRecords(DataDirectory data, ControlData control) throws IOException {
    this.data = data;
    this.control = control;
    wal = control.wal();
    history = data.timelines().history();
    page = ByteBuffer.allocate(control.walPageBytes()).order(ByteOrder.nativeOrder());
    alignment = control.alignment();
  }

  /**
   * Returns whether {@code pg_wal} has the segment. Its name proves nothing, because PostgreSQL
   * gives old and empty files the names of future segments.
   */
  static boolean hasSegment(DataDirectory data, String name, Wal wal) throws IOException {
    try (InputStream file = Files.newInputStream(data.wal().resolve(name))) {
      ByteBuffer header =
          ByteBuffer.wrap(file.readNBytes(PAGE_HEADER_BYTES)).order(ByteOrder.nativeOrder());
      return header.limit() == PAGE_HEADER_BYTES
          && header.getLong(PAGE_ADDRESS) == wal.segmentOf(name) * wal.segmentBytes();
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Returns false only if the WAL from the offset on is complete, and commits no transaction. */
  boolean mayCommitFrom(long offset) throws IOException {
    long end = offset;
    for (Cursor cursor = next(new Cursor(offset, ANY_PREVIOUS));
        cursor != null && !hasSeenCommit;
        cursor = next(cursor)) {
      end = cursor.offset();
    }
    return hasSeenCommit || end == offset || end < control.offset();
  }

  /** Returns the place after the record at the cursor, or null if there is no valid record. */
  @Nullable Cursor next(Cursor cursor) throws IOException {
    long start = cursor.offset();
    if (!load(start) || (start == pageOffset && hasFlag(CONTINUES_RECORD))) {
      return null;
    }
    start = Math.max(start, pageOffset + pageHeaderBytes());
    long length = Integer.toUnsignedLong(page.getInt((int) (start - pageOffset)));
    if (length < RECORD_HEADER_BYTES) {
      return null;
    }
    ByteBuffer header = ByteBuffer.allocate(RECORD_HEADER_BYTES).order(page.order());
    CRC32C crc = new CRC32C();
    long position = start;
    for (long left = length; left > 0; ) {
      if (position == pageOffset + page.capacity()) {
        if (!load(position)) {
          return null;
        } else if (hasFlag(ABANDONS_RECORD)) {
          return next(new Cursor(position, cursor.previous()));
        } else if (!hasFlag(CONTINUES_RECORD) || page.getInt(PAGE_REMAINDER) != left) {
          return null;
        }
        position += pageHeaderBytes();
      }
      int from = (int) (position - pageOffset);
      int bytes = (int) Math.min(left, page.capacity() - from);
      int headerBytes = Math.min(bytes, header.remaining());
      header.put(page.array(), from, headerBytes);
      crc.update(page.array(), from + headerBytes, bytes - headerBytes);
      position += bytes;
      left -= bytes;
    }
    crc.update(header.array(), 0, RECORD_CRC);
    if ((int) crc.getValue() != header.getInt(RECORD_CRC)
        || !follows(cursor, header.getLong(RECORD_PREVIOUS))) {
      return null;
    }
    hasSeenCommit |=
        header.get(RECORD_MANAGER) == TRANSACTION_MANAGER
            && COMMITS.contains(header.get(RECORD_INFO) & TRANSACTION_OPERATION);
    boolean switches =
        header.get(RECORD_MANAGER) == 0 && (header.get(RECORD_INFO) & 0xF0) == SWITCH_SEGMENT;
    return new Cursor(roundUp(position, switches ? wal.segmentBytes() : alignment), start);
  }

  /**
   * A torn page of a recycled segment can have old records, which are older than any checkpoint.
   */
  private boolean follows(Cursor cursor, long previous) {
    return cursor.previous() != 0
        ? previous == cursor.previous() || cursor.previous() == ANY_PREVIOUS
        : cursor.offset() == control.checkpoint() || previous >= control.redo();
  }

  private boolean hasFlag(int flag) {
    return (page.getShort(PAGE_FLAGS) & flag) != 0;
  }

  private long pageHeaderBytes() {
    return roundUp(PAGE_HEADER_BYTES, alignment)
        + (hasFlag(HAS_LONG_HEADER) ? LONG_HEADER_EXTRA_BYTES : 0);
  }

  private static long roundUp(long value, long unit) {
    return (value + unit - 1) / unit * unit;
  }

  /** Reads the page that has the offset, and returns whether it belongs there. */
  private boolean load(long offset) throws IOException {
    long wanted = offset - offset % page.capacity();
    if (wanted != pageOffset) {
      FileChannel channel = open(wal.segmentAt(wanted));
      pageOffset = -1;
      if (channel == null
          || channel.read(page.clear(), wanted % wal.segmentBytes()) != page.capacity()) {
        return false;
      }
      pageOffset = wanted;
    }
    return page.getLong(PAGE_ADDRESS) == wanted;
  }

  /** Opens the segment's file of the newest timeline that has one. */
  private @Nullable FileChannel open(long wanted) throws IOException {
    if (wanted != segment) {
      close();
      segment = wanted;
      for (long timeline : history.ends().descendingKeySet()) {
        Path path = data.wal().resolve(wal.segmentName(timeline, wanted));
        if (wal.segmentAt(history.beginOf(timeline)) <= wanted && Files.exists(path)) {
          file = FileChannel.open(path);
          break;
        }
      }
    }
    return file;
  }

  /** Makes the records that were read durable. A WAL receiver has flushed the earlier segments. */
  void flush() throws IOException {
    if (file != null) {
      file.force(false);
    }
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
