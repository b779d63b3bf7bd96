package io.baton.run.guard;

import io.baton.run.os.KernelTimer;
import io.baton.run.os.Signal;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Manages the kernel timers that enforce the lease's deadline on a guard that is frozen or hung.
 *
 * <p>At the deadline a timer sends SIGCONT, which wakes the guard's loop even after a SIGSTOP. In a
 * PID namespace, a guard that has not reacted shortly afterwards is terminated, and the kernel then
 * kills the whole namespace. Terminating the guard takes two more timers, because the kernel
 * discards a timer's SIGKILL if the target is PID 1. One timer sends a signal whose handler is
 * {@code _exit}. The other sends SIGCONT again, so that the handler can run.
 */
final class DeadlineTimers {
  /** A real-time signal that neither the JVM nor the C library uses. */
  static final Signal EXIT_SIGNAL = new Signal(61);

  /**
   * How long after the deadline an unresponsive guard is terminated. This is well within the
   * agent's margin of at least 250 ms between its deadline and the next grant.
   */
  private static final long EXIT_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final boolean exits;
  private final KernelTimer wake = new KernelTimer(Signal.CONT);
  private final KernelTimer exit = new KernelTimer(EXIT_SIGNAL);
  private final KernelTimer wakeToExit = new KernelTimer(Signal.CONT);

  DeadlineTimers(Containment containment) throws IOException {
    exits = containment == Containment.PID_NAMESPACE;
    if (exits) {
      ThisProcess.exitOn(EXIT_SIGNAL);
    }
  }

  void arm(long deadlineNanos) throws IOException {
    // If the deadline has already passed, the guard still gets the full delay to react.
    long exitAt = Math.max(deadlineNanos, KernelTimer.nowNanos()) + EXIT_DELAY_NANOS;
    if (exits) {
      exit.arm(exitAt);
    }
    wakeToExit.arm(exitAt);
    wake.arm(deadlineNanos);
  }

  void disarm() throws IOException {
    exit.disarm();
    wakeToExit.disarm();
    wake.disarm();
  }
}
