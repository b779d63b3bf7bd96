package io.baton.jepsen.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A child process that can be killed, frozen and throttled. Children that are still running when
 * this JVM exits are killed. No other process is ever signalled. Thread-safe.
 */
public final class ChildProcess {
  /** Options for a JVM whose standard output is parsed. By default, its warnings go there too. */
  public static final List<String> JVM_WARNINGS_TO_STDERR =
      List.of("-Xlog:all=off", "-Xlog:all=warning:stderr");

  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
  private static final long EXIT_TIMEOUT_SECONDS = 30;

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "reaper"));
  }

  private final String name;
  private final Process process;
  private final Set<ProcessSuspension> freezes = new HashSet<>();
  private final List<ProcessThrottle> throttles = new ArrayList<>();
  private volatile long endNanos;

  private ChildProcess(String name, Process process) {
    this.name = name;
    this.process = process;
  }

  public static ChildProcess start(String name, ProcessBuilder command) {
    try {
      Process process = command.start();
      RUNNING.removeIf(ended -> !ended.isAlive());
      RUNNING.add(process);
      ChildProcess child = new ChildProcess(name, process);
      var _ = process.onExit().thenRun(() -> child.endNanos = System.nanoTime());
      return child;
    } catch (IOException e) {
      throw new UncheckedIOException(name + " could not be started", e);
    }
  }

  public Process process() {
    return process;
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /**
   * Sends SIGKILL directly, without starting a {@code kill} process, and waits for the process to
   * exit.
   */
  public void kill9() {
    process.destroyForcibly();
    awaitExit();
  }

  /** Sends SIGTERM without waiting for the process to exit. */
  public void terminate() {
    process.destroy();
  }

  /** Sends SIGTERM, waits for the process to exit, and returns its exit code. */
  public int stop() {
    terminate();
    return awaitExit();
  }

  /** Sends SIGINT, waits for the process to exit, and returns its exit code. */
  public int interrupt() {
    signal("INT");
    return awaitExit();
  }

  /** Returns the exit code, or empty if the process is still running. */
  public OptionalInt exitCode() {
    return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  /** Returns when the exit was detected, or the current time if the process is still running. */
  public long endNanos() {
    long end = endNanos;
    return end == 0 ? System.nanoTime() : end;
  }

  /** Waits up to 30 s for the process to exit, and returns its exit code. */
  public int awaitExit() {
    try {
      if (process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        return process.exitValue();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new IllegalStateException(name + " (pid " + process.pid() + ") did not exit");
  }

  /**
   * Freezes the process with SIGSTOP, unless it is already frozen. It stays frozen until all
   * suspensions are released.
   *
   * @throws IllegalStateException if the process has exited
   */
  public synchronized ProcessSuspension freeze() {
    if (!process.isAlive()) {
      throw new IllegalStateException(name + " is not running");
    }
    if (freezes.isEmpty()) {
      throttles.forEach(ProcessThrottle::pause);
      signal("STOP");
    }
    Freeze suspension = new Freeze();
    freezes.add(suspension);
    return suspension;
  }

  public synchronized boolean isFrozen() {
    return !freezes.isEmpty() && process.isAlive();
  }

  /** Releases all freezes and resumes the process with SIGCONT. */
  public synchronized void releaseAll() {
    if (!freezes.isEmpty()) {
      freezes.clear();
      resume();
    }
  }

  /** Lets the process run only a tenth of the time until the returned suspension is released. */
  public synchronized ProcessSuspension starve() {
    ProcessThrottle throttle = ProcessThrottle.start(process.pid());
    if (!freezes.isEmpty()) {
      throttle.pause();
    }
    throttles.add(throttle);
    return new Throttling(throttle);
  }

  private void resume() {
    if (process.isAlive()) {
      signal("CONT");
      throttles.forEach(ProcessThrottle::resume);
    }
  }

  private void signal(String signal) {
    if (!Signals.send(signal, process.pid()) && process.isAlive()) {
      throw new IllegalStateException("could not send SIG" + signal + " to " + name);
    }
  }

  private final class Freeze implements ProcessSuspension {
    @Override
    public void release() {
      synchronized (ChildProcess.this) {
        if (freezes.remove(this) && freezes.isEmpty()) {
          resume();
        }
      }
    }

    @Override
    public boolean runWhileFrozen(Runnable action) {
      synchronized (ChildProcess.this) {
        boolean frozen = freezes.contains(this) && process.isAlive();
        if (frozen) {
          action.run();
        }
        return frozen;
      }
    }
  }

  private final class Throttling implements ProcessSuspension {
    private final ProcessThrottle throttle;

    Throttling(ProcessThrottle throttle) {
      this.throttle = throttle;
    }

    @Override
    public void release() {
      synchronized (ChildProcess.this) {
        if (throttles.remove(throttle)) {
          throttle.stop();
          if (freezes.isEmpty() && process.isAlive()) {
            signal("CONT");
          }
        }
      }
    }

    /** Returns false, because a throttled process is never guaranteed to be stopped. */
    @Override
    public boolean runWhileFrozen(Runnable action) {
      return false;
    }
  }
}
