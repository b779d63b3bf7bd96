package io.baton.agent.internal.concurrent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadFactory;

/**
 * A stream of log lines that never blocks: each complete line goes to the target through a {@link
 * LogQueue}. {@link #flush} does not wait either. Thread-safe, and without lambdas, because the
 * crash witness uses it.
 */
public final class QueuedOutput extends OutputStream {
  private static final int CAPACITY = 4_096;

  private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
  private final OutputStream target;
  private final LogQueue queue;

  public QueuedOutput(OutputStream target) {
    this.target = target;
    queue =
        new LogQueue(CAPACITY, new DaemonThreads()) {
          @Override
          protected void reportDropped(String message) {
            new Line(("baton: " + message + "\n").getBytes(StandardCharsets.UTF_8)).run();
          }
        };
  }

  public LogQueue queue() {
    return queue;
  }

  @Override
  public synchronized void write(int next) {
    partialLine.write(next);
    if (next == '\n') {
      queue.submit(new Line(partialLine.toByteArray()));
      partialLine.reset();
    }
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      write(bytes[i]);
    }
  }

  private final class Line implements Runnable {
    private final byte[] bytes;

    Line(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public void run() {
      try {
        target.write(bytes);
        target.flush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static final class DaemonThreads implements ThreadFactory {
    @Override
    public Thread newThread(Runnable task) {
      Thread thread = new Thread(task, "baton-stderr");
      thread.setDaemon(true);
      return thread;
    }
  }
}
