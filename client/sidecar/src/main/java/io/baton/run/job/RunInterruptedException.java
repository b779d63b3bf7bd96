package io.baton.run.job;

import io.baton.agent.Reportable;

/** Records a run as interrupted, with a text for its record. */
public final class RunInterruptedException extends InterruptedException implements Reportable {
  private static final long serialVersionUID = 1;

  public RunInterruptedException(String message) {
    super(message);
  }
}
