package io.baton.simulation.node;

import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import org.jspecify.annotations.Nullable;

/** What the agent's runtime does before and after the service's part of a callback. */
public interface CallbackSteps {
  /** The steps for a service without replicated data, which end at once. */
  CallbackSteps NONE = new CallbackSteps() {};

  /** Continues a callback. */
  interface Continuation {
    /** Called once. The error is null if the steps succeeded. */
    void resume(@Nullable String error);
  }

  default void before(LeaseLifecycle lease, CallbackType type, Continuation next) {
    next.resume(null);
  }

  /** Runs the closing steps, even if an earlier part of the callback has not {@code succeeded}. */
  default void after(
      LeaseLifecycle lease, CallbackType type, boolean succeeded, Continuation next) {
    next.resume(null);
  }

  /** Cuts the running steps short. */
  default void interrupt() {}
}
