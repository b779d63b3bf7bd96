package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.files.Quantities;
import io.baton.run.job.CommandMember;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Warns once if something outlasts {@code --timeout} although that option does not limit it. Users
 * of {@code flock} and {@code timeout} expect that it does.
 */
final class TimeoutWarning {
  private long samples;
  private boolean warned;

  private TimeoutWarning() {}

  /**
   * Starts to sample a condition once a second, if {@code --timeout} was given.
   *
   * @param state describes the condition
   * @param option the option that limits how long the condition holds
   */
  static void watch(
      CliContext context,
      CommandMember member,
      BooleanSupplier condition,
      String state,
      String option) {
    Duration timeout = context.timeoutOr(Duration.ZERO);
    if (timeout.isZero()) {
      return;
    }
    TimeoutWarning warning = new TimeoutWarning();
    member.observeProblem(problem -> {
      if (warning.isDue(problem.isEmpty() && condition.getAsBoolean(), timeout)) {
        context.notice(
            "%s after %s; --timeout applies only to responses of the coordinators, so use %s to limit that"
                .formatted(state, Quantities.text(timeout), option));
      }
    });
  }

  private boolean isDue(boolean holds, Duration timeout) {
    samples = holds ? samples + 1 : 0;
    boolean due = !warned && Duration.ofSeconds(samples - 1).compareTo(timeout) >= 0;
    warned |= due;
    return due;
  }
}
