package io.baton.run.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.run.os.Descriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Copies a program's output to the guard's output, and keeps its last lines, for a check whose
 * output is not copied. Each pipe is read to its end on a thread of its own, so the program never
 * gets SIGPIPE, and a blocked log never delays the guard.
 */
final class OutputRelay {
  private static final int KEPT_BYTES = 2_048;
  private static final int KEPT_LINES = 5;
  private static final int BUFFER_BYTES = 16_384;

  /** Receives the bytes of a pipe, and finally a count of 0. */
  interface Sink {
    void accept(byte[] bytes, int count);
  }

  private final GuardLog log;
  private final List<Thread> threads = new ArrayList<>();
  private final byte[] tail = new byte[KEPT_BYTES];
  private long totalBytes;

  OutputRelay(GuardLog log) {
    this.log = log;
  }

  /** Starts to read a pipe, and closes the pipe at the end of its input. */
  void copy(Descriptor pipe, Sink target) {
    Thread thread = new Thread(() -> copyToEnd(pipe, target), "baton-output");
    thread.setDaemon(true);
    thread.start();
    threads.add(thread);
  }

  private void copyToEnd(Descriptor pipe, Sink target) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      for (int count = pipe.read(buffer); count > 0; count = pipe.read(buffer)) {
        remember(buffer, count);
        target.accept(buffer, count);
      }
    } catch (IOException e) {
      log.println("baton: guard: cannot read the command's output: " + e.getMessage());
    }
    target.accept(buffer, 0);
    pipe.close();
  }

  private synchronized void remember(byte[] bytes, int count) {
    for (int i = Math.max(0, count - KEPT_BYTES); i < count; i++) {
      tail[(int) (totalBytes++ % KEPT_BYTES)] = bytes[i];
    }
  }

  /** Waits until all output has been copied, and returns false after the timeout. */
  boolean awaitEnd(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      for (Thread thread : threads) {
        TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        if (thread.isAlive()) {
          return false;
        }
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the last lines that are not blank, oldest first. */
  synchronized List<String> lastLines() {
    int length = (int) Math.min(totalBytes, KEPT_BYTES);
    byte[] ordered = new byte[length];
    for (int i = 0; i < length; i++) {
      ordered[i] = tail[(int) ((totalBytes - length + i) % KEPT_BYTES)];
    }
    return excerpt(new String(ordered, UTF_8).lines().toList());
  }

  /** Returns the last lines as plain text. */
  static List<String> excerpt(List<String> output) {
    List<String> lines =
        output.stream().map(PlainText::of).filter(line -> !line.isEmpty()).toList();
    return lines.subList(Math.max(0, lines.size() - KEPT_LINES), lines.size());
  }
}
