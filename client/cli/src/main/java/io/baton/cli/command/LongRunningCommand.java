package io.baton.cli.command;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A verb that goes on until somebody ends the process. */
public final class LongRunningCommand {
  private static final long LOOK_MILLIS = 500;

  private LongRunningCommand() {}

  /** Says what is wrong each time that changes; returns only by an interrupt. */
  public static void run(CliContext context, Supplier<Optional<String>> problem)
      throws InterruptedException {
    String said = "";
    while (true) {
      String now = problem.get().orElse("");
      if (!now.equals(said)) {
        context.notice(now.isEmpty() ? "all is well again" : now);
        said = now;
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }
}
