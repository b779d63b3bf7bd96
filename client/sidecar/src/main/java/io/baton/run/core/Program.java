package io.baton.run.core;

import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The port through which the supervisor acts on its program, in every mode. No method blocks. */
public interface Program {
  /** What the program is asked to do. */
  enum Step {
    /** Prepares for a promotion. If a program runs on a standby, this lasts until it ends. */
    STAND_BY,
    /** Does nothing, and so ends the previous call. */
    IDLE,
    /** Makes the guard enforce the lease's deadline. */
    ARM,
    /** Makes the program active, and starts it first if it is not running. */
    ACTIVATE,
    /** Lasts until the active program ends. */
    WATCH,
    /** Replaces the active program in an orderly way. */
    RESTART,
    /** Ends a hung program for a restart, and kills it at the limit. */
    TERMINATE,
    /** Stops the program, or makes it passive. Kills it at the limit. */
    DEACTIVATE,
    /** Like {@link #DEACTIVATE}, but does not rely on the program's help. */
    DEACTIVATE_HUNG,
    /** Kills the work under the lease, and lasts until it is gone. */
    KILL,
    /** Removes the guard's deadline. */
    DISARM,
    /** Stops what still runs without a lease. This is the last call. */
    CLOSE
  }

  /**
   * One step with its arguments.
   *
   * @param limit the time for a stop, or null for no limit
   * @param reason why the lease ends, for the log
   */
  record Call(Step step, @Nullable Duration limit, String reason) {}

  /** Interrupts the previous call, and begins this one once that has returned. */
  void begin(Call call, Consumer<Outcome> done);

  /** Begins to kill the work under the lease, whatever call is running. Thread-safe. */
  void killNow();
}
