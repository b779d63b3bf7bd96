package io.baton.coordinator.raft.segment;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.files.InputLimit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the log segments before Ratis reads them, because Ratis cannot distinguish a torn write
 * from corruption (Ratis pitfall 10). What a crash can leave is repaired:
 *
 * <ul>
 *   <li>The last record of the open segment is truncated if part of it never reached the disk and
 *       nothing follows it. Such a record was never acknowledged.
 *   <li>An open segment that is empty or has only zeros was created, but never written.
 *   <li>A last closed segment that ends early, but after a whole record, is renamed. Ratis had
 *       truncated it, and was about to rename it.
 * </ul>
 *
 * <p>The last two cases count as damage if the missing entries are known to be committed. Any
 * damage fails startup, because acknowledged entries may be lost.
 *
 * <p>A segment consists of a header, {@link SegmentRecords}, and zero padding.
 */
public final class SegmentCheck {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentCheck.class);
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.UTF_8);
  private static final Pattern CLOSED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})");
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
   * Checks every segment in Ratis's directory, and returns them, oldest first.
   *
   * @param committedIndex an index that the log is known to have reached, or -1
   * @throws UnusableDirectoryException if a segment is corrupt; the message names the file
   */
  public static List<Segment> run(Path current, long committedIndex) throws IOException {
    List<Matcher> names = segmentNames(current);
    List<Segment> segments = new ArrayList<>();
    for (Matcher name : names) {
      SegmentCheck check = new SegmentCheck(current.resolve(name.group()));
      segments.add(
          name.groupCount() == 1
              ? check.open(firstIndex(name), committedIndex)
              : check.closed(firstIndex(name)));
    }
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      Matcher name = names.get(i);
      if (name.groupCount() == 2 && Long.parseLong(name.group(2)) != segment.lastIndex()) {
        boolean isLast = segments.stream().skip(i + 1L).allMatch(Segment::isEmpty);
        segments.set(
            i,
            new SegmentCheck(segment.file())
                .finishTruncation(
                    segment,
                    Long.parseLong(name.group(2)),
                    isLast && segment.lastIndex() >= committedIndex));
      }
    }
    return segments;
  }

  private static List<Matcher> segmentNames(Path current) throws IOException {
    try (Stream<Path> files = Files.list(current)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .flatMap(name -> Stream.of(CLOSED.matcher(name), OPEN.matcher(name)))
          .filter(Matcher::matches)
          .sorted(Comparator.comparingLong(SegmentCheck::firstIndex))
          .toList();
    }
  }

  private static long firstIndex(Matcher name) {
    return Long.parseLong(name.group(1));
  }

  private Segment closed(long firstIndex) throws IOException {
    Scan scan = scan();
    if (!scan.clean()) {
      throw corruptSegment("the record at byte " + scan.end() + " is corrupt");
    }
    return describe(file, firstIndex, scan.records());
  }

  private Segment finishTruncation(Segment found, long namedLastIndex, boolean mayEndEarly)
      throws IOException {
    Scan scan = scan();
    boolean truncated =
        !found.isEmpty() && found.lastIndex() < namedLastIndex && scan.end() == bytes.length;
    if (!truncated || !mayEndEarly) {
      throw corruptSegment(
          "expected %d entries but found %d"
              .formatted(namedLastIndex - found.firstIndex() + 1, scan.records()));
    }
    Path renamed = file.resolveSibling("log_" + found.firstIndex() + "-" + found.lastIndex());
    DurableFiles.sync(file);
    DurableFiles.move(file, renamed);
    LOG.warn("completed the interrupted truncation of log segment {}", file);
    return describe(renamed, found.firstIndex(), scan.records());
  }

  private Segment open(long firstIndex, long committedIndex) throws IOException {
    if (firstIndex > committedIndex && records.isAllZeros(0, bytes.length)) {
      return describe(file, firstIndex, 0);
    }
    Scan scan = scan();
    if (!scan.clean()) {
      removeTornRecord(scan);
    }
    // A killed process can leave entries that are not synced, but Ratis takes them to be.
    DurableFiles.sync(file);
    return describe(file, firstIndex, scan.records());
  }

  private Segment describe(Path path, long firstIndex, long entries) throws IOException {
    LogEntryProto first =
        entries == 0
            ? LogEntryProto.getDefaultInstance()
            : LogEntryProto.parseDelimitedFrom(
                new ByteArrayInputStream(bytes, HEADER.length, bytes.length - HEADER.length));
    return new Segment(
        path, firstIndex, firstIndex + entries - 1, first.getTerm(), first.hasConfigurationEntry());
  }

  private void removeTornRecord(Scan scan) throws IOException {
    if (!isTorn(scan.end())) {
      throw corruptSegment("the record at byte " + scan.end() + " is corrupt");
    }
    try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
      channel.truncate(scan.end());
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
