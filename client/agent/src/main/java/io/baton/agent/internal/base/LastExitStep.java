package io.baton.agent.internal.base;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action after the JVM's last shutdown hook has returned, and before the JVM halts.
 *
 * <p>The JVM keeps one step for after the hooks, the deletions of {@link
 * java.io.File#deleteOnExit}, which begins by locking a class. A daemon thread holds that lock. The
 * action runs only on positive evidence: the thread that started the hooks has returned from the
 * code that did so, and is blocked in the last step. On a JVM that works differently, the action is
 * skipped, so the leases expire. The lock is given up at intervals, so no exit hangs on it.
 *
 * <p>No public API does the same. A signal handler runs before the hooks, and takes the role from
 * them. An ordinary hook cannot tell the other hooks from the application's threads.
 */
final class LastExitStep {
  private static final Duration POLL = Duration.ofMillis(5);
  private static final int POLLS_PER_SCAN = 40;

  /** The step whose action is running, during which the lock can no longer be given up. */
  private static volatile @Nullable LastExitStep acting;

  private final String className;
  private final long pollsPerBlindYield;
  private final CountDownLatch locked = new CountDownLatch(1);
  private volatile @Nullable Exit exit;

  /** The thread that started the hooks, and the class whose code it did that in. */
  private record Exit(Thread thread, String hookRunner) {}

  /**
   * Describes a JVM.
   *
   * @param className the class that the last step locks
   * @param maxDelay how long the lock may block a thread that a scan cannot see or recognize
   */
  LastExitStep(String className, Duration maxDelay) {
    this.className = className;
    this.pollsPerBlindYield = maxDelay.dividedBy(POLL);
  }

  static LastExitStep ofThisJvm() {
    return new LastExitStep("java.io.DeleteOnExitHook", Duration.ofSeconds(10));
  }

  /** Must be called directly by a hook's {@link Thread#start}. */
  void onHookStarted() {
    StackTraceElement[] frames = new Throwable().getStackTrace();
    if (frames.length > 2) {
      exit = new Exit(Thread.currentThread(), frames[2].getClassName());
    }
  }

  /**
   * Schedules the action. Must be called by that hook, before it returns.
   *
   * @param needed whether there still is a reason to wait
   */
  void runBefore(BooleanSupplier needed, Runnable action) {
    Exit begun = exit;
    try {
      Class<?> step = Class.forName(className, true, LastExitStep.class.getClassLoader());
      if (begun != null && needed.getAsBoolean()) {
        Runnable hold = () -> hold(step, begun, needed, action);
        awaitLock(Thread.ofPlatform().daemon().name("baton-close").start(hold));
      }
    } catch (ClassNotFoundException | InterruptedException e) {
      // The JVM exits without the action.
    }
  }

  /** A copy of this class in another class loader may hold the lock, and wait for this hook. */
  private void awaitLock(Thread holder) throws InterruptedException {
    boolean done = false;
    while (!done) {
      done = locked.await(500, TimeUnit.MILLISECONDS) || holder.getState() != Thread.State.RUNNABLE;
    }
  }

  private void hold(Class<?> step, Exit begun, BooleanSupplier needed, Runnable action) {
    synchronized (step) {
      locked.countDown();
      for (long polls = 1; !haveHooksReturned(begun); polls++) {
        if (!needed.getAsBoolean()) {
          return;
        }
        LockSupport.parkNanos(POLL.toNanos());
        if (polls % pollsPerBlindYield == 0 || (polls % POLLS_PER_SCAN == 0 && isWanted())) {
          yieldLock(step, begun);
        }
      }
      act(action);
    }
  }

  private void act(Runnable action) {
    acting = this;
    try {
      action.run();
    } finally {
      acting = null;
    }
  }

  /**
   * Returns whether a thread with this stack waits in {@code deleteOnExit} for an action to end.
   * Giving it the lock would also let the JVM halt, so the action must not wait for that thread.
   */
  static boolean blocks(StackTraceElement[] frames) {
    LastExitStep step = acting;
    return step != null && step.isInStep(frames);
  }

  private boolean haveHooksReturned(Exit begun) {
    if (begun.thread().getState() != Thread.State.BLOCKED) {
      return false;
    }
    StackTraceElement[] frames = begun.thread().getStackTrace();
    return isInStep(frames)
        && Arrays.stream(frames).noneMatch(each -> each.getClassName().equals(begun.hookRunner()));
  }

  private boolean isInStep(StackTraceElement[] frames) {
    return frames.length > 0 && frames[0].getClassName().equals(className);
  }

  /** Returns whether a thread waits in {@code deleteOnExit}, which needs the same lock. */
  private boolean isWanted() {
    return Thread.getAllStackTraces().values().stream().anyMatch(this::isInStep);
  }

  /** If the last hook returns within this moment, the JVM halts without the action. */
  @SuppressWarnings("WaitNotInLoop")
  private void yieldLock(Class<?> step, Exit begun) {
    try {
      if (!haveHooksReturned(begun)) {
        step.wait(1);
      }
    } catch (InterruptedException e) {
      // Only the end of the other hooks may end the wait for them.
    }
  }
}
