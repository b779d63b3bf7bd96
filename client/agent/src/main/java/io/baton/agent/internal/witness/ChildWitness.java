package io.baton.agent.internal.witness;

import io.baton.agent.internal.concurrent.AsyncLog;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a witness running as a child of the member's process. One thread starts the witness, copies
 * its output to the log, and restarts it if it exits. The secret travels through the witness's
 * standard input, whose end wakes the witness. Thread-safe.
 */
final class ChildWitness implements AutoCloseable {
  private static final long MIN_RESTART_MILLIS = 200;
  private static final long MAX_RESTART_MILLIS = 60_000;
  private static final long CLOSE_TIMEOUT_MILLIS = 1_000;

  private final @Nullable Path stateDirectory;
  private final AsyncLog log;
  private final Thread thread;

  /**
   * Orders the writes to the witness. They can block, so {@link #close} does not take this lock.
   */
  private final Object writeLock = new Object();

  private volatile Registration registration;
  private volatile @Nullable Process process;
  private volatile boolean closed;
  private long restartMillis = MIN_RESTART_MILLIS;

  ChildWitness(Registration registration, @Nullable Path stateDirectory, AsyncLog log) {
    this.registration = registration;
    this.stateDirectory = stateDirectory;
    this.log = log;
    thread = WitnessMain.startThread(this::keepRunning);
  }

  private void keepRunning() {
    while (!closed) {
      String problem;
      try {
        problem = "exited with code " + runOnce();
      } catch (IOException | RuntimeException e) {
        problem = "cannot run: " + e;
      }
      if (!closed) {
        log.warn(
            "the crash witness "
                + problem
                + "; restarting it in "
                + restartMillis
                + " ms. Until then, a crash is detected only after the TTL");
        var _ = Thread.interrupted(); // an interrupted thread would not park
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(restartMillis));
        restartMillis = Math.min(2 * restartMillis, MAX_RESTART_MILLIS);
      }
    }
  }

  private int runOnce() throws IOException {
    Path jar = WitnessLauncher.writeJar(stateDirectory);
    try {
      Process started = WitnessLauncher.start(jar, stateDirectory);
      process = started;
      try (BufferedReader output = started.inputReader()) {
        if (!closed) {
          send();
          output.lines().forEach(line -> logOutput(started, line));
        }
      } finally {
        started.destroyForcibly();
      }
      return started.waitFor();
    } catch (InterruptedException e) {
      throw new IOException("its thread was interrupted", e);
    } finally {
      Files.deleteIfExists(jar);
    }
  }

  private void logOutput(Process witness, String line) {
    String message = "crash witness (PID " + witness.pid() + "): " + line;
    boolean ready = line.startsWith(WitnessMain.WATCHING);
    if (ready) {
      restartMillis = MIN_RESTART_MILLIS;
    }
    if (ready && !line.contains(RouteCheck.PROBLEM)) {
      log.info(message);
    } else {
      log.warn(message);
    }
  }

  /** Sends the registration to the witness. May block if the witness is frozen. */
  void update(Registration next) {
    registration = next;
    send();
  }

  private void send() {
    synchronized (writeLock) {
      Process current = process;
      if (current != null) {
        try {
          current.getOutputStream().write(Registration.frame(registration.encode()));
          current.getOutputStream().flush();
        } catch (IOException e) {
          current.toHandle().destroyForcibly(); // its replacement gets the registration
        }
      }
    }
  }

  /** Kills the witness, and waits briefly until it is gone. */
  @Override
  public void close() {
    closed = true;
    Process current = process;
    if (current != null) {
      current.toHandle().destroyForcibly();
    }
    LockSupport.unpark(thread);
    try {
      thread.join(CLOSE_TIMEOUT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
