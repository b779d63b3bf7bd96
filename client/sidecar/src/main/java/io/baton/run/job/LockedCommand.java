package io.baton.run.job;

import io.baton.agent.Grant;
import io.baton.run.DelegatedWork;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardDeadline;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.KernelTimer;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a command so that none of its processes outlives a lock. If the lock is lost, the command
 * gets SIGTERM, and the guard kills it at the lock's last known deadline.
 *
 * <p>The command includes its background work. Daemons that have detached are killed when that has
 * ended.
 *
 * <p>One thread at a time may call {@link #run}. The other methods are thread-safe.
 */
public final class LockedCommand {
  private static final long REFRESH_MILLIS = 50;

  /** The time between SIGTERM and SIGKILL for a command that has exceeded its maximum run time. */
  public static final Duration KILL_DELAY = Duration.ofSeconds(10);

  private static final Duration NO_LIMIT = Duration.ofDays(36_500);

  private final GuardClient guard;
  private final GuardDeadline deadline;
  private final Program program;
  private final Consumer<String> log;
  private volatile boolean running;
  private volatile boolean stopped;
  private volatile boolean timedOut;

  public LockedCommand(GuardClient guard, Program program, Consumer<String> log) {
    this.guard = guard;
    this.deadline = new GuardDeadline(guard);
    this.program = program;
    this.log = log;
  }

  /**
   * Runs the command. However this method ends, all of the command's processes are gone by then, so
   * the caller may release the lock.
   *
   * @param variables added to the command's environment
   * @return the command's exit, or empty if the lock was lost first
   * @throws IOException if the command cannot be started
   * @throws InterruptedException if the thread is interrupted, or {@link #stop} was called earlier
   */
  public Optional<ProgramExit> run(Map<String, String> variables, Grant lock)
      throws IOException, InterruptedException {
    return run(variables, lock, Optional.empty());
  }

  /**
   * Like {@link #run(Map, Grant)}, but sends SIGTERM after a maximum run time, and lets the guard
   * kill the command {@link #KILL_DELAY} later. See {@link #hasTimedOut}.
   */
  Optional<ProgramExit> run(
      Map<String, String> variables, Grant lock, Optional<Duration> maxRunTime)
      throws IOException, InterruptedException {
    long stopAtNanos = KernelTimer.nowNanos() + maxRunTime.orElse(NO_LIMIT).toNanos();
    RunGrant grant = new RunGrant(lock, stopAtNanos + KILL_DELAY.toNanos());
    timedOut = false;
    if (stopped) {
      throw new RunInterruptedException("stopped before the command had started");
    }
    if (!deadline.begin(grant, null)) {
      return Optional.empty();
    }
    Map<String, String> all = new HashMap<>(program.variables());
    all.putAll(variables);
    running = true;
    try {
      return supervise(
          guard.startDirect(new Program(program.arguments(), all)), grant, stopAtNanos);
    } catch (IOException e) {
      if (!grant.isValid()) {
        return Optional.empty();
      }
      throw e;
    } finally {
      guard.killCommand();
      deadline.closeAll();
      running = false;
    }
  }

  private Optional<ProgramExit> supervise(
      CompletableFuture<ProgramExit> pending, RunGrant grant, long stopAtNanos)
      throws InterruptedException {
    CountDownLatch exited = new CountDownLatch(1);
    var _ = pending.whenComplete((exit, failure) -> exited.countDown());
    boolean lost = false;
    boolean signalled = false;
    while (!awaitExit(exited, grant)) {
      timedOut |= !lost && KernelTimer.nowNanos() >= stopAtNanos;
      lost |= deadline.enforce() || grant.lost;
      if ((lost || stopped || timedOut) && !signalled) {
        signalled = true;
        guard.stopCommand(Signal.TERM);
      }
    }
    ProgramExit exit = pending.join();
    if (exit.reason() == ProgramExit.Reason.GUARD_DIED) {
      log.accept(exit.describe("the command"));
    }
    if (signalled || exit.wasKilledByBaton()) {
      DelegatedWork.find(program.arguments())
          .ifPresent(work -> log.accept(work.describe() + ", where it may still be running"));
    }
    return lost || exit.reason() == ProgramExit.Reason.LEASE_EXPIRED
        ? Optional.empty()
        : Optional.of(exit);
  }

  /** The agent interrupts a run that is lost, but the command has until the deadline to stop. */
  private static boolean awaitExit(CountDownLatch exited, Grant grant) throws InterruptedException {
    try {
      return exited.await(REFRESH_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      if (grant.isValid()) {
        throw e;
      }
      return false;
    }
  }

  /** A lock for one run. It ends at the run's time limit, and stays lost once it was lost. */
  private static final class RunGrant implements Grant {
    private final Grant lock;
    private final long endNanos;
    private boolean lost;

    RunGrant(Grant lock, long endNanos) {
      this.lock = lock;
      this.endNanos = endNanos;
    }

    @Override
    public String resource() {
      return lock.resource();
    }

    @Override
    public long epoch() {
      return lock.epoch();
    }

    @Override
    public Duration remaining() {
      long leftNanos = Math.min(endNanos - KernelTimer.nowNanos(), lock.remaining().toNanos());
      lost |= leftNanos <= 0;
      return lost ? Duration.ZERO : Duration.ofNanos(leftNanos);
    }
  }

  /** Sends SIGTERM to a running command, and prevents further runs. Does not wait. */
  public void stop() {
    stopped = true;
  }

  /** Returns whether {@link #stop} has been called. */
  boolean isStopped() {
    return stopped;
  }

  /** Returns whether the latest command was stopped because of its maximum run time. */
  public boolean hasTimedOut() {
    return timedOut;
  }

  /** Returns whether a call of {@link #run} is in progress. */
  public boolean isRunning() {
    return running;
  }
}
