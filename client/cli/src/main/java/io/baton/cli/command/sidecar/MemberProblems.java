package io.baton.cli.command.sidecar;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides what {@code baton once} and {@code baton lock} do about their agent's problem, which they
 * sample once a second. The agent retries forever, but a configuration error must end the process.
 * An outage is reported only if it lasts, because cron mails any output.
 */
final class MemberProblems implements Consumer<String> {
  /** More than one sample, because a single coordinator may not know a new account yet. */
  private static final int SAMPLES_TO_FAIL = 2;

  private static final int SAMPLES_TO_WARN = 10;

  private final Consumer<String> log;
  private final Runnable giveUp;
  private int samples;
  private int rejections;
  private volatile Optional<CommandFailure> failure = Optional.empty();

  MemberProblems(Consumer<String> log, Runnable giveUp) {
    this.log = log;
    this.giveUp = giveUp;
  }

  @Override
  public void accept(String problem) {
    if (problem.isEmpty() && samples >= SAMPLES_TO_WARN) {
      log.accept("the problem is resolved");
    }
    ExitCode code = exitCode(problem);
    samples = problem.isEmpty() ? 0 : samples + 1;
    rejections = code == ExitCode.UNREACHABLE ? 0 : rejections + 1;
    if (rejections == SAMPLES_TO_FAIL) {
      failure = Optional.of(new CommandFailure(code, problem));
      giveUp.run();
    } else if (samples == SAMPLES_TO_WARN) {
      log.accept("still trying: " + problem);
    }
  }

  /** Ends the waiting, and returns true, if a warning says that the cluster cannot run jobs. */
  boolean failIfUnsupported(String warning) {
    if (exitCode(warning) != ExitCode.PRECONDITION) {
      return false;
    }
    failure =
        Optional.of(new CommandFailure(ExitCode.PRECONDITION, warning.replace(", retrying:", ":")));
    giveUp.run();
    return true;
  }

  /** Returns the configuration error that has ended the waiting, if there was one. */
  Optional<CommandFailure> failure() {
    return failure;
  }

  /**
   * Classifies a problem by its text. The agent reports nothing else, and an account with the role
   * agent may not ask the admin API. Any unknown problem counts as an outage.
   */
  static ExitCode exitCode(String problem) {
    if (problem.contains("there is no group ")) {
      return ExitCode.NOT_FOUND;
    }
    if (problem.contains("feature level") || problem.contains("version that does not support")) {
      return ExitCode.PRECONDITION;
    }
    if (problem.contains("cannot create the group") && !problem.contains("is not authorized")) {
      return problem.contains("limits.groups") ? ExitCode.FAILED : ExitCode.USAGE;
    }
    return Stream.of(
                "may not act as member",
                "is not authorized",
                "has no role",
                "the role agent",
                "requires TLS",
                "token is unknown")
            .anyMatch(problem::contains)
        ? ExitCode.PERMISSION
        : ExitCode.UNREACHABLE;
  }
}
