package io.baton.jepsen.torture;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A shutdown hook that interrupts the run when this process receives a signal. The run then has a
 * few seconds to clean up its processes, networks and files, and produces no verdict.
 */
final class InterruptHandler {
  private static final long CLEANUP_TIMEOUT_SECONDS = 20;

  private final Thread runThread = Thread.currentThread();
  private final PrintStream out;
  private final Path folder;
  private final Thread hook = new Thread(this::interrupt, "interruption");

  private InterruptHandler(PrintStream out, Path folder) {
    this.out = out;
    this.folder = folder;
  }

  /** Installs the hook for the calling thread, until the handler is closed. */
  static InterruptHandler install(PrintStream out, Path folder) {
    InterruptHandler handler = new InterruptHandler(out, folder);
    Runtime.getRuntime().addShutdownHook(handler.hook);
    return handler;
  }

  private void interrupt() {
    out.println("interrupted without a verdict; the results so far are in " + folder);
    runThread.interrupt();
    try {
      runThread.join(TimeUnit.SECONDS.toMillis(CLEANUP_TIMEOUT_SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Removes the hook. */
  void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The JVM is already shutting down, and the hook is what stopped this run.
    }
  }
}
