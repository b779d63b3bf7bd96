package io.baton.coordinator.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.baton.coordinator.service.Diagnostics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Times a few small writes, each with its fsync, as the log makes them. Their file loses its name
 * when it is opened, so a crash leaves nothing in the data directory.
 */
public final class FsyncProbe {
  private static final int WRITES = 5;
  private static final int BYTES = 4 << 10;

  /** A disk that is slow has shown it by then, and has the log to write. */
  private static final long ENOUGH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private FsyncProbe() {}

  /** Blocks for as long as the disk does. */
  public static Diagnostics.Disk in(Path directory) {
    try (FileChannel file =
        FileChannel.open(directory.resolve("baton.trial"), CREATE, WRITE, DELETE_ON_CLOSE)) {
      List<Long> micros = new ArrayList<>();
      long begun = System.nanoTime();
      while (micros.size() < WRITES && (micros.isEmpty() || since(begun) < ENOUGH_NANOS)) {
        micros.add(TimeUnit.NANOSECONDS.toMicros(write(file)));
      }
      return new Diagnostics.Disk(
          micros, "", OptionalLong.of(Files.getFileStore(directory).getUsableSpace()));
    } catch (IOException e) {
      return new Diagnostics.Disk(List.of(), FileErrors.at(directory, e), OptionalLong.empty());
    }
  }

  private static long write(FileChannel file) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(BYTES);
    long begun = System.nanoTime();
    while (block.hasRemaining()) {
      file.write(block);
    }
    file.force(false);
    return since(begun);
  }

  private static long since(long nanos) {
    return System.nanoTime() - nanos;
  }
}
