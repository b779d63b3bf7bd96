package io.baton.run;

import io.baton.run.guard.Program;
import io.baton.run.stuck.Instance;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A command or a set of units, as the {@link HangMonitor} sees it. Thread-safe. */
public interface WatchedProgram {
  /** Returns the instance that still has processes, if there is one. */
  Optional<Instance> instance();

  /** Returns PIDs from which all of the program's processes descend. */
  List<Integer> processes();

  /** Lets a function add the watchdog's variables to the instances that start from now on. */
  default void offerWatchdog(UnaryOperator<Program> withWatchdog) {}
}
