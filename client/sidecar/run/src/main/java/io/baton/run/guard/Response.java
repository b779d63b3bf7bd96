package io.baton.run.guard;

/**
 * A message from the guard to the supervisor. It carries the id of the {@link Request} that it
 * responds to.
 */
sealed interface Response {
  /** The request is complete. */
  Response OK = new Done(true);

  /** The request is complete; {@code result} is meaningful only for requests that document it. */
  record Done(boolean result) implements Response {}

  /** The command is running. This is the only response that is not final. */
  record Started() implements Response {}

  /** The command or hook has terminated. */
  record Exited(ProgramExit exit) implements Response {}

  /** The request could not be carried out. */
  record Failed(String message) implements Response {}

  /** Sends responses. */
  interface Sender {
    void send(long id, Response response);
  }
}
