package io.baton.run;

import io.baton.agent.ReportableException;
import io.baton.run.core.SupervisorDriver;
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
    return new ReportableException(SupervisorDriver.withHint(String.valueOf(failure.getMessage())));
  }
}
