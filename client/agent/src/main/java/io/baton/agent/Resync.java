package io.baton.agent;

/**
 * A task that brings a member's data up to date before the member may become active. See {@link
 * AgentBuilder#onResync}.
 */
@FunctionalInterface
public interface Resync {
  /** Receives progress reports from a resync. Its methods are thread-safe and never block. */
  interface Progress {
    /**
     * Reports how much of the resync is complete, for display to operators.
     *
     * @param fraction the completed fraction, from 0 to 1
     */
    void done(double fraction);

    /**
     * Reports how much of the service's data the member has, as {@link GroupHandle#position} does.
     */
    void position(long position);
  }

  /**
   * Brings the data up to date, and returns when that is done. The call may block for as long as it
   * needs. It is interrupted when the agent closes.
   *
   * @param progress receives optional progress reports
   * @throws Exception if the resync fails. The agent retries it after a delay of 1 s to 30 s
   */
  void run(Progress progress) throws Exception;
}
