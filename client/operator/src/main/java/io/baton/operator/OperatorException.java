package io.baton.operator;

/**
 * Thrown when an {@link Operator} call has failed and will not be retried. The message is the one
 * that the CLI prints: it states the cause and, if there is one, the next step.
 */
public class OperatorException extends RuntimeException {
  private final ExitCode code;

  /** Creates an exception with the given failure category and message. */
  public OperatorException(ExitCode code, String message) {
    super(message);
    this.code = code;
  }

  /**
   * Returns the category of the failure. After {@link ExitCode#OUTCOME_OPEN}, check the state of
   * the cluster before you retry, because the operation may have taken effect.
   */
  public ExitCode code() {
    return code;
  }
}
