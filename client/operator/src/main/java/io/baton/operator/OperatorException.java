package io.baton.operator;

/** A call has failed for good. The message is the command's: the cause, and the next step. */
public class OperatorException extends RuntimeException {
  private final ExitCode code;

  /** Of that kind. */
  public OperatorException(ExitCode code, String message) {
    super(message);
    this.code = code;
  }

  /** What kind of failure it is. After {@link ExitCode#OUTCOME_OPEN}, look before you repeat. */
  public ExitCode code() {
    return code;
  }
}
