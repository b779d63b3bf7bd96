package io.baton.run.core;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.health.WorkState;
import java.time.Duration;
import java.util.function.Consumer;

/** An input of the {@link SupervisorCore}. Each {@code reply} is called exactly once. */
public sealed interface Event {
  /** The program may stand by: at the supervisor's start, and after a {@link Suspend}. */
  record Resume() implements Event {}

  /** A recipe needs the standby's program for itself, as for a repair of its data. */
  record Suspend(Consumer<Outcome> reply) implements Event {}

  /** The member has got a lease. The reply comes when the program is active, or has failed. */
  record Promote(Consumer<Outcome> reply) implements Event {}

  /** An operator has asked for a restart of the active program. */
  record Restart(Consumer<Outcome> reply) implements Event {}

  /**
   * The lease ends. The reply is DONE after a clean stop, KILLED after a forced one, and FAILED if
   * the work may still run.
   *
   * @param leaseLost whether no time is left for a stop
   */
  record Demote(Cause cause, boolean leaseLost, Duration demoteDeadline, Consumer<Outcome> reply)
      implements Event {}

  /** The agent has no more time for the stop that is under way. */
  record ForceStop() implements Event {}

  /** The supervisor must exit, as after SIGTERM. The error is empty for a regular end. */
  record ShutDown(String error) implements Event {}

  /** The agent has been closed, after {@link Effect.Leave}. */
  record Left() implements Event {}

  /** The agent has a new view of the member's work. */
  record WorkChanged(WorkState state) implements Event {}

  /** The program hangs, or no longer hangs if the evidence is empty. */
  record Hang(String evidence) implements Event {}

  /** A call of the program has ended. */
  record Returned(long callId, Outcome outcome) implements Event {}

  /** Time has passed, as {@link Effect.WakeAfter} has asked. */
  record Tick() implements Event {}
}
