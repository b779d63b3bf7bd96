package io.baton.jepsen.bench.uptime;

/** One election, whose candidates run a {@link Work} while they have the role. */
public interface Workers {
  /** Starts a candidate on connections of its own, and does not wait for the role. */
  Worker start(Work work);

  /** A running candidate. */
  interface Worker extends AutoCloseable {
    /** Ends the candidate's session, even if its work hangs. */
    @Override
    void close();
  }
}
