package io.baton.jepsen.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Sends signals to child processes. */
public final class Signals {
  private Signals() {}

  /** Sends a signal, which takes a few milliseconds, and returns whether the process existed. */
  public static boolean send(String signal, long pid) {
    try {
      return new ProcessBuilder("kill", "-" + signal, Long.toString(pid))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while sending SIG" + signal, e);
    }
  }
}
