package io.baton.agent.internal.stuck;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * One round's view of the JVM's threads. Taking a stack stops the whole JVM for a moment, so a
 * round takes only a few, however many threads hang at once.
 */
final class Inspection {
  private static final int MAX_STOPS = 16;

  /** The JDK's locks that know their owner. Latches, semaphores and conditions have none. */
  static final String OWNED_LOCKS = "java.util.concurrent.locks.Reentrant";

  private int stops;

  /**
   * Returns the IDs of the thread and of the lock owners behind it, if they seem to end in a cycle.
   * Does not stop the JVM, so the result may be inconsistent.
   */
  List<Long> suspects(Thread thread) {
    if (!waitsForOwner(thread)) {
      return List.of();
    }
    try {
      return LockOwners.follow(thread.threadId());
    } catch (LinkageError | SecurityException e) { // the runtime lacks java.management
      return List.of();
    }
  }

  private static boolean waitsForOwner(Thread thread) {
    Thread.State state = thread.getState();
    Object blocker = state == Thread.State.WAITING ? LockSupport.getBlocker(thread) : null;
    return state == Thread.State.BLOCKED
        || (blocker != null && blocker.getClass().getName().startsWith(OWNED_LOCKS));
  }

  /**
   * Returns the suspects' cycle, or empty if there is none, or if it must wait for a later round.
   */
  Optional<WaitCycle> confirm(List<Long> suspects) {
    return stops++ < MAX_STOPS ? LockOwners.confirm(suspects) : Optional.empty();
  }

  /** Returns the thread's stack, or empty if this round has taken too many. */
  Optional<ThreadStack> stackOf(Thread thread) {
    return stops++ < MAX_STOPS ? Optional.of(ThreadStack.of(thread)) : Optional.empty();
  }
}
