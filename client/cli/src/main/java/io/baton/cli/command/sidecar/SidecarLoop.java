package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The main loop of the subcommands that route to a group, and its option. Exiting is optional,
 * because the last route may still work, and nothing may restart the process.
 */
final class SidecarLoop {
  private static final long POLL_MILLIS = 500;

  @Option(
      names = "--exit-if-broken",
      description =
          "Exit with 1 if only a restart helps, as after a reinstallation of the cluster. Use this"
              + " under a service manager. Default: keep the last route, log the problem, and fail"
              + " /live.")
  boolean exitIfBroken;

  /**
   * Polls the current problem and reports each change. Runs until the thread is interrupted.
   *
   * @param broken whether only a restart helps
   */
  void run(CliContext context, Supplier<Optional<String>> problem, BooleanSupplier broken)
      throws InterruptedException {
    String reported = "";
    while (true) {
      String current = problem.get().orElse("");
      if (broken.getAsBoolean()) {
        current =
            "only a restart helps: "
                + (current.isEmpty() ? "an internal task has stopped" : current);
        if (exitIfBroken) {
          throw new CommandFailure(ExitCode.FAILED, current);
        }
      }
      if (!current.equals(reported)) {
        context.notice(current.isEmpty() ? "the problem is resolved" : current);
        reported = current;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}
