package io.baton.cli.command;

import java.util.List;
import java.util.function.Supplier;

/** Prints a notice if the process is terminated, for example by Ctrl-C, while a command waits. */
public final class InterruptNotice {
  private InterruptNotice() {}

  /** Runs the wait on this thread, and returns its result. */
  public static <T> T during(CliContext context, List<String> lines, Supplier<T> wait) {
    Thread hook = new Thread(() -> lines.forEach(context::notice), "interrupt-notice");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return wait.get();
    } finally {
      remove(hook);
    }
  }

  private static void remove(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook is already running.
    }
  }
}
