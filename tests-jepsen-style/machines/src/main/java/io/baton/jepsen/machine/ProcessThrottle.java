package io.baton.jepsen.machine;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Throttles a process by stopping and resuming it many times per second. A bash loop sends the
 * signals, because bash needs no subprocess to send a signal or to sleep briefly. Not thread-safe.
 */
final class ProcessThrottle {
  private static final String SCRIPT =
      """
      exec 9<> <(:)
      while kill -STOP $0 2>/dev/null; do
        read -rt 0.09 -u 9
        kill -CONT $0 2>/dev/null
        read -rt 0.01 -u 9
      done
      """;

  private final Process shell;

  private ProcessThrottle(Process shell) {
    this.shell = shell;
  }

  /** Starts throttling a child of this process. */
  static ProcessThrottle start(long pid) {
    try {
      return new ProcessThrottle(
          new ProcessBuilder("bash", "-c", SCRIPT, Long.toString(pid)).start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Pauses the throttling. The target process is left either running or stopped. */
  void pause() {
    if (shell.isAlive()) {
      Signals.send("STOP", shell.pid());
    }
  }

  /** Resumes the throttling. */
  void resume() {
    if (shell.isAlive()) {
      Signals.send("CONT", shell.pid());
    }
  }

  /** Stops the throttling. The target process is left either running or stopped. */
  void stop() {
    shell.destroyForcibly();
    try {
      shell.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
