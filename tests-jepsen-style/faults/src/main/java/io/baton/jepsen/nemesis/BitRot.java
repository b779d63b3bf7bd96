package io.baton.jepsen.nemesis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A bit to flip on the disk of a stopped coordinator. It is in an open or closed log segment, or in
 * a snapshot. RocksDB's OPTIONS files are excluded, because they are never read. So is the last
 * record, whose write the kill may have interrupted.
 *
 * @param mustBeDetected whether the next start must detect the corruption; false for snapshots
 *     other than the newest
 */
record BitRot(Path file, int position, int bit, boolean mustBeDetected) {
  private static final Pattern SNAPSHOT =
      Pattern.compile(".*/snapshots/\\d+_(\\d+)/([^/]+\\.sst|CURRENT|MANIFEST-\\d+)");

  private static final long NONE = -1;

  /** A range of a file that contains meaningful data. */
  private record Range(Path file, int from, int to, boolean mustBeDetected) {}

  /** Picks a random file and a random bit in it. Returns empty if there is no data yet. */
  static Optional<BitRot> pick(Path dataDirectory, RandomGenerator random) {
    List<Range> ranges = new ArrayList<>();
    OpenSegment.find(dataDirectory)
        .ifPresent(
            open -> ranges.add(new Range(open.file(), open.begin(), open.lastRecord(), true)));
    List<Path> files = files(dataDirectory);
    long newest = files.stream().mapToLong(BitRot::snapshotIndex).max().orElse(NONE);
    for (Path file : files) {
      long snapshot = snapshotIndex(file);
      if (String.valueOf(file.getFileName()).matches("log_\\d+-\\d+")) {
        ranges.add(new Range(file, 0, size(file), true));
      } else if (snapshot != NONE) {
        ranges.add(new Range(file, 0, size(file), snapshot == newest));
      }
    }
    ranges.removeIf(range -> range.from >= range.to);
    if (ranges.isEmpty()) {
      return Optional.empty();
    }
    Range picked = VictimPicker.pick(ranges, random);
    int position = random.nextInt(picked.from, picked.to);
    return Optional.of(new BitRot(picked.file, position, random.nextInt(8), picked.mustBeDetected));
  }

  /**
   * Returns the last log index of the snapshot that the file belongs to, or {@link #NONE} if it is
   * not part of a snapshot.
   */
  private static long snapshotIndex(Path file) {
    Matcher part = SNAPSHOT.matcher(file.toString());
    return part.matches() ? Long.parseLong(part.group(1)) : NONE;
  }

  /** Flips the bit and syncs the file. */
  void flip() {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer buffer = ByteBuffer.allocate(1);
      if (channel.read(buffer, position) != 1) {
        throw new IOException(file + " has no byte at offset " + position);
      }
      buffer.put(0, (byte) (buffer.get(0) ^ (1 << bit)));
      if (channel.write(buffer.rewind(), position) != 1) {
        throw new IOException("could not write to " + file);
      }
      channel.force(true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Describes the file and the bit. */
  String describe() {
    return file.getFileName() + " byte " + position + " bit " + bit;
  }

  private static List<Path> files(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int size(Path file) {
    try {
      return (int) Math.min(Integer.MAX_VALUE, Files.size(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
