package io.baton.run.job;

import io.baton.agent.Reportable;

/** Records a run as failed, with a text for its record. It has no stack trace. */
public final class RunFailedException extends RuntimeException implements Reportable {
  public RunFailedException(String message) {
    super(message, null, false, false);
  }
}
