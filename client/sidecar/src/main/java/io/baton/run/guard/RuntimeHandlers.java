package io.baton.run.guard;

import io.baton.run.os.ProcessDetails;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;

/**
 * Recognizes signal handlers that a language's runtime installs before the application runs. A role
 * signal that reaches such a handler is lost.
 */
final class RuntimeHandlers {
  /** Signals 35 to 63. The Go runtime catches all of them, and hardly any other program does. */
  private static final long REAL_TIME = Long.MAX_VALUE & (-1L << 34);

  /** SIGVTALRM, for which no application asks by name. */
  private static final Signal UNUSED = new Signal(26);

  private RuntimeHandlers() {}

  /**
   * Returns whether nothing shows yet that the application has asked for a signal.
   *
   * @param caught the signals that the process catches
   */
  static boolean mayOwn(int pid, Signal signal, long caught) {
    if ((caught & REAL_TIME) == REAL_TIME) {
      return ProcessDetails.threads(pid).stream().noneMatch(id -> isGoSignalThread(id, signal));
    }
    // Node.js blocks SIGUSR1 at first, and then opens its debugger on it. An application's handler
    // replaces that one invisibly, but usually comes with the handler for the other role.
    return signal.equals(Signal.USR1)
        && (caught & Signal.mask(Signal.USR2, Signal.HUP)) == 0
        && ProcessDetails.executable(pid).matches(".*/node(js)?");
  }

  /** The first {@code signal.Notify} starts a thread that blocks all unrequested signals. */
  private static boolean isGoSignalThread(int thread, Signal signal) {
    long blocked = ProcessInfo.statusMask(thread, "SigBlk");
    return UNUSED.isIn(blocked) && !signal.isIn(blocked);
  }
}
