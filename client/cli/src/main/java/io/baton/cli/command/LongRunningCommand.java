package io.baton.cli.command;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The main loop of subcommands that run until the process is terminated. */
public final class LongRunningCommand {
  private static final long POLL_MILLIS = 500;

  private LongRunningCommand() {}

  /**
   * Polls the current problem and reports each change. Runs until the thread is interrupted.
   *
   * @param broken whether only a restart helps. The command then fails, so that its service manager
   *     restarts it even without a liveness probe.
   */
  public static void run(
      CliContext context, Supplier<Optional<String>> problem, BooleanSupplier broken)
      throws InterruptedException {
    String reported = "";
    while (true) {
      if (broken.getAsBoolean()) {
        throw new CommandFailure(
            ExitCode.FAILED,
            "exiting, because only a restart helps: "
                + problem.get().orElse("an internal task has stopped"));
      }
      String current = problem.get().orElse("");
      if (!current.equals(reported)) {
        context.notice(current.isEmpty() ? "the problem is resolved" : current);
        reported = current;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}
