package io.baton.run;

import io.baton.agent.ReportableException;
import io.baton.agent.internal.base.FailureText;
import java.io.IOException;

/**
 * Lets the cluster store the message of the supervisor's own exceptions.
 *
 * <p>An {@link IOException} of the supervisor has Baton's words or the operating system's, and must
 * never quote a program's output. That output goes to the log where it is read.
 */
public final class OwnFailures {
  private OwnFailures() {}

  /** Returns the exception to throw to the agent. */
  public static ReportableException reportable(IOException failure) {
    return new ReportableException(withHint(String.valueOf(failure.getMessage())));
  }

  /** Adds that the log has more, unless the reason says so. */
  static String withHint(String reason) {
    return reason.contains(FailureText.SEE_LOG) ? reason : reason + FailureText.SEE_LOG;
  }
}
