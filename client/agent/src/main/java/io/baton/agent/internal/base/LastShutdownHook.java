package io.baton.agent.internal.base;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Closes the agents of a process when the JVM shuts down, by default after all other shutdown hooks
 * have returned. Until then an application's hook can use its role, its locks and the agent, and no
 * successor starts beside it. Thread-safe.
 *
 * <p>The JVM runs hooks concurrently, and has no API to order them. But it keeps one step for after
 * the last hook, the deletions of {@link java.io.File#deleteOnExit}, which begins by locking a
 * class. This hook starts a thread that holds that lock. Once the exiting thread blocks on it,
 * every hook has returned, and the JVM cannot halt until the agents are closed.
 *
 * <p>On a JVM that works differently, the process exits without closing its agents. That is safe:
 * their leases then expire.
 */
public final class LastShutdownHook extends Thread {
  /** When a participant is closed at the JVM's shutdown. */
  public enum Timing {
    NEVER,
    /** Beside the other hooks, one of which may wait for the participant's work to stop. */
    AT_ONCE,
    AFTER_OTHER_HOOKS
  }

  /** What the hook closes. */
  public interface Participant {
    /** Called on the thread that exits the JVM. Must not block. */
    void onExit();

    /** Begins to close, so that all participants close at the same time. */
    void begin();

    /** Waits for the close to end. */
    void close();
  }

  private static final String LAST_STEP = "java.io.DeleteOnExitHook";
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final int POLLS_PER_SCAN = 40;

  /** A scan cannot see virtual threads, so they get the lock at this interval. */
  private static final int POLLS_PER_BLIND_YIELD = 2_000;

  private static final Map<Participant, Timing> PARTICIPANTS = new LinkedHashMap<>();
  private static @Nullable LastShutdownHook registered;

  private final Semaphore locked = new Semaphore(0);
  private Thread exiting = this;

  private LastShutdownHook() {
    super(null, null, "baton-shutdown", 0, false);
  }

  /** Has the participant closed at the JVM's shutdown, unless it is removed before. */
  public static synchronized void add(Participant participant, Timing timing) {
    if (timing == Timing.NEVER) {
      return;
    }
    PARTICIPANTS.put(participant, timing);
    if (registered == null) {
      LastShutdownHook hook = new LastShutdownHook();
      try {
        Runtime.getRuntime().addShutdownHook(hook);
        registered = hook;
      } catch (IllegalStateException shuttingDown) {
        // An agent that a hook has started is for that hook to close.
      }
    }
  }

  /** Removes a participant. The hook goes with the last one, so that it pins no class loader. */
  public static synchronized void remove(Participant participant) {
    if (PARTICIPANTS.remove(participant) != null && PARTICIPANTS.isEmpty() && registered != null) {
      try {
        Runtime.getRuntime().removeShutdownHook(registered);
        registered = null;
      } catch (IllegalStateException shuttingDown) {
        // The hook is running, and will find nothing to close.
      }
    }
  }

  private static synchronized List<Participant> participants() {
    return List.copyOf(PARTICIPANTS.keySet());
  }

  private static synchronized List<Participant> participants(Timing timing) {
    return participants().stream().filter(each -> PARTICIPANTS.get(each) == timing).toList();
  }

  private static void close(List<Participant> open) {
    open.forEach(Participant::begin);
    open.forEach(Participant::close);
  }

  /** The JVM calls this on the thread that goes on to wait for the hooks, and then halts. */
  @Override
  public void start() {
    exiting = currentThread();
    try {
      participants().forEach(Participant::onExit);
    } finally {
      super.start();
    }
  }

  @Override
  public void run() {
    close(participants(Timing.AT_ONCE));
    Class<?> lastStep;
    try {
      lastStep = Class.forName(LAST_STEP, true, null);
    } catch (ClassNotFoundException otherJvm) {
      return;
    }
    Thread.ofPlatform().daemon().name("baton-close").start(() -> closeBefore(lastStep));
    locked.acquireUninterruptibly();
  }

  private void closeBefore(Class<?> lastStep) {
    synchronized (lastStep) {
      locked.release();
      for (long polls = 1; !isBlockedInLastStep(exiting); polls++) {
        if (participants(Timing.AFTER_OTHER_HOOKS).isEmpty()) {
          return;
        }
        LockSupport.parkNanos(POLL_NANOS);
        if (polls % POLLS_PER_BLIND_YIELD == 0 || (polls % POLLS_PER_SCAN == 0 && isWanted())) {
          yieldLock(lastStep);
        }
      }
      close(participants(Timing.AFTER_OTHER_HOOKS));
    }
  }

  private static boolean isBlockedInLastStep(Thread thread) {
    return thread.getState() == State.BLOCKED && isInLastStep(thread.getStackTrace());
  }

  private static boolean isInLastStep(StackTraceElement[] frames) {
    return frames.length > 0 && frames[0].getClassName().equals(LAST_STEP);
  }

  /** Returns whether a thread waits in {@code deleteOnExit}, which needs the same lock. */
  private boolean isWanted() {
    Map<Thread, StackTraceElement[]> threads = getAllStackTraces();
    return threads.values().stream().anyMatch(LastShutdownHook::isInLastStep);
  }

  /** If the last hook returns within this moment, the JVM halts without the close. */
  @SuppressWarnings("WaitNotInLoop")
  private void yieldLock(Class<?> lastStep) {
    try {
      if (!isBlockedInLastStep(exiting)) {
        lastStep.wait(1);
      }
    } catch (InterruptedException e) {
      // Only the end of the other hooks may end the wait for them.
    }
  }
}
