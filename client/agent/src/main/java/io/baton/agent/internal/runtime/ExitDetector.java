package io.baton.agent.internal.runtime;

import org.jspecify.annotations.Nullable;

/** Who ends the process waits for its shutdown hooks, and never returns. */
final class ExitDetector {
  private ExitDetector() {}

  /** Whether that thread is in {@link System#exit}. */
  static boolean isIn(@Nullable Thread thread) {
    if (thread != null) {
      for (StackTraceElement frame : thread.getStackTrace()) {
        if (frame.getClassName().equals("java.lang.Runtime")
            && frame.getMethodName().equals("exit")) {
          return true;
        }
      }
    }
    return false;
  }
}
