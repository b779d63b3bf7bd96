package io.baton.run.guard;

import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a process is prepared for a role signal. A signal that arrives before its handler
 * is installed would kill the process or be lost. Used by the guard's loop only.
 */
final class SignalReadiness {
  /** Signals that need no handler, because users choose them for their default action. */
  private static final long NEED_NO_HANDLER =
      Signal.mask(Signal.KILL, Signal.TERM, Signal.STOP, Signal.TSTP, Signal.CONT);

  /** After this time, a handler that may be the runtime's is assumed to be the application's. */
  private static final long RUNTIME_HANDLER_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final long startNanos = System.nanoTime();
  private final int pid;
  private boolean wasWaiting;
  private long lastSent;

  SignalReadiness(int pid) {
    this.pid = pid;
  }

  /** Returns whether to send the signal now, and assumes that the caller then does. */
  boolean admit(Signal signal) {
    // Pending signals are delivered by number, so a second one could overtake the first.
    boolean ready =
        signal.isIn(NEED_NO_HANDLER)
            || ((ProcessInfo.statusMask(pid, "ShdPnd") & lastSent) == 0 && handles(signal));
    if (ready) {
      lastSent = Signal.mask(signal);
    }
    return ready;
  }

  private boolean handles(Signal signal) {
    long caught = ProcessInfo.statusMask(pid, "SigCgt");
    if (System.nanoTime() - startNanos < RUNTIME_HANDLER_NANOS
        && RuntimeHandlers.mayOwn(pid, signal, caught)) {
      wasWaiting = false;
      return false;
    }
    if (signal.isIn(caught)) {
      return true;
    }
    // A program that uses sigwait or a signalfd blocks the signal instead of catching it. Shells
    // also block signals for a moment while they fork, so the signal must be seen as blocked twice
    // in a row.
    boolean waiting =
        signal.isIn(ProcessInfo.statusMask(pid, "SigBlk")) || ProcessInfo.isWaitingForSignal(pid);
    boolean confirmed = waiting && wasWaiting;
    wasWaiting = waiting;
    return confirmed;
  }
}
