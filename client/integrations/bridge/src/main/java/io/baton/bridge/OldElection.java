package io.baton.bridge;

/** The election that a service's old instances take part in. */
@FunctionalInterface
public interface OldElection {
  /** Takes part as one of them would. Does not wait for the outcome. */
  Candidacy enter() throws Exception;

  /** One part in it, until it is withdrawn. Any thread may use it. */
  interface Candidacy {
    /** Whether it leads now. Does not block. */
    boolean leads();

    /** Leaves the election, so that another may lead. */
    void withdraw() throws Exception;
  }
}
