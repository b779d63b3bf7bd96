package io.baton.jepsen.shim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Controls the clock and disk faults of one process. A change takes effect with the process's next
 * call, and waits that are in progress adapt to a clock change within 200 ms. The clocks keep
 * running across restarts of the process, like those of a machine. Thread-safe.
 *
 * <p>Real time is this JVM's {@link System#nanoTime}. This JVM must therefore not run with the
 * shim, and the target process must be in the same time namespace.
 */
public final class ShimControl {
  /** An error count that makes every call fail until the count is changed. */
  public static final long ALWAYS = -1;

  private static final double MIN_RATE = 0.3;
  private static final double MAX_RATE = 3;
  private static final long NO_OVERRIDE = -1;

  private final Map<String, String> environment;
  private final ControlPage page;
  private final FakeTime time = new FakeTime();

  ShimControl(Path library, Path control, @Nullable Path disk) {
    Map<String, String> variables = new TreeMap<>();
    variables.put("LD_PRELOAD", library.toString());
    variables.put("BATON_SHIM", control.toString());
    variables.put("BATON_SHIM_DISK", disk == null ? "" : realPath(disk).toString());
    environment = Map.copyOf(variables);
    page = ControlPage.create(control);
    page.set(ControlPage.RATE, Double.doubleToRawLongBits(1));
    page.set(ControlPage.FREE_BYTES, NO_OVERRIDE);
    page.markInitialized();
  }

  /** Returns the environment variables to add to the process. Its children inherit the faults. */
  public Map<String, String> environment() {
    return environment;
  }

  // ------------------------------------------------------------------ clocks

  /**
   * Sets the rate of the monotonic clocks without stepping them. This affects {@link
   * System#nanoTime}, boot time, {@code /proc/uptime} and all waits, but not the wall clock.
   *
   * @throws IllegalArgumentException if the rate is not between 0.3 and 3
   */
  public synchronized void rate(double rate) {
    if (!(rate >= MIN_RATE && rate <= MAX_RATE)) {
      throw new IllegalArgumentException(
          "the clock rate must be between 0.3 and 3, but is " + rate);
    }
    changeClocks(rate, 0, 0);
  }

  /** Returns the current clock rate. */
  public synchronized double rate() {
    return time.last().rate();
  }

  /**
   * Steps monotonic time and boot time forward by the same amount, which does not look like a
   * suspension.
   *
   * @throws IllegalArgumentException if the length is negative
   */
  public synchronized void stepForward(Duration length) {
    changeClocks(rate(), notNegative(length), 0);
  }

  /**
   * Steps boot time and {@code /proc/uptime} ahead of monotonic time, as if the machine had just
   * been suspended for that long. No real time passes. Use {@link #convertStopToSuspend} for a
   * process that was really stopped.
   *
   * @throws IllegalArgumentException if the length is negative
   */
  public synchronized void addSuspendedTime(Duration length) {
    changeClocks(rate(), 0, notNegative(length));
  }

  /**
   * Steps monotonic time back and leaves boot time unchanged, so that a stopped process concludes
   * on resuming that the machine was suspended. Call this between SIGSTOP and SIGCONT. The length
   * must be less than the time since SIGSTOP on the process's clock, or the process sees its
   * monotonic clock go backwards.
   *
   * @throws IllegalArgumentException if the length is negative
   */
  public synchronized void convertStopToSuspend(Duration length) {
    changeClocks(rate(), -notNegative(length), length.toNanos());
  }

  /** Steps the wall clock to the given offset from real time. A negative offset puts it behind. */
  public synchronized void wallOffset(Duration ahead) {
    long nanos = ahead.toNanos();
    write(() -> page.set(ControlPage.WALL_AHEAD, nanos));
  }

  /** Returns the current {@link System#nanoTime} value of the target process. */
  public synchronized long processNanos() {
    return time.last().fakeAt(System.nanoTime());
  }

  /**
   * Converts a {@link System#nanoTime} value of the target process to real time, so that times from
   * different processes can be compared. If a step skipped the value, returns the time of the step.
   */
  public synchronized long trueNanos(long processNanos) {
    return time.realAt(processNanos);
  }

  private void changeClocks(double rate, long stepNanos, long bootNanos) {
    write(() -> {
      FakeTime.TimeSegment segment = time.change(System.nanoTime(), rate, stepNanos);
      page.set(ControlPage.BASE_REAL, segment.real());
      page.set(ControlPage.BASE_FAKE, segment.fake());
      page.set(ControlPage.RATE, Double.doubleToRawLongBits(rate));
      page.set(ControlPage.BOOT_AHEAD, page.get(ControlPage.BOOT_AHEAD) + bootNanos);
    });
  }

  /**
   * Applies a change under the sequence lock. Readers wait while the sequence is odd, and the time
   * of the change is read within that window.
   */
  private void write(Runnable change) {
    page.set(ControlPage.SEQUENCE, page.get(ControlPage.SEQUENCE) + 1);
    try {
      change.run();
    } finally {
      page.set(ControlPage.SEQUENCE, page.get(ControlPage.SEQUENCE) + 1);
    }
  }

  // ------------------------------------------------------------------ disk

  /**
   * Delays each fsync, fdatasync and sync_file_range call by the given real time. The new delay
   * also applies to calls that are already waiting, so a shorter delay can release them.
   *
   * @throws IllegalArgumentException if the delay is negative
   */
  public void fsyncDelay(Duration delay) {
    page.set(ControlPage.FSYNC_DELAY, notNegative(delay));
  }

  /**
   * Makes the next fsync calls fail with EIO without syncing.
   *
   * @param count the number of calls to fail, {@link #ALWAYS}, or 0 to stop failing
   */
  public void failFsyncs(long count) {
    page.set(ControlPage.FSYNC_ERRNO, DiskError.EIO.errno());
    page.set(ControlPage.FSYNC_ERRORS, count);
  }

  /**
   * Makes the next write, truncate and allocate calls fail without any effect.
   *
   * @param count the number of calls to fail, {@link #ALWAYS}, or 0 to stop failing
   */
  public void failWrites(DiskError error, long count) {
    page.set(ControlPage.WRITE_ERRNO, error.errno());
    page.set(ControlPage.WRITE_ERRORS, count);
  }

  /**
   * Makes one kind of operation block before it takes effect, until {@link #reset}. Replaces any
   * earlier trap.
   *
   * @param path a part of the paths of the affected files
   */
  public void stall(FileOperation operation, String path) {
    setTrap(operation, path, 0);
  }

  /** Like {@link #stall}, but the operation fails with EIO and has no effect. */
  public void fail(FileOperation operation, String path) {
    setTrap(operation, path, DiskError.EIO.errno());
  }

  /** Returns whether an operation has run into the latest {@link #stall} or {@link #fail}. */
  public boolean hasTrapped() {
    return page.get(ControlPage.TRAPPED) > 0;
  }

  private synchronized void setTrap(FileOperation operation, String path, int errno) {
    page.set(ControlPage.TRAP_OPERATION, 0);
    page.setTrapPath(path);
    page.set(ControlPage.TRAP_ERRNO, errno);
    page.set(ControlPage.TRAPPED, 0);
    page.set(ControlPage.TRAP_OPERATION, operation.code());
  }

  /**
   * Limits the number of bytes that each call writes, as POSIX allows. A value of 0 removes the
   * limit.
   */
  public void shortWrites(int maxBytes) {
    page.set(ControlPage.WRITE_MAX_BYTES, maxBytes);
  }

  /**
   * Sets the free disk space that is reported to the process. The disk is not actually filled.
   *
   * @throws IllegalArgumentException if the value is negative
   */
  public void freeSpace(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("free space must not be negative: " + bytes + " bytes");
    }
    page.set(ControlPage.FREE_BYTES, bytes);
  }

  /** Reports the real free disk space to the process again. */
  public void resetFreeSpace() {
    page.set(ControlPage.FREE_BYTES, NO_OVERRIDE);
  }

  // ------------------------------------------------------------------ reset and counters

  /**
   * Clears all faults, and corrects the wall clock. The monotonic clocks return to the real rate
   * but keep their accumulated offset, because they must never go backwards.
   */
  public synchronized void reset() {
    rate(1);
    wallOffset(Duration.ZERO);
    fsyncDelay(Duration.ZERO);
    failFsyncs(0);
    failWrites(DiskError.EIO, 0);
    shortWrites(0);
    page.set(ControlPage.TRAP_OPERATION, 0);
    resetFreeSpace();
  }

  /** Returns the counters of the faults that were actually injected. */
  public ShimCounters counters() {
    return new ShimCounters(
        page.get(ControlPage.PID),
        page.get(ControlPage.FSYNCS),
        page.get(ControlPage.FSYNCS_DELAYED),
        page.get(ControlPage.FSYNCS_FAILED),
        page.get(ControlPage.WRITES_FAILED),
        page.get(ControlPage.WRITES_CUT),
        page.get(ControlPage.SPACE_ANSWERS),
        page.get(ControlPage.WAITS),
        page.get(ControlPage.UPTIME_READS));
  }

  private static long notNegative(Duration length) {
    if (length.isNegative()) {
      throw new IllegalArgumentException("duration must not be negative: " + length);
    }
    return length.toNanos();
  }

  /** Resolves symbolic links, because the library compares real paths. */
  private static Path realPath(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot resolve the directory " + directory, e);
    }
  }
}
