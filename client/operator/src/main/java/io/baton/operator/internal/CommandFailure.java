package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.operator.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a CLI subcommand or an admin call. It carries the exit code, and a message
 * (usually one line) that states the cause and the next step.
 */
public final class CommandFailure extends OperatorException {
  private final transient @Nullable Refusal refusal;
  private final transient List<String> lines;

  private CommandFailure(ExitCode code, List<String> lines, @Nullable Refusal refusal) {
    super(code, String.join("; ", lines));
    this.refusal = refusal;
    this.lines = lines.stream().map(CommandFailure::oneLine).toList();
  }

  /** Creates a failure whose message is printed as one line. */
  public CommandFailure(ExitCode code, String message) {
    this(code, List.of(message));
  }

  /**
   * Creates a failure for a coordinator's rejection.
   *
   * @param message the text to print, which refers to CLI flags instead of request fields
   * @param refusal the rejection as the coordinator sent it
   */
  public CommandFailure(ExitCode code, String message, Refusal refusal) {
    this(code, List.of(message), refusal);
  }

  /**
   * A rejection as the coordinator sent it.
   *
   * @param field the name of the offending request field in the gRPC API, or empty if no field is
   *     at fault
   */
  public record Refusal(String field, String message) {}

  /** Creates a failure with several errors, which are printed one per line. */
  public CommandFailure(ExitCode code, List<String> errors) {
    this(code, errors, null);
  }

  /** Returns a failure for a mistake in the arguments. */
  public static CommandFailure usage(String message) {
    return new CommandFailure(ExitCode.USAGE, message);
  }

  /** Returns a failure for a request that the current state does not permit. */
  public static CommandFailure precondition(String message) {
    return new CommandFailure(ExitCode.PRECONDITION, message);
  }

  /** Returns whether the coordinators were unavailable, so that a later call may succeed. */
  public boolean isTransient() {
    return code() == ExitCode.UNREACHABLE
        || code() == ExitCode.NO_LEADER
        || code() == ExitCode.OUTCOME_OPEN;
  }

  /** Returns a copy of this failure with the text appended to the last line. */
  public CommandFailure withSuffix(String suffix) {
    List<String> extended = new ArrayList<>(lines);
    extended.set(extended.size() - 1, extended.get(extended.size() - 1) + "; " + suffix);
    return new CommandFailure(code(), extended, refusal);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s*\\R\\s*", " ");
  }

  /** Returns the coordinator's rejection, or empty if the failure has another cause. */
  public Optional<Refusal> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Returns the lines to print. */
  public List<String> lines() {
    return lines;
  }
}
