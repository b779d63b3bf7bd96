package io.baton.agent;

/**
 * Thrown by {@code onPassive} to report that the service has stopped, but by force: for example, a
 * process had to be killed. The lease is handed over as usual, and the history and the metrics
 * record a forced stop. The agent logs the reason without a stack trace.
 */
public final class ForcedStopException extends RuntimeException implements Reportable {
  /**
   * Creates the exception.
   *
   * @param reason a human-readable reason for the history; truncated to 512 characters
   */
  public ForcedStopException(String reason) {
    super(reason);
  }
}
