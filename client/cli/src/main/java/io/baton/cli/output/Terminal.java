package io.baton.cli.output;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes the terminal, if any, of standard output and standard error.
 *
 * @param stdoutIsTerminal whether standard output is a terminal, on which lines can be redrawn
 * @param stderrIsTerminal whether standard error is a terminal
 * @param charset the terminal's character encoding
 * @param size supplies the current size, which changes when the window is resized
 */
public record Terminal(
    boolean stdoutIsTerminal, boolean stderrIsTerminal, Charset charset, Supplier<Size> size) {
  /** A terminal's size in characters. */
  public record Size(int rows, int columns) {
    /** The default if there is no terminal or its size is unknown. */
    public static final Size DEFAULT = new Size(24, 80);
  }

  private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,4}) ([1-9][0-9]{0,4})");

  /**
   * Creates a terminal for which standard output and standard error are either both terminals or
   * both not.
   */
  public Terminal(boolean stdoutIsTerminal, Charset charset, Supplier<Size> size) {
    this(stdoutIsTerminal, stdoutIsTerminal, charset, size);
  }

  /** Describes output to a file or a pipe. */
  public static final Terminal NONE =
      new Terminal(false, StandardCharsets.US_ASCII, () -> Size.DEFAULT);

  /** Returns the terminal of this process. */
  static Terminal ofThisProcess(
      boolean stdoutIsTerminal, boolean stderrIsTerminal, Map<String, String> environment) {
    return new Terminal(
        stdoutIsTerminal,
        stderrIsTerminal,
        stdoutCharset(),
        stdoutIsTerminal || stderrIsTerminal
            ? new CachedSize(() -> querySize(environment), System::nanoTime)
            : NONE.size());
  }

  /** Caches the size for one second, because each query starts a process. Not thread-safe. */
  static final class CachedSize implements Supplier<Size> {
    private final Supplier<Size> source;
    private final LongSupplier nanos;
    private @Nullable Size last;
    private long queriedAtNanos;

    CachedSize(Supplier<Size> source, LongSupplier nanos) {
      this.source = source;
      this.nanos = nanos;
    }

    @Override
    public Size get() {
      long now = nanos.getAsLong();
      Size known = last;
      if (known == null || now - queriedAtNanos > TimeUnit.SECONDS.toNanos(1)) {
        known = source.get();
        last = known;
        queriedAtNanos = now;
      }
      return known;
    }
  }

  private static Charset stdoutCharset() {
    return Charset.forName(System.getProperty("stdout.encoding"), StandardCharsets.US_ASCII);
  }

  /** Returns whether the terminal's encoding can represent the text. */
  public boolean canDisplay(String text) {
    return charset.canEncode() && charset.newEncoder().canEncode(text);
  }

  /**
   * Returns the width that {@code BATON_COLUMNS} sets, which applies with or without a terminal.
   */
  static Optional<Integer> columns(Map<String, String> environment) {
    return number(environment, "BATON_COLUMNS");
  }

  private static Optional<Integer> number(Map<String, String> environment, String variable) {
    return parse("24 " + environment.get(variable)).map(Size::columns);
  }

  private static Size querySize(Map<String, String> environment) {
    Optional<Integer> rows = number(environment, "LINES");
    Optional<Integer> columns = number(environment, "COLUMNS");
    if (rows.isPresent() && columns.isPresent()) {
      return new Size(rows.get(), columns.get());
    }
    Size reported = parse(stty()).orElse(Size.DEFAULT);
    return new Size(rows.orElse(reported.rows()), columns.orElse(reported.columns()));
  }

  /** Parses the output of {@code stty size}: the rows and the columns. */
  static Optional<Size> parse(String text) {
    Matcher size = SIZE.matcher(text.strip());
    return size.matches()
        ? Optional.of(new Size(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2))))
        : Optional.empty();
  }

  /**
   * Runs {@code stty size}, because Java has no API for the terminal's size. Returns an empty
   * string if the command is unavailable.
   */
  private static String stty() {
    try {
      Process process =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/tty"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (InputStream out = process.getInputStream()) {
        String output = new String(out.readNBytes(64), StandardCharsets.US_ASCII);
        return process.waitFor(1, TimeUnit.SECONDS) ? output : "";
      }
    } catch (IOException unavailable) {
      return "";
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
