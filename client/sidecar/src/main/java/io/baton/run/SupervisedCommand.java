package io.baton.run;

import io.baton.agent.ForcedStopException;
import io.baton.run.core.Outcome;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.stuck.Instance;
import io.baton.run.stuck.Instance.Phase;
import io.baton.run.stuck.ProcessEvidence;
import java.io.IOException;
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

  private volatile UnaryOperator<Program> withWatchdog = UnaryOperator.identity();
  private volatile long startedAtNanos;
  private volatile boolean stopping;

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
    }
    if (guard.isKillingCommand()) {
      // The previous instance has exited just before its kill, which must not hit this one.
      kill();
    }
    try {
      exit = guard.startCommand(withWatchdog.apply(program), settings.maxDaemonAge());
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
      reason = "its time for a graceful stop was up";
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

  /** Begins a graceful stop, and does not wait for it. */
  public void sendStopSignal() {
    stopping = true;
    guard.stopCommand(settings.stop().signal());
    resume();
  }

  /** Continues the processes that a signal has stopped, because they would not react to a stop. */
  public void resume() {
    ProcessHandle.of(guard.pid()).stream()
        .flatMap(ProcessHandle::descendants)
        .flatMap(process -> ProcessInfo.of((int) process.pid()).stream())
        .filter(ProcessInfo::stopped)
        .forEach(process -> Descendants.signal(process, Signal.CONT));
  }

  /** Returns what an exit means for the supervisor. */
  public static Outcome outcomeOf(ProgramExit exit) {
    Outcome.Kind kind;
    if (exit.reason() == ProgramExit.Reason.LEASE_EXPIRED) {
      kind = Outcome.Kind.LEASE_EXPIRED;
    } else if (exit.wasKilledByBaton()
        || exit.status().isCausedBy(Signal.KILL)
        || exit.status().isCausedBy(Signal.TERM)) {
      kind = Outcome.Kind.KILLED;
    } else {
      kind = exit.isSuccess() ? Outcome.Kind.COMPLETED : Outcome.Kind.CRASHED;
    }
    return kind.because(exit.describe("the command"));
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
  public void offerWatchdog(UnaryOperator<Program> offered) {
    withWatchdog = offered;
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
}
