package io.baton.run.job;

/**
 * Records a run as failed. Operators read the text in the run record, so it has no class name and
 * no stack trace.
 */
@SuppressWarnings("OverrideThrowableToString")
public final class RunFailedException extends RuntimeException {
  public RunFailedException(String message) {
    super(message, null, false, false);
  }

  @Override
  public String toString() {
    return String.valueOf(getMessage());
  }
}
