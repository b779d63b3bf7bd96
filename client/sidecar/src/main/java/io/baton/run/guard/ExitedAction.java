package io.baton.run.guard;

import io.baton.run.os.Signal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** An action or a check that has exited, but whose output may still be in its pipes. */
final class ExitedAction {
  /** How long one poll may block the guard's loop. */
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(5);

  /**
   * Limits the wait to about 2 s, because a daemon can keep a pipe open. Counting polls instead of
   * time loses no output if the guard is suspended meanwhile.
   */
  private static final int MAX_POLLS = 64;

  private final ProgramExit exit;
  private final OutputRelay relay;
  private final Supplier<GuardResponse> response;
  private int polls;

  ExitedAction(ProgramExit exit, OutputRelay relay, Supplier<GuardResponse> response) {
    this.exit = exit;
    this.relay = relay;
    this.response = response;
  }

  /** Returns the response, or empty while the output is still being read. */
  Optional<GuardResponse> pollResponse() {
    polls++;
    boolean killed = exit.status().isCausedBy(Signal.KILL);
    return relay.awaitEnd(POLL_TIMEOUT) || killed || polls >= MAX_POLLS
        ? Optional.of(response.get())
        : Optional.empty();
  }
}
