package io.baton.run;

import io.baton.agent.ForcedStopException;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.stuck.ProcessEvidence;
import io.baton.run.stuck.WatchedProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the supervised command. At most one instance of the command runs at a time, and
 * it counts as running until all of its processes have exited. One thread at a time may start, stop
 * or await it, and any thread may watch it.
 */
public final class SupervisedCommand implements WatchedProgram {
  /** The instance number that no instance has. */
  public static final long NOT_RUNNING = 0;

  private final RunSettings settings;
  private final GuardClient guard;
  private final CommandMetrics metrics;

  /** The exit of the latest instance; null before the first start. */
  private volatile @Nullable CompletableFuture<ProgramExit> exit;

  /** The number of the latest instance. It is raised before {@link #exit} is replaced. */
  private final AtomicLong instance = new AtomicLong();

  private volatile UnaryOperator<Program> watchdog = UnaryOperator.identity();
  private volatile long startedAtNanos;
  private volatile boolean stopping;
  private volatile boolean unhealthy;

  public SupervisedCommand(RunSettings settings, GuardClient guard, CommandMetrics metrics) {
    this.settings = settings;
    this.guard = guard;
    this.metrics = metrics;
  }

  public boolean isRunning() {
    CompletableFuture<ProgramExit> latest = exit;
    return latest != null && !latest.isDone();
  }

  /** Returns whether the instance with this number is running. */
  public boolean isRunning(long number) {
    return isRunning() && instance.get() == number;
  }

  /** Returns whether any instance has been started. */
  public boolean wasStarted() {
    return exit != null;
  }

  /** Returns the number of the running instance, or {@link #NOT_RUNNING}. */
  public long runningInstance() {
    return isRunning() ? instance.get() : NOT_RUNNING;
  }

  /** Starts a new instance, after killing one that is still running. */
  public void start(LeaseEnvironment environment) throws IOException, InterruptedException {
    start(new Program(settings.command(), environment.variables()));
  }

  /** Starts a new instance through a program that executes the command. */
  public void start(Program program) throws IOException, InterruptedException {
    if (isRunning()) {
      kill();
    }
    synchronized (this) {
      instance.incrementAndGet();
      startedAtNanos = System.nanoTime();
      stopping = false;
      unhealthy = false;
    }
    if (guard.isKillingCommand()) {
      // The previous instance has exited just before its kill, which must not hit this one.
      kill();
    }
    try {
      exit = guard.startCommand(watchdog.apply(program), settings.maxDaemonAge());
    } catch (InterruptedException e) {
      kill();
      throw e;
    }
    metrics.onStart();
  }

  /** Returns the exit of the latest instance. */
  public CompletableFuture<ProgramExit> latestExit() {
    CompletableFuture<ProgramExit> latest = exit;
    if (latest == null) {
      throw new IllegalStateException("the command was never started");
    }
    return latest;
  }

  /** Waits until the latest instance has exited. */
  public ProgramExit awaitExit() throws InterruptedException {
    return awaitExit(MonotonicDeadline.NONE).orElseThrow();
  }

  /** Waits until the latest instance has exited, and returns empty after the deadline. */
  public Optional<ProgramExit> awaitExit(MonotonicDeadline deadline) throws InterruptedException {
    try {
      return Optional.of(latestExit().get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the guard sent no exit status", e);
    }
  }

  /**
   * Keeps the command running briefly before it is stopped. Load balancers learn of the handover at
   * the same time as this member, and may still send a few requests.
   */
  public void linger(MonotonicDeadline deadline) {
    try {
      if (isRunning()) {
        var _ = awaitExit(deadline.atMost(settings.stop().linger()));
      }
    } catch (InterruptedException handoverWasForced) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Sends the stop signal, and returns when all processes are gone.
   *
   * @throws ForcedStopException if the command failed while it was stopping, or if its processes
   *     had to be killed. They are killed at the deadline, when the lease expires, and when this
   *     thread is interrupted.
   */
  public void stop(MonotonicDeadline deadline) {
    if (!isRunning()) {
      return;
    }
    sendStopSignal();
    Optional<ProgramExit> stopped;
    String reason = "it had not stopped in time after " + settings.stop().signal();
    try {
      stopped = awaitExit(deadline);
    } catch (InterruptedException handoverWasForced) {
      stopped = Optional.empty();
      reason = "its graceful stop was interrupted";
    }
    if (stopped.isEmpty()) {
      kill();
      throw new ForcedStopException("the command was killed because " + reason);
    }
    requireNotKilled();
    ProgramExit last = stopped.get();
    if (!last.isSuccess() && !last.status().isCausedBy(settings.stop().signal())) {
      throw new ForcedStopException("during its stop, " + last.describe("the command"));
    }
  }

  /**
   * Throws a {@link ForcedStopException} if the command was killed because the lease expired or the
   * guard died.
   */
  public void requireNotKilled() {
    CompletableFuture<ProgramExit> latest = exit;
    if (latest != null && latest.isDone() && latest.join().wasKilledByBaton()) {
      throw new ForcedStopException(latest.join().describe("the command"));
    }
  }

  /** Returns whether the guard has enforced the lease's deadline, and so starts nothing. */
  public boolean hasLeaseExpired() {
    return guard.hasExpired();
  }

  /** Begins a graceful stop, and does not wait for it. */
  public void sendStopSignal() {
    stopping = true;
    guard.stopCommand(settings.stop().signal());
  }

  /** Kills all processes, and returns when they are gone, even if interrupted. */
  public void kill() {
    guard.killCommand();
    CompletableFuture<ProgramExit> latest = exit;
    if (latest != null) {
      var _ = latest.join();
    }
  }

  @Override
  public void offer(UnaryOperator<Program> offered) {
    watchdog = offered;
  }

  @Override
  public synchronized Optional<Instance> instance() {
    Phase unkilled = stopping ? Phase.STOPPING : Phase.RUNNING;
    return isRunning()
        ? Optional.of(
            new Instance(startedAtNanos, guard.isKillingCommand() ? Phase.KILLING : unkilled))
        : Optional.empty();
  }

  @Override
  public List<Integer> processes() {
    int guardPid = guard.pid();
    return guardPid == 0 ? List.of() : ProcessEvidence.childrenOf(guardPid);
  }

  /** Only ends the instance. The {@link CommandKeeper} starts the next one, as after a crash. */
  @Override
  public synchronized boolean restart(Instance expected, Duration grace) {
    if (!instance().equals(Optional.of(expected))) {
      return false;
    }
    unhealthy = true;
    sendStopSignal();
    long number = instance.get();
    CompletableFuture.delayedExecutor(grace.toNanos(), TimeUnit.NANOSECONDS)
        .execute(() -> killIfRunning(number));
    return true;
  }

  private synchronized void killIfRunning(long number) {
    if (isRunning(number)) {
      guard.beginKillingCommand();
    }
  }

  /** Returns whether {@link #restart} has ended the latest instance, whatever its exit status. */
  public boolean wasEndedAsUnhealthy() {
    return unhealthy;
  }
}
