package io.baton.run.guard;

/**
 * A message from the guard to the supervisor. It carries the id of the {@link GuardRequest} that it
 * responds to.
 */
sealed interface GuardResponse {
  /** The request is complete. */
  GuardResponse OK = new Done(true);

  /** The request is complete; {@code result} is meaningful only for requests that document it. */
  record Done(boolean result) implements GuardResponse {}

  /** The command is running. This is the only response that is not final. */
  record Started() implements GuardResponse {}

  /** The command or hook has terminated. */
  record Exited(ProgramExit exit) implements GuardResponse {}

  /** A recipe's action has terminated. */
  record ActionExited(ActionResult result) implements GuardResponse {}

  /** The request could not be carried out. */
  record Failed(String message) implements GuardResponse {}

  /** Sends responses. */
  interface Sender {
    void send(long id, GuardResponse response);
  }
}
