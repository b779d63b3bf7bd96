package io.baton.coordinator.disk;

import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.task.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Monitors free disk space so that Ratis never hits a full disk, which would leave its vote file
 * empty (Ratis pitfall 7). Below the watermark, the coordinator rejects new commands. Below the
 * floor, it exits or refuses to start.
 */
public final class DiskSpaceGuard implements AutoCloseable {
  private static final long CHECK_INTERVAL_MILLIS = 250;

  /** The free space relative to the thresholds. */
  public enum Level {
    /** At or above the watermark. */
    OK,
    /** Below the watermark. New commands are rejected. */
    READ_ONLY,
    /** Below the floor. The process exits before a write can fail. */
    FLOOR
  }

  /** The free-space thresholds, in bytes. */
  public record Bounds(long watermarkBytes, long floorBytes) {
    /** A watermark of 256 MB and a floor of 64 MB. */
    public static final Bounds DEFAULT = new Bounds(256L << 20, 64L << 20);

    public Bounds {
      if (floorBytes < 0 || watermarkBytes <= floorBytes) {
        throw new IllegalArgumentException(
            "advanced.disk-watermark ("
                + watermarkBytes
                + " bytes) must be greater than advanced.disk-floor ("
                + floorBytes
                + " bytes), and neither may be negative");
      }
    }

    Level level(long freeBytes) {
      if (freeBytes < floorBytes) {
        return Level.FLOOR;
      }
      return freeBytes < watermarkBytes ? Level.READ_ONLY : Level.OK;
    }
  }

  /** Measures the free space on the data directory's file system. */
  @FunctionalInterface
  public interface Gauge {
    /** Returns the number of bytes that this process can still write. */
    long freeBytes() throws IOException;
  }

  private final Gauge gauge;
  private final Bounds bounds;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("disk-space"));
  private volatile long free = Long.MAX_VALUE;

  /** Creates a guard. Monitoring does not start until {@link #startMonitoring} is called. */
  public DiskSpaceGuard(Gauge gauge, Bounds bounds) {
    this.gauge = gauge;
    this.bounds = bounds;
  }

  /** Creates a guard for the file system that contains the directory. */
  public static DiskSpaceGuard of(Path directory, Bounds bounds) {
    return new DiskSpaceGuard(() -> usableBytes(directory), bounds);
  }

  /** A file store reports errors instead of 0, but looking it up parses the whole mount table. */
  private static long usableBytes(Path directory) throws IOException {
    long bytes = directory.toFile().getUsableSpace();
    return bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
  }

  /**
   * Checks the free space once. Call this before writing to the directory.
   *
   * @throws UnusableDirectoryException if the free space is below the floor
   */
  public void requireFreeSpace(Path directory) throws IOException {
    free = gauge.freeBytes();
    if (level() == Level.FLOOR) {
      throw new UnusableDirectoryException(
          "%s: only %d MB are free, but startup requires %d MB; free up disk space first"
              .formatted(directory, free >> 20, bounds.floorBytes() >> 20));
    }
  }

  /** Starts checking the free space four times per second on a background thread. */
  public void startMonitoring(FaultHandler faults) {
    var _ =
        thread.scheduleWithFixedDelay(
            () -> check(faults), 0, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void check(FaultHandler faults) {
    try {
      free = gauge.freeBytes();
      if (level() == Level.FLOOR) {
        throw faults.fatal(
            "disk: only %d MB are free, which is below the floor of %d MB"
                .formatted(free >> 20, bounds.floorBytes() >> 20),
            null);
      }
    } catch (IOException e) {
      throw faults.fatal("disk: cannot determine the free space", e);
    }
  }

  public Bounds bounds() {
    return bounds;
  }

  /** Returns the free space at the last check, if there was one. May be called from any thread. */
  public OptionalLong freeBytes() {
    long bytes = free;
    return bytes == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(bytes);
  }

  /** Returns the level at the last check. May be called from any thread. */
  public Level level() {
    return bounds.level(free);
  }

  /**
   * Returns whether writing this many bytes would leave the free space at or above the watermark,
   * according to the last check. May be called from any thread.
   */
  public boolean hasRoomFor(long bytes) {
    return bounds.level(free - bytes) == Level.OK;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
