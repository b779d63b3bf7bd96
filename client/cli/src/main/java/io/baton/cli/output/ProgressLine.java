package io.baton.cli.output;

import java.io.PrintStream;
import java.util.Locale;

/** Counts on one line of a terminal what takes a while; silent anywhere else. */
public final class ProgressLine implements AutoCloseable {
  /** Fewer are done before anybody has read it. */
  private static final int SMALL = 500;

  private static final int STEPS_SHOWN = 100;
  private static final String CLEAR = "\r\u001b[K";

  private final PrintStream out;
  private final boolean shown;
  private final String what;
  private final int count;
  private int done;

  /**
   * Of so many.
   *
   * @param what they are, as in "groups stored"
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
