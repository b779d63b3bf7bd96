package io.baton.run.os;

import com.sun.jna.Memory;
import java.io.IOException;

/**
 * Runs a step before a deadline or never: the kernel kills this process if the step is still
 * unfinished then. Reading the clock is not enough, because the process can be frozen right
 * afterwards. Only the creating thread may use an instance.
 */
public final class KillTimer {
  /** A real-time signal that neither the JVM nor the C library uses. */
  private static final Signal EXIT_SIGNAL = new Signal(61);

  private static final int SIG_UNBLOCK = 1;

  /** A short step that does not block. */
  public interface Step {
    void run() throws IOException;
  }

  private final KernelTimer timer;

  public KillTimer() throws IOException {
    timer = ThisProcess.PID == 1 ? exitInCurrentThread() : new KernelTimer(Signal.KILL);
  }

  /**
   * The kernel discards a timer's SIGKILL for PID 1, as in a container. A handler for a signal to
   * the step's own thread also runs before that thread's next instruction.
   */
  private static KernelTimer exitInCurrentThread() throws IOException {
    ThisProcess.exitOn(EXIT_SIGNAL);
    try (Memory set = Libc.sigset(Signal.mask(EXIT_SIGNAL))) {
      Libc.check("sigprocmask", Libc.sigprocmask(SIG_UNBLOCK, set, null));
      return new KernelTimer(EXIT_SIGNAL, Libc.function("gettid").invokeInt(new Object[0]));
    } catch (UnsatisfiedLinkError e) {
      throw new IOException("the C library is too old to run as PID 1; use an init process", e);
    }
  }

  /**
   * Runs the step, unless it is already too late.
   *
   * @param deadlineNanos a time of {@link KernelTimer#nowNanos}
   */
  public void runBefore(long deadlineNanos, Step step) throws IOException {
    if (KernelTimer.nowNanos() >= deadlineNanos) {
      return;
    }
    timer.arm(deadlineNanos);
    try {
      // A timer that was armed too late fires soon, but not necessarily before the step.
      if (KernelTimer.nowNanos() < deadlineNanos) {
        step.run();
      }
    } finally {
      timer.disarm();
    }
  }
}
