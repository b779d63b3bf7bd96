package io.baton.coordinator.raft.segment;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.files.InputLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the log segments before Ratis reads them, because Ratis cannot distinguish a torn write
 * from corruption (Ratis pitfall 10). Two cases are repaired:
 *
 * <ul>
 *   <li>The last record of the open segment is truncated if part of it never reached the disk and
 *       nothing follows it. Such a record was never acknowledged.
 *   <li>The last segment is deleted if it contains only zeros. Ratis preallocated it and never
 *       wrote to it.
 * </ul>
 *
 * <p>Any other damage, including an empty file, fails startup, because acknowledged entries may be
 * lost.
 *
 * <p>A segment consists of a header, {@link SegmentRecords}, and zero padding.
 */
public final class SegmentCheck {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentCheck.class);
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.UTF_8);
  private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");
  private static final int SECTOR_BYTES = 512;

  private final Path file;
  private final byte[] bytes;
  private final SegmentRecords records;

  private SegmentCheck(Path file) throws IOException {
    this.file = file;
    this.bytes = InputLimit.ofHeap(2).read(file);
    this.records = new SegmentRecords(bytes);
  }

  /**
   * Checks every segment in Ratis's directory.
   *
   * @param snapshotIndex the last index of the newest snapshot, or -1 if there is none
   * @throws UnusableDirectoryException if a segment is corrupt; the message names the file
   */
  public static void run(Path current, long snapshotIndex) throws IOException {
    List<Path> files = files(current);
    long next = nextAfterClosed(files).orElse(snapshotIndex + 1);
    for (Path file : files) {
      String name = String.valueOf(file.getFileName());
      Matcher closed = CLOSED.matcher(name);
      Matcher open = OPEN.matcher(name);
      if (closed.matches()) {
        long entries = Long.parseLong(closed.group(2)) - Long.parseLong(closed.group(1)) + 1;
        new SegmentCheck(file).closed(entries);
      } else if (open.matches()) {
        SegmentCheck segment = new SegmentCheck(file);
        if (segment.isUnwritten() && Long.parseLong(open.group(1)) == next) {
          Files.delete(file);
          DurableFiles.sync(current);
          LOG.warn("deleted log segment {}, which was preallocated but never written", file);
        } else {
          segment.open();
        }
      }
    }
  }

  /**
   * Returns the index of the first entry according to the segment file names, or empty if there are
   * no segments.
   */
  public static OptionalLong firstIndex(Path current) throws IOException {
    return files(current).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .flatMap(name -> Stream.of(CLOSED.matcher(name), OPEN.matcher(name)))
        .filter(Matcher::matches)
        .mapToLong(segment -> Long.parseLong(segment.group(1)))
        .min();
  }

  private static OptionalLong nextAfterClosed(List<Path> files) {
    return files.stream()
        .map(file -> CLOSED.matcher(String.valueOf(file.getFileName())))
        .filter(Matcher::matches)
        .mapToLong(segment -> Long.parseLong(segment.group(2)) + 1)
        .max();
  }

  private static List<Path> files(Path current) throws IOException {
    try (Stream<Path> listed = Files.list(current)) {
      return listed.sorted().toList();
    }
  }

  private boolean isUnwritten() {
    return bytes.length > 0 && records.isAllZeros(0, bytes.length);
  }

  private void closed(long entries) throws IOException {
    Scan scan = scan();
    if (!scan.clean()) {
      throw corruptSegment("the record at byte " + scan.end() + " is corrupt");
    }
    if (scan.records() != entries) {
      throw corruptSegment("expected " + entries + " entries but found " + scan.records());
    }
  }

  private void open() throws IOException {
    Scan scan = scan();
    if (scan.clean()) {
      return;
    }
    if (!isTorn(scan.end())) {
      throw corruptSegment("the record at byte " + scan.end() + " is corrupt");
    }
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      channel.truncate(scan.end());
      channel.force(true);
    }
    LOG.warn(
        "truncated log segment {} at byte {} to remove a torn record, which was never acknowledged",
        file,
        scan.end());
  }

  /**
   * The result of scanning a segment.
   *
   * @param records the number of valid records at the start of the segment
   * @param end the offset after the last of these records
   * @param clean whether only zeros follow
   */
  private record Scan(long records, int end, boolean clean) {}

  private Scan scan() throws IOException {
    if (bytes.length < HEADER.length
        || !ByteBuffer.wrap(bytes, 0, HEADER.length).equals(ByteBuffer.wrap(HEADER))) {
      throw corruptSegment(bytes.length == 0 ? "the file is empty" : "the header is corrupt");
    }
    int position = HEADER.length;
    long validRecords = 0;
    while (position < bytes.length && bytes[position] != 0) {
      if (!records.isValid(position)) {
        return new Scan(validRecords, position, false);
      }
      position = (int) records.end(position);
      validRecords++;
    }
    return new Scan(validRecords, position, records.isAllZeros(position, bytes.length));
  }

  /**
   * Returns whether the record is a torn write: part of it is missing, and no valid record follows.
   * A corrupt length field can look the same while hiding acknowledged entries, so that case is
   * ruled out too.
   */
  private boolean isTorn(int start) {
    return isIncomplete(start)
        && !records.hasFlippedLengthBit(start)
        && !records.hasValidRecordAfter(start);
  }

  private boolean isIncomplete(int start) {
    long end = records.end(start);
    if (end > bytes.length) {
      return end != Long.MAX_VALUE || records.isAllZeros(start + 1, bytes.length);
    }
    int last = (int) end;
    return records.isAllZeros(last, bytes.length)
        && (records.isAllZeros(last - SegmentRecords.CHECKSUM_BYTES, last)
            || hasMissingSector(start, last));
  }

  private boolean hasMissingSector(int start, int end) {
    for (int sector = start - start % SECTOR_BYTES; sector < end; sector += SECTOR_BYTES) {
      int from = Math.max(sector, start);
      int to = Math.min(sector + SECTOR_BYTES, end);
      if (to - from >= SegmentRecords.CHECKSUM_BYTES && records.isAllZeros(from, to)) {
        return true;
      }
    }
    return false;
  }

  private UnusableDirectoryException corruptSegment(String detail) {
    return new UnusableDirectoryException(
        "log segment " + file + ": " + detail + ". " + DataDirectory.rejoinAdvice());
  }
}
