package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.operator.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ends a run: what names the cause and the next step, mostly one line, and the exit code. */
public final class CommandFailure extends OperatorException {
  private final transient @Nullable Refusal refusal;
  private final transient List<String> lines;
  private final boolean unknownRequest;

  private CommandFailure(
      ExitCode code, List<String> lines, @Nullable Refusal refusal, boolean unknownRequest) {
    super(code, String.join("; ", lines));
    this.refusal = refusal;
    this.lines = lines.stream().map(CommandFailure::oneLine).toList();
    this.unknownRequest = unknownRequest;
  }

  /** A failure whose message is printed as one line. */
  public CommandFailure(ExitCode code, String message) {
    this(code, List.of(message));
  }

  /** A coordinator's refusal, in words for who gave the field as an option. */
  public CommandFailure(ExitCode code, String message, Refusal refusal) {
    this(code, List.of(message), refusal, false);
  }

  /** Whoever was asked is too old for the request, or no coordinator. */
  public static CommandFailure ofUnknownRequest(String message) {
    return new CommandFailure(ExitCode.FAILED, List.of(message), null, true);
  }

  /**
   * A coordinator's own words.
   *
   * @param field of the request, by its name on the wire; empty where none is to blame
   */
  public record Refusal(String field, String message) {}

  /** Several mistakes, a line each. */
  public CommandFailure(ExitCode code, List<String> mistakes) {
    this(code, mistakes, null, false);
  }

  /** The same with something more to know at its end. */
  public CommandFailure adding(String more) {
    List<String> longer = new ArrayList<>(lines);
    longer.set(longer.size() - 1, longer.get(longer.size() - 1) + "; " + more);
    return new CommandFailure(code(), longer);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s*\\R\\s*", " ");
  }

  /** Whether whoever was asked does not know such a request. */
  public boolean isUnknownRequest() {
    return unknownRequest;
  }

  /** What a coordinator refused; empty where it was no refusal. */
  public Optional<Refusal> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** What to print. */
  public List<String> lines() {
    return lines;
  }
}
