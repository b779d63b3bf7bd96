package io.baton.run.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.agent.internal.concurrent.QueuedOutput;
import io.baton.run.os.Descriptor;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.Semaphore;

/** The guard's standard error and standard output, whose readers may stall. Thread-safe. */
final class GuardLog {
  /**
   * The limit on the programs that wait for one stream. Each takes a thread and some memory even
   * after its exit, so a command that keeps crashing would exhaust the guard.
   */
  private static final int MAX_BLOCKED_WRITERS = 32;

  private static final long FLUSH_TIMEOUT_MILLIS = 2_000;

  private final QueuedOutput lines = new QueuedOutput(System.err);
  private final PrintStream printer = new PrintStream(lines, false, UTF_8);

  /** Logs a line, or drops it if the log is too far behind. Never blocks. */
  void println(String line) {
    printer.println(line);
  }

  /** Returns a sink for programs' output. It blocks a program as the target itself would. */
  OutputRelay.Sink sink(Descriptor target) {
    Semaphore writers = new Semaphore(MAX_BLOCKED_WRITERS);
    return (bytes, count) -> {
      if (!writers.tryAcquire()) {
        lines.queue().countDropped(new String(bytes, 0, count, UTF_8).lines().count());
        return;
      }
      try {
        target.write(bytes, count);
      } catch (IOException logIsClosedOrFull) {
        // The output is lost, but the service keeps running.
      } finally {
        writers.release();
      }
    };
  }

  /** Waits briefly for the queued lines to be written. */
  void flush() {
    lines.queue().flush(FLUSH_TIMEOUT_MILLIS);
  }
}
