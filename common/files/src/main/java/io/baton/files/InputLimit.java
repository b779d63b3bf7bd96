package io.baton.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The maximum size of a file that is read into memory. Also applies to pipes and devices. */
public final class InputLimit {
  /** The limit for a configuration, a bundle, and the small files in a data directory. */
  public static final InputLimit SMALL_FILE = ofMegabytes(1);

  /** Advice for a user whose input does not fit in memory. */
  public static final String HEAP_ADVICE = "set a larger heap, for example BATON_JAVA_OPTS=-Xmx4g";

  private static final int MAX_ARRAY_MEGABYTES = 2_047;

  private final int maxBytes;
  private final String refusal;

  private InputLimit(long megabytes, String advice) {
    this.maxBytes = (int) Math.min(megabytes, MAX_ARRAY_MEGABYTES) << 20;
    this.refusal = "the file is larger than " + maxBytes + " bytes" + advice;
  }

  /** Returns a fixed limit. */
  public static InputLimit ofMegabytes(int megabytes) {
    return new InputLimit(megabytes, "");
  }

  /** Returns a limit for files that grow with the cluster: the heap size divided by the divisor. */
  public static InputLimit ofHeap(int divisor) {
    return new InputLimit(
        (Runtime.getRuntime().maxMemory() / divisor) >> 20,
        " (1/" + divisor + " of the Java heap); " + HEAP_ADVICE);
  }

  /**
   * Checks the size of a file without reading it.
   *
   * @throws IOException if the file is missing or exceeds the limit; the message names the file
   */
  public void check(Path file) throws IOException {
    if (Files.size(file) > maxBytes) {
      throw new FileSystemException(file.toString(), null, refusal);
    }
  }

  /**
   * Reads a whole file.
   *
   * @throws IOException if the file cannot be read or exceeds the limit
   */
  public byte[] read(Path file) throws IOException {
    if (Files.isRegularFile(file)) {
      check(file);
      return Files.readAllBytes(file); // Needs half as much memory as reading a stream.
    }
    try (InputStream in = Files.newInputStream(file)) {
      return read(in);
    }
  }

  /**
   * Reads the rest of a stream, and leaves it open.
   *
   * @throws IOException if the stream cannot be read or exceeds the limit
   */
  public byte[] read(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw new IOException(refusal);
    }
    return bytes;
  }
}
