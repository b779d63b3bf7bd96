package io.baton.agent.internal.clock;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Linux's time since boot: the first number of {@code /proc/uptime}. The kernel writes it in steps
 * of 10 ms; what containers put in its place may have steps of a second, whatever decimals it
 * shows, so the step is learnt. The file stays open. A {@link RandomAccessFile}, since an
 * interrupted thread would close a channel.
 */
final class ProcUptime implements BootTime {
  private static final Path FILE = Path.of("/proc/uptime");
  private static final long SECOND = 1_000_000_000L;

  /** For two clocks that are not read at the same instant. */
  private static final long PLAY = 20_000_000L;

  private final Path path;
  private final RandomAccessFile file;
  private final byte[] text = new byte[64];
  private long step = SECOND;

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

  /** That of this machine; null where there is none. */
  static @Nullable BootTime ofThisMachine() {
    try {
      return Files.isReadable(FILE) ? open(FILE) : null;
    } catch (IOException | RuntimeException e) {
      return null;
    }
  }

  /** The kernel answers at once; a file system of some process's making may never. */
  private static BootTime open(Path path) throws IOException {
    boolean kernels = Files.getFileStore(path).type().equals("proc");
    return kernels
        ? new ProcUptime(path)
        : new SampledBootTime(new ProcUptime(path), System::nanoTime);
  }

  @Override
  public long nanos() throws IOException {
    file.seek(0);
    long nanos = parse(file.read(text));
    while (nanos % step != 0) {
      step /= 10;
    }
    return nanos;
  }

  /** Digits, and perhaps a point and more digits, up to a space. */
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
        throw new IOException(path + " holds no number");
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
    return step + PLAY;
  }
}
