package io.baton.agent;

import java.io.IOException;

/**
 * A failure whose message is written for operators. The cluster stores the message, and shows it in
 * the status and the history. See {@link Reportable}.
 *
 * <pre>{@code
 * builder.check("queue", () -> {
 *   if (queue.size() > 10_000) {
 *     throw new ReportableException("more than 10,000 messages are waiting");
 *   }
 * });
 * }</pre>
 */
public final class ReportableException extends IOException implements Reportable {
  private static final long serialVersionUID = 1;

  /**
   * Creates the exception.
   *
   * @param reason a text without secrets; truncated to 512 characters
   */
  public ReportableException(String reason) {
    super(reason);
  }

  /**
   * Creates the exception with a cause.
   *
   * @param reason a text without secrets; truncated to 512 characters
   * @param cause appears only in this member's log
   */
  public ReportableException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
