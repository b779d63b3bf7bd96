package io.baton.run.api;

import io.baton.run.api.http.Exchange;

/** How an open grant has ended. */
sealed interface Ending {
  /**
   * The program has released the grant.
   *
   * @param call the request, which is answered once the agent has released the grant too
   * @param succeeded whether the program has reported success
   * @param failed whether it has reported a failure. It may report neither.
   */
  record Released(Exchange call, boolean succeeded, boolean failed, FailureReport report)
      implements Ending {}

  /** The client went away without having seen the grant, so no work has begun. */
  record Undelivered() implements Ending {}

  /**
   * The holder has to be killed. The reason continues the sentence "it ...".
   *
   * @param killedAtDeadline whether the guard has killed it at a deadline, so it has not failed
   */
  record Abandoned(String reason, boolean killedAtDeadline) implements Ending {
    Abandoned(String reason) {
      this(reason, false);
    }
  }
}
