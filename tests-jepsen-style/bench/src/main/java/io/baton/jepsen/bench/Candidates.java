package io.baton.jepsen.bench;

/** The candidates of one process, in the elections of a {@link Candidacy}. */
public interface Candidates {
  /** Receives the changes of roles, on any thread. */
  interface Listener {
    void elected();

    /** Called if a role ends without a resignation. */
    void lost();
  }

  /** Blocks until the system has registered every candidate. */
  void awaitRegistered() throws Exception;

  /** Gives up all roles, as fast as the system's client allows. */
  void resign() throws Exception;
}
