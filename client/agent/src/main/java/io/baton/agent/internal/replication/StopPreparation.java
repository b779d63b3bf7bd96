package io.baton.agent.internal.replication;

/**
 * Tracks the call in which a primary does the slow parts of its stop while it still serves. The
 * revision of a handover or of a restart identifies each request. Not thread-safe.
 */
public final class StopPreparation {
  private long requested;
  private long running;
  private long ended;

  /**
   * Sets the latest request, or 0 if there is none.
   *
   * @param possible whether the service is a healthy primary. If not, the request ends at once
   */
  void request(long revision, boolean possible) {
    requested = possible ? revision : 0;
    if (!possible) {
      ended = Math.max(ended, revision);
    }
  }

  /** Returns whether a request has yet to end. */
  public boolean isPending() {
    return requested > ended;
  }

  public boolean isRunning() {
    return running != 0;
  }

  /** Returns whether the running call must be interrupted. */
  public boolean isObsolete() {
    return running != 0 && requested == 0;
  }

  public void begin() {
    running = requested;
  }

  /** Records the end of the call. A failure must not keep the service from stopping. */
  public void end() {
    ended = Math.max(ended, running);
    running = 0;
  }

  long endedRevision() {
    return ended;
  }
}
