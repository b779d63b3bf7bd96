package io.baton.cli.command;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The main loop of subcommands that run until the process is terminated. */
public final class LongRunningCommand {
  private static final long POLL_MILLIS = 500;

  private LongRunningCommand() {}

  /**
   * Polls the current problem and reports each change. Ends only when the thread is interrupted.
   */
  public static void run(CliContext context, Supplier<Optional<String>> problem)
      throws InterruptedException {
    String reported = "";
    while (true) {
      String current = problem.get().orElse("");
      if (!current.equals(reported)) {
        context.notice(current.isEmpty() ? "the problem is resolved" : current);
        reported = current;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}
