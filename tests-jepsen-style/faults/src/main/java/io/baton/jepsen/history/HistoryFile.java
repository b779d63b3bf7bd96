package io.baton.jepsen.history;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes the history of a run as JSON Lines. In each object, {@code type} is the kind of record,
 * and {@code at} is its time in nanoseconds since the start of the run. Thread-safe.
 */
public final class HistoryFile implements AutoCloseable {
  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  private final long startNanos = System.nanoTime();
  private final Writer out;

  /** Creates the file. */
  public HistoryFile(Path file) {
    try {
      out = Files.newBufferedWriter(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Converts a {@link System#nanoTime} value to nanoseconds since the start of the run. */
  public long sinceStart(long nanos) {
    return nanos - startNanos;
  }

  /** Returns the current time in nanoseconds since the start of the run. */
  public long now() {
    return sinceStart(System.nanoTime());
  }

  /**
   * Writes a record.
   *
   * @param nanos the record's time, as a {@link System#nanoTime} value of this process
   * @param fields the string and integer fields, which are written in iteration order
   */
  public void add(String type, long nanos, Map<String, Object> fields) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("at", sinceStart(nanos));
    all.put("type", type);
    all.putAll(fields);
    String line = GSON.toJson(all);
    try {
      synchronized (out) {
        out.write(line);
        out.write('\n');
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Flushes buffered records to the file. */
  public void flush() {
    try {
      synchronized (out) {
        out.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      synchronized (out) {
        out.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
