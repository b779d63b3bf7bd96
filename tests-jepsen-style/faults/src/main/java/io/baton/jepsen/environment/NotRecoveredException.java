package io.baton.jepsen.environment;

import java.time.Duration;

/** Thrown if the test environment does not recover within the timeout. */
public final class NotRecoveredException extends IllegalStateException {
  private static final long serialVersionUID = 1;
  private final boolean member;

  NotRecoveredException(boolean member, String problem, Duration timeout) {
    super("not recovered after " + timeout + ": " + problem);
    this.member = member;
  }

  /** Returns whether a single member failed to recover, rather than the service as a whole. */
  public boolean isMember() {
    return member;
  }
}
