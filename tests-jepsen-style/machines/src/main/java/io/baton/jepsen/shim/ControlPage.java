package io.baton.jepsen.shim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * The memory page that this process shares with {@code shim.c}, where it is {@code struct control}.
 * It holds little-endian 64-bit words, and the constants are their byte offsets. Every access is
 * volatile, so any thread may use it.
 */
final class ControlPage {
  static final int SEQUENCE = 8;
  static final int BASE_REAL = 16;
  static final int BASE_FAKE = 24;
  static final int RATE = 32;
  static final int BOOT_AHEAD = 40;
  static final int WALL_AHEAD = 48;

  static final int FSYNC_DELAY = 64;
  static final int FSYNC_ERRNO = 72;
  static final int FSYNC_ERRORS = 80;
  static final int WRITE_ERRNO = 88;
  static final int WRITE_ERRORS = 96;
  static final int WRITE_MAX_BYTES = 104;
  static final int FREE_BYTES = 112;

  static final int PID = 128;
  static final int FSYNCS = 136;
  static final int FSYNCS_DELAYED = 144;
  static final int FSYNCS_FAILED = 152;
  static final int WRITES_FAILED = 160;
  static final int WRITES_CUT = 168;
  static final int SPACE_ANSWERS = 176;
  static final int WAITS = 184;
  static final int UPTIME_READS = 192;
  static final int TRAPPED = 200;

  static final int TRAP_OPERATION = 208;
  static final int TRAP_ERRNO = 216;
  private static final int TRAP_PATH = 224;
  private static final int TRAP_PATH_BYTES = 64;

  private static final int MAGIC = 0;
  private static final int BYTES = 4096;
  private static final VarHandle WORD =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final MappedByteBuffer page;

  private ControlPage(MappedByteBuffer page) {
    this.page = page;
  }

  /** Creates a new control file that is filled with zeros. */
  static ControlPage create(Path file) {
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      return new ControlPage(channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the control file " + file, e);
    }
  }

  /** Writes the magic value {@code BATSHIM1}, after which a process may load the page. */
  void markInitialized() {
    set(MAGIC, 0x314d494853544142L);
  }

  /** Writes the trap's path, which the next write of {@link #TRAP_OPERATION} publishes. */
  void setTrapPath(String path) {
    byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
    if (bytes.length >= TRAP_PATH_BYTES) {
      throw new IllegalArgumentException("the path is too long for the control page: " + path);
    }
    page.put(TRAP_PATH, Arrays.copyOf(bytes, TRAP_PATH_BYTES));
  }

  long get(int offset) {
    return (long) WORD.getVolatile(page, offset);
  }

  void set(int offset, long value) {
    WORD.setVolatile(page, offset, value);
  }
}
