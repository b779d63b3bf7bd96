package io.baton.cli.output;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Shows the progress of a long operation on one line of the terminal. Prints nothing if standard
 * error is not a terminal.
 */
public final class ProgressLine implements AutoCloseable {
  /**
   * No progress is shown for up to this many items, because they finish before the line can be
   * read.
   */
  private static final int MAX_SILENT_COUNT = 500;

  private static final int STEPS_SHOWN = 100;
  private static final String CLEAR = "\r\u001b[K";

  private final PrintStream out;
  private final boolean visible;
  private final String label;
  private final int count;
  private int done;

  /**
   * Creates a progress line for {@code count} items.
   *
   * @param label the label after the counts, such as "groups stored"
   */
  public ProgressLine(ProcessStreams streams, String label, int count) {
    this.out = streams.err();
    this.visible = streams.terminal().stderrIsTerminal() && count > MAX_SILENT_COUNT;
    this.label = label;
    this.count = count;
  }

  public void step() {
    done++;
    if (visible && done % Math.max(1, count / STEPS_SHOWN) == 0) {
      out.print(CLEAR + String.format(Locale.ROOT, "%,d of %,d %s", done, count, label));
      out.flush();
    }
  }

  @Override
  public void close() {
    if (visible) {
      out.print(CLEAR);
      out.flush();
    }
  }
}
