package io.baton.jepsen.bench;

/** A set of idle members, each with its own session. */
public interface IdleMembers extends AutoCloseable {
  /**
   * Returns the number of sessions that the cluster has expired although their members are alive.
   */
  int lostSessions() throws InterruptedException;

  /** Returns the time that was spent before and after the joins, such as on creating a group. */
  default long setupNanos() {
    return 0;
  }

  @Override
  void close();
}
