package io.baton.cli.output;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Shows the progress of a long operation on one line of the terminal. Prints nothing if standard error is not a terminal.
 */
public final class ProgressLine implements AutoCloseable {
  /**
   * No progress is shown for up to this many items, because they finish before the line can be read.
   */
  private static final int SMALL = 500;

  private static final int STEPS_SHOWN = 100;
  private static final String CLEAR = "\r\u001b[K";

  private final PrintStream out;
  private final boolean shown;
  private final String what;
  private final int count;
  private int done;

  /**
   * Creates a progress line for {@code count} items.
   * @param what the label after the counts, such as "groups stored"
   */
  public ProgressLine(ProcessStreams shell, String what, int count) {
    this.out = shell.err();
    this.shown = shell.terminal().errors() && count > SMALL;
    this.what = what;
    this.count = count;
  }

  public void step() {
    done++;
    if (shown && done % Math.max(1, count / STEPS_SHOWN) == 0) {
      out.print(CLEAR + String.format(Locale.ROOT, "%,d of %,d %s", done, count, what));
      out.flush();
    }
  }

  @Override
  public void close() {
    if (shown) {
      out.print(CLEAR);
      out.flush();
    }
  }
}
