package io.baton.run.job;

import io.baton.run.DelegatedWork;
import io.baton.run.guard.Containment;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardMonitor;
import io.baton.run.guard.GuardReports;
import io.baton.run.guard.Program;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A member's guards. A guard runs one command at a time, so there are as many as commands run at
 * once. A guard is a JVM, so it is reused. Thread-safe.
 */
public final class CommandRunners implements AutoCloseable {
  /** Many commands end in less time than a new guard needs to start. */
  private static final long WAIT_MILLIS = 100;

  /** Keeps the guards of commands that run every minute. */
  private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(90);

  private final InheritedEnvironment inheritance;
  private final Containment containment;
  private final Consumer<String> log;
  private final GuardReports reports = new GuardReports();
  private final Set<Runner> all = ConcurrentHashMap.newKeySet();

  /** The most recently used runner is first. */
  private final BlockingDeque<Runner> idle = new LinkedBlockingDeque<>();

  private volatile boolean stopped;

  /** Starts the first guard. */
  CommandRunners(InheritedEnvironment inheritance, Containment containment, Consumer<String> log)
      throws IOException, InterruptedException {
    this.inheritance = inheritance;
    this.containment = containment;
    this.log = log;
    start().close();
  }

  /** The exclusive use of one guard, until it is closed. */
  public final class Runner implements AutoCloseable {
    private final GuardClient guard;
    private final GuardMonitor monitor;
    private volatile @Nullable LockedCommand command;
    private volatile long idleSinceNanos;

    private Runner(GuardClient guard) {
      this.guard = guard;
      this.monitor = new GuardMonitor(guard, log);
    }

    /** Returns the command that runs a program in this guard. It replaces any earlier one. */
    public LockedCommand command(Program program) {
      DelegatedWork.find(program.arguments()).ifPresent(_ -> reports.disable());
      LockedCommand next = new LockedCommand(guard, program, log);
      command = next;
      if (stopped) {
        next.stop();
      }
      return next;
    }

    private boolean isRunning() {
      LockedCommand current = command;
      return current != null && current.isRunning();
    }

    private void stop() {
      LockedCommand current = command;
      if (current != null) {
        current.stop();
      }
    }

    @Override
    public void close() {
      command = null;
      idleSinceNanos = System.nanoTime();
      idle.addFirst(this);
    }
  }

  /**
   * Returns an idle runner, or else a new one.
   *
   * @throws IOException if its guard cannot be started
   */
  public Runner take() throws IOException, InterruptedException {
    Runner runner = idle.pollFirst(WAIT_MILLIS, TimeUnit.MILLISECONDS);
    return runner != null ? runner : start();
  }

  private Runner start() throws IOException, InterruptedException {
    try {
      Runner runner = new Runner(new GuardClient(inheritance, containment, "", log));
      reports.add(runner.guard);
      all.add(runner);
      return runner;
    } catch (IOException e) {
      throw containment.explain(e);
    }
  }

  /** Monitors the guards, and ends one that is surplus. Call it once a second, from one thread. */
  void maintain() {
    all.forEach(runner -> runner.monitor.run());
    GuardClient.reapAdoptedProcesses();
    Runner oldest = idle.peekLast();
    if (oldest != null
        && idle.size() > 1
        && System.nanoTime() - oldest.idleSinceNanos > MAX_IDLE_NANOS
        && idle.remove(oldest)) {
      all.remove(oldest);
      reports.remove(oldest.guard);
      oldest.guard.close();
    }
  }

  GuardReports reports() {
    return reports;
  }

  /** Returns whether any command is running. */
  boolean isRunning() {
    return all.stream().anyMatch(Runner::isRunning);
  }

  /** Sends a signal to the main process of each running command. */
  void forward(Signal signal) {
    all.stream().filter(Runner::isRunning).forEach(runner -> runner.guard.forward(signal));
  }

  /** Sends SIGTERM to the running commands, and prevents further runs. Does not wait. */
  void stop() {
    stopped = true;
    all.forEach(Runner::stop);
  }

  @Override
  public void close() {
    List.copyOf(all).forEach(runner -> runner.guard.close());
  }
}
