package io.baton.run.stuck;

import io.baton.run.guard.Program;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A command or a set of units, as {@link ProgramWatch} sees it. Thread-safe. */
public interface WatchedProgram {
  /** How long a program that is known to hang gets between its stop signal and SIGKILL. */
  Duration HUNG_STOP_GRACE = Duration.ofSeconds(2);

  /** What the supervisor is doing to an instance. */
  enum Phase {
    RUNNING,
    STOPPING,
    KILLING
  }

  /** One run of the program, which its start by {@link System#nanoTime} identifies. */
  record Instance(long startedAtNanos, Phase phase) {}

  /** Returns the instance that still has processes, if there is one. */
  Optional<Instance> instance();

  /** Returns PIDs from which all of the program's processes descend. */
  List<Integer> processes();

  /**
   * Begins to replace the instance, unless it has ended or is being stopped. Does not wait.
   *
   * @param grace how long it may take to stop
   * @return whether the restart has begun
   */
  boolean restart(Instance instance, Duration grace);

  /** Offers the watchdog to the instances that start from now on. */
  default void offer(UnaryOperator<Program> watchdog) {}
}
