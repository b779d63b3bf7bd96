package io.baton.run.core;

import io.baton.run.core.Program.Call;
import io.baton.run.core.Program.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the core's effects, and remembers what it waits for: one call of the program, one timer,
 * and one request that has yet to get its reply.
 */
final class Outputs {
  private static final long NEVER = Long.MAX_VALUE;

  private final List<Effect> effects = new ArrayList<>();
  private long callId;
  private Step step = Step.IDLE;
  private long dueMillis = NEVER;
  private @Nullable Consumer<Outcome> reply;

  void add(Effect effect) {
    effects.add(effect);
  }

  void log(String line) {
    add(new Effect.Log(line));
  }

  List<Effect> take() {
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  void call(Step next) {
    call(new Call(next, null, ""));
  }

  /** Calls the program, in place of the earlier call and of the timer. */
  void call(Call next) {
    step = next.step();
    dueMillis = NEVER;
    add(new Effect.Begin(++callId, next));
  }

  /** Returns the step of the latest call. */
  Step step() {
    return step;
  }

  boolean isLatest(Event.Returned returned) {
    return returned.callId() == callId;
  }

  void setTimer(long nowMillis, long delayMillis) {
    dueMillis = nowMillis + delayMillis;
    add(new Effect.WakeAfter(delayMillis));
  }

  /** Returns whether the timer has expired, once. */
  boolean takeTimeout(long nowMillis) {
    boolean due = nowMillis >= dueMillis;
    dueMillis = due ? NEVER : dueMillis;
    return due;
  }

  /** Takes on a request. An earlier one that is still open fails. */
  void accept(Consumer<Outcome> next) {
    respond(Outcome.Kind.FAILED.because("a role change has interrupted it"));
    reply = next;
  }

  void respond(Outcome outcome) {
    if (reply != null) {
      add(new Effect.Respond(reply, outcome));
      reply = null;
    }
  }
}
