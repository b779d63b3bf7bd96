package io.baton.run.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.run.os.Descriptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Copies a program's output to the guard's output, and keeps its last lines for the cluster's
 * history. Each pipe is read to its end on a thread of its own, so the program never gets SIGPIPE,
 * and a blocked log never delays the guard.
 */
final class OutputRelay {
  private static final int KEPT_BYTES = 2_048;
  private static final int KEPT_LINES = 5;
  private static final int BUFFER_BYTES = 16_384;

  /** The default capacity of a pipe. */
  private static final int PIPE_BYTES = 65_536;

  private static final Pattern FATAL = Pattern.compile("\\b(FATAL|PANIC)\\b");

  /** Receives the bytes of a pipe, and finally a count of 0. */
  interface Sink {
    void accept(byte[] bytes, int count);
  }

  private final GuardLog log;
  private final List<Thread> threads = new ArrayList<>();
  private final List<Copier> copiers = new ArrayList<>();
  private final byte[] tail = new byte[KEPT_BYTES];
  private long totalBytes;

  OutputRelay(GuardLog log) {
    this.log = log;
  }

  /** Starts to read a pipe, and closes the pipe at the end of its input. */
  void copy(Descriptor pipe, Sink target) {
    Copier copier = new Copier(pipe, target);
    Thread thread = new Thread(copier, "baton-output");
    thread.setDaemon(true);
    thread.start();
    threads.add(thread);
    copiers.add(copier);
  }

  /**
   * Reads what an exited program has left in pipes whose sinks are blocked, so that {@link
   * #lastLines} has the end of its output. The sinks get those bytes later. Does not block.
   */
  void readAhead() {
    copiers.forEach(Copier::readAhead);
  }

  /** Copies one pipe. Another thread may read the pipe only while this one is in the sink. */
  private final class Copier implements Runnable {
    private final Descriptor pipe;
    private final Sink target;
    private final ByteArrayOutputStream ahead = new ByteArrayOutputStream();
    private boolean inSink;

    Copier(Descriptor pipe, Sink target) {
      this.pipe = pipe;
      this.target = target;
    }

    @Override
    public void run() {
      byte[] buffer = new byte[BUFFER_BYTES];
      try {
        for (int count = pipe.read(buffer); count > 0; count = pipe.read(buffer)) {
          enterSink(buffer, count);
          target.accept(buffer, count);
          for (byte[] rest = takeAhead(); rest.length > 0; rest = takeAhead()) {
            target.accept(rest, rest.length);
          }
        }
      } catch (IOException e) {
        logFailure(e);
      }
      target.accept(buffer, 0);
      pipe.close();
    }

    private synchronized void enterSink(byte[] bytes, int count) {
      remember(bytes, count);
      inSink = true;
    }

    private synchronized byte[] takeAhead() {
      byte[] bytes = ahead.toByteArray();
      ahead.reset();
      inSink = bytes.length > 0;
      return bytes;
    }

    synchronized void readAhead() {
      try {
        if (inSink && pipe.isReadable()) {
          byte[] buffer = new byte[PIPE_BYTES];
          int count = pipe.read(buffer);
          remember(buffer, count);
          ahead.write(buffer, 0, count);
        }
      } catch (IOException e) {
        logFailure(e);
      }
    }

    private void logFailure(IOException failure) {
      log.println("baton: guard: cannot read the command's output: " + failure.getMessage());
    }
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

  /** Returns the last lines, or slightly earlier ones if a shutdown has followed a fatal error. */
  static List<String> excerpt(List<String> output) {
    List<String> lines =
        output.stream().map(PlainText::of).filter(line -> !line.isEmpty()).toList();
    int start = Math.max(0, lines.size() - KEPT_LINES);
    for (int i = lines.size() - 1; i >= Math.max(0, start - KEPT_LINES); i--) {
      if (FATAL.matcher(lines.get(i)).find()) {
        start = Math.min(start, i);
        break;
      }
    }
    return lines.subList(start, Math.min(start + KEPT_LINES, lines.size()));
  }
}
