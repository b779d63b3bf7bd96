package io.baton.jepsen.kubernetes.node;

import java.io.IOException;
import java.time.Duration;

/** Runs tasks in daemon threads, and prints their failures. */
final class Background {
  /** A task that may block. */
  interface Task {
    void run() throws IOException, InterruptedException;
  }

  private Background() {}

  static Thread start(String name, Task task) {
    Thread thread = new Thread(() -> attempt(name, task), name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Runs a reconciliation until the process exits. The next run retries what has failed. */
  static void repeat(String name, Duration interval, Task task) {
    start(
        name,
        () -> {
          while (true) {
            attempt(name, task);
            Thread.sleep(interval.toMillis());
          }
        });
  }

  static void attempt(String name, Task task) {
    try {
      task.run();
    } catch (IOException | RuntimeException e) {
      System.err.println(name + ": " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
