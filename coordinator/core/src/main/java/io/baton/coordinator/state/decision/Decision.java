package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.lock.LockEvent;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;

/**
 * The decision on a command: either the events to apply and the result to return, or a rejection.
 */
public sealed interface Decision {
  /** Accepts a command. The lock events are applied before the other events. */
  record Accept(List<LockEvent> locks, List<Event> events, Outcome.Result result)
      implements Decision {}

  record Reject(Outcome.Rejected rejection) implements Decision {}

  static Decision accept(Outcome.Result result, List<Event> events) {
    return accept(result, List.of(), events);
  }

  static Decision accept(Outcome.Result result, List<LockEvent> locks, List<Event> events) {
    return new Accept(List.copyOf(locks), List.copyOf(events), result);
  }

  static Decision ofLocks(LockEvent event) {
    return new Accept(List.of(event), List.of(), Outcome.Done.DONE);
  }

  static Decision accept(Event... events) {
    return new Accept(List.of(), List.of(events), Outcome.Done.DONE);
  }

  /** Accepts a command that has nothing to change. */
  static Decision noChange() {
    return accept();
  }

  static Decision reject(Outcome.Code code, String field, String message) {
    return new Reject(new Outcome.Rejected(code, field, message));
  }

  /** Rejects a command in the log of a level that did not have it, as its release did. */
  static Decision rejectWithout(ReplayRule rule) {
    return reject(
        Outcome.Code.PRECONDITION, "", "this request requires feature level " + rule.level());
  }

  /**
   * Rejects a command that a later renewal or another change has made obsolete, such as a session
   * expiry proposed by the leader.
   */
  static Decision obsolete(String message) {
    return reject(Outcome.Code.CONFLICT, "", message);
  }
}
