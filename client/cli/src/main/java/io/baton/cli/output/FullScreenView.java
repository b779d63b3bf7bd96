package io.baton.cli.output;

import java.io.PrintStream;
import java.util.List;

/**
 * Redraws text in place on the terminal's alternate screen. Closing the view restores the normal
 * screen and the cursor. Thread-safe, because both the subcommand's thread and a shutdown hook use
 * it.
 */
public final class FullScreenView implements AutoCloseable {
  /** Switches to the alternate screen, hides the cursor, and turns off line wrapping. */
  static final String OPEN = "\u001b[?1049h\u001b[?25l\u001b[?7l";

  static final String CLOSE = "\u001b[?7h\u001b[?25h\u001b[?1049l";
  private static final String HOME = "\u001b[H";
  private static final String REST_OF_LINE = "\u001b[K";
  private static final String REST_OF_SCREEN = "\u001b[J";

  private final PrintStream out;
  private boolean closed;

  public FullScreenView(PrintStream out) {
    this.out = out;
    out.print(OPEN);
    out.flush();
  }

  /** Draws as many lines of the text as fit into the given number of rows. */
  public synchronized void draw(String text, int rows) {
    if (closed) {
      return;
    }
    List<String> lines = text.lines().toList();
    int shown = lines.size() <= rows ? lines.size() : Math.max(0, rows - 1);
    StringBuilder frame = new StringBuilder(HOME);
    for (int line = 0; line < shown; line++) {
      frame.append(line == 0 ? "" : "\r\n").append(lines.get(line)).append(REST_OF_LINE);
    }
    if (shown < lines.size()) {
      frame
          .append("\r\n... ")
          .append(lines.size() - shown)
          .append(" more lines; enlarge the window");
      frame.append(REST_OF_LINE);
    }
    out.print(frame.append(REST_OF_SCREEN));
    out.flush();
  }

  /** Restores the normal screen. Later calls to {@link #draw} have no effect. */
  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      out.print(CLOSE);
      out.flush();
    }
  }
}
