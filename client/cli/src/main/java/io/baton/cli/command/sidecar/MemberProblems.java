package io.baton.cli.command.sidecar;

import io.baton.agent.AgentProblem;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides what {@code baton once} and {@code baton lock} do about their agent's problem, which they
 * sample once a second. The agent retries forever, but a configuration error must end the process.
 * An outage is reported only if it lasts, because cron mails any output.
 */
final class MemberProblems implements Consumer<Optional<AgentProblem>> {
  /** More than one sample, because a single coordinator may not know a new account yet. */
  private static final int SAMPLES_TO_FAIL = 2;

  private static final int SAMPLES_TO_WARN = 10;

  private static final String NEW_GROUP = "join.create_group";

  private final Consumer<String> log;
  private final Runnable giveUp;
  private final boolean waitsAtQuota;
  private int samples;
  private int rejections;
  private volatile Optional<CommandFailure> failure = Optional.empty();

  /**
   * Creates the observer.
   *
   * @param waitsAtQuota whether an exhausted quota counts as an outage, as it does for a schedule
   */
  MemberProblems(Consumer<String> log, Runnable giveUp, boolean waitsAtQuota) {
    this.waitsAtQuota = waitsAtQuota;
    this.log = log;
    this.giveUp = giveUp;
  }

  @Override
  public void accept(Optional<AgentProblem> problem) {
    if (problem.isEmpty() && samples >= SAMPLES_TO_WARN) {
      log.accept("the problem is resolved");
    }

    samples = problem.isEmpty() ? 0 : samples + 1;
    rejections = problem.filter(this::endsWaiting).isPresent() ? rejections + 1 : 0;
    if (rejections == SAMPLES_TO_FAIL) {
      failure = problem.map(each -> new CommandFailure(exitCode(each), each.toString()));
      giveUp.run();
    } else if (samples == SAMPLES_TO_WARN) {
      log.accept("still trying: " + problem.orElseThrow());
    }
  }

  private boolean endsWaiting(AgentProblem problem) {
    return switch (problem.code()) {
      case UNAUTHENTICATED, DENIED, GROUP_NOT_FOUND, UNSUPPORTED -> true;
      case INVALID -> problem.field().startsWith(NEW_GROUP);
      case LIMIT -> !waitsAtQuota || problem.field().equals("limits.groups");
      default -> false;
    };
  }

  /** Returns the configuration error that has ended the waiting, if there was one. */
  Optional<CommandFailure> failure() {
    return failure;
  }

  ExitCode exitCode(AgentProblem problem) {
    return switch (problem.code()) {
      case UNAUTHENTICATED, DENIED -> ExitCode.PERMISSION;
      case GROUP_NOT_FOUND -> ExitCode.NOT_FOUND;
      case INVALID -> problem.field().startsWith(NEW_GROUP) ? ExitCode.USAGE : ExitCode.UNREACHABLE;
      case LIMIT -> endsWaiting(problem) ? ExitCode.FAILED : ExitCode.UNREACHABLE;
      case UNSUPPORTED -> ExitCode.PRECONDITION;
      case UNAVAILABLE,
          PRECONDITION,
          GROUP_NOT_REPLICATED,
          WRONG_CLUSTER,
          MEMBER_ID_IN_USE,
          NOT_READY,
          CLOSED,
          UNKNOWN ->
          ExitCode.UNREACHABLE;
    };
  }
}
