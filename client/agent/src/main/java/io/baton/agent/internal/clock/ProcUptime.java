package io.baton.agent.internal.clock;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the time since boot on Linux, which is the first number in {@code /proc/uptime}.
 *
 * <p>The kernel's resolution is 10 ms. A container's replacement for the file may have a resolution
 * of one second, however many decimals it shows, so this class infers the resolution from the
 * values. The file stays open as a {@link RandomAccessFile}, because an interrupt would close a
 * channel.
 */
final class ProcUptime implements BootTime {
  private static final Path FILE = Path.of("/proc/uptime");
  private static final long SECOND = 1_000_000_000L;

  /** The allowance for reading the two clocks at slightly different instants. */
  private static final long READ_SKEW_NANOS = 20_000_000L;

  private final Path path;
  private final RandomAccessFile file;
  private final byte[] text = new byte[64];
  private long resolutionNanos = SECOND;

  ProcUptime(Path path) throws IOException {
    this.path = path;
    file = new RandomAccessFile(path.toFile(), "r");
    try {
      nanos();
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Returns this machine's uptime clock, or null if it has none. */
  static @Nullable BootTime ofThisMachine(Consumer<String> warnings) {
    return openIfPresent(FILE, warnings);
  }

  /** Returns null if the file is missing, or with a warning if it exists but cannot be used. */
  static @Nullable BootTime openIfPresent(Path path, Consumer<String> warnings) {
    try {
      return Files.exists(path) ? open(path) : null;
    } catch (IOException | RuntimeException e) {
      warnings.accept(
          "cannot read " + path + " to detect suspensions, falling back to the wall clock: " + e);
      return null;
    }
  }

  /**
   * Opens the file. The kernel responds immediately, but a user-space file system may hang, so the
   * latter is sampled on a separate thread.
   */
  private static BootTime open(Path path) throws IOException {
    boolean isProcfs = Files.getFileStore(path).type().equals("proc");
    return isProcfs
        ? new ProcUptime(path)
        : new SampledBootTime(new ProcUptime(path), System::nanoTime);
  }

  @Override
  public long nanos() throws IOException {
    file.seek(0);
    long nanos = parse(file.read(text));
    while (nanos % resolutionNanos != 0) {
      resolutionNanos /= 10;
    }
    return nanos;
  }

  /** Parses a decimal number of seconds, up to the first space, into nanoseconds. */
  private long parse(int length) throws IOException {
    long nanos = 0;
    long unit = SECOND;
    boolean fraction = false;
    int i = 0;
    while (i < length && text[i] > ' ') {
      int digit = text[i] - '0';
      if (digit >= 0 && digit <= 9) {
        unit = fraction ? unit / 10 : unit;
        nanos = fraction ? nanos + digit * unit : nanos * 10 + digit * SECOND;
      } else if (text[i] == '.' && !fraction) {
        fraction = true;
      } else {
        throw new IOException(path + " does not start with a number");
      }
      i++;
    }
    if (i == 0) {
      throw new IOException(path + " is empty");
    }
    return nanos;
  }

  @Override
  public long toleranceNanos() {
    return resolutionNanos + READ_SKEW_NANOS;
  }
}
