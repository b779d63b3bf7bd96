package io.baton.run.guard;

import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;

/**
 * Decides whether a process is prepared for a role signal. A signal that arrives before its handler
 * is installed would kill the process or be lost. Used by the guard's loop only.
 */
final class SignalReadiness {
  /** Signals that need no handler, because users choose them for their default action. */
  private static final long NEED_NO_HANDLER =
      Signal.mask(Signal.KILL, Signal.TERM, Signal.STOP, Signal.TSTP, Signal.CONT);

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
    if (signal.isIn(ProcessInfo.statusMask(pid, "SigCgt"))) {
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
