package io.baton.run.core;

/**
 * How a call of the {@link Program}, or a request to the supervisor, has ended.
 *
 * @param text a sentence for the log and the history, without the program's output
 */
public record Outcome(Kind kind, String text) {
  public static final Outcome DONE = new Outcome(Kind.DONE, "");

  /** What has happened. */
  public enum Kind {
    DONE,
    /** The program has exited with status 0. */
    COMPLETED,
    /** The program has ended with an error. */
    CRASHED,
    /** The program was ended by force, which says nothing about whether it can start. */
    KILLED,
    /** The program was killed, or could not start, because the lease's deadline had passed. */
    LEASE_EXPIRED,
    /** The call could not do its job, and a restart in place is no remedy. */
    FAILED;

    public Outcome because(String text) {
      return new Outcome(this, text);
    }
  }

  public boolean isDone() {
    return kind == Kind.DONE;
  }
}
