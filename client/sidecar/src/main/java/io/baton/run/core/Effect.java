package io.baton.run.core;

import io.baton.files.internal.fitness.Condition;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An output of the {@link SupervisorCore}. */
public sealed interface Effect {
  /** Calls the program, which ends with {@link Event.Returned}. */
  record Begin(long callId, Program.Call call) implements Effect {}

  record Respond(Consumer<Outcome> reply, Outcome outcome) implements Effect {}

  record WakeAfter(long millis) implements Effect {}

  /** Reports a restart in place, whose start the agent then times. */
  record Restarting(String reason) implements Effect {}

  /** Reports that the restarted program runs. */
  record Launched() implements Effect {}

  /** Gives up the lease, because its work has failed. */
  record GiveUp(String reason) implements Effect {}

  /** Gives up the lease, because its deadline has passed. That is no failure of the work. */
  record Lapse(String reason) implements Effect {}

  /** Reports the failures of a standby's program, or their end if the condition is null. */
  record StandbyCondition(@Nullable Condition condition) implements Effect {}

  /** Closes the agent, which ends with {@link Event.Left}. */
  record Leave() implements Effect {}

  /** Ends the supervisor. The error is empty for a regular end. */
  record Exit(String error) implements Effect {}

  record Log(String line) implements Effect {}

  /** Adds one to a metric. */
  enum Counter implements Effect {
    FAILURES,
    HANDOVERS
  }
}
