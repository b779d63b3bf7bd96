package io.baton.agent.internal.stuck;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows a thread's wait from each lock to its owner. This is the only class that needs {@code
 * java.management}. It knows nothing about virtual threads.
 *
 * <p>{@code findDeadlockedThreads} would stop the JVM to examine all threads, and it also reports
 * waits that time out.
 */
final class LockOwners {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final long NONE = -1;
  private static final int MAX_THREADS = 64;
  private static final int MAX_FRAMES = 256;

  private LockOwners() {}

  /** See {@link Inspection#suspects}. */
  static List<Long> follow(long threadId) {
    List<Long> path = new ArrayList<>();
    for (long id = threadId; !path.contains(id); id = awaitedOwner(THREADS.getThreadInfo(id))) {
      if (id == NONE || path.size() == MAX_THREADS) {
        return List.of();
      }
      path.add(id);
    }
    return path;
  }

  /** Looks at all threads of the path at one instant, and returns their cycle if it is real. */
  static Optional<WaitCycle> confirm(List<Long> path) {
    ThreadInfo[] threads =
        THREADS.getThreadInfo(path.stream().mapToLong(Long::longValue).toArray(), MAX_FRAMES);
    int last = threads.length - 1;
    for (int i = 0; i < last; i++) {
      if (awaitedOwner(threads[i]) != path.get(i + 1)) {
        return Optional.empty();
      }
    }
    int cycleStart = path.indexOf(awaitedOwner(threads[last]));
    if (cycleStart < 0) {
      return Optional.empty();
    }
    return Optional.of(
        new WaitCycle(
            Arrays.stream(threads)
                .map(each -> new ThreadStack(each.getThreadName(), each.getStackTrace()))
                .toList(),
            Arrays.stream(threads).skip(cycleStart).allMatch(LockOwners::ignoresInterrupts)));
  }

  /** Returns the owner of the lock that the thread awaits without a timeout, if there is one. */
  private static long awaitedOwner(@Nullable ThreadInfo thread) {
    return thread == null || thread.getThreadState() == Thread.State.TIMED_WAITING
        ? NONE
        : thread.getLockOwnerId();
  }

  private static boolean ignoresInterrupts(ThreadInfo thread) {
    return thread.getThreadState() == Thread.State.BLOCKED
        || (thread.getLockInfo().getClassName().startsWith(Inspection.OWNED_LOCKS)
            && Arrays.stream(thread.getStackTrace())
                .takeWhile(ThreadStack::isJdk)
                .noneMatch(frame -> frame.getMethodName().endsWith("Interruptibly")));
  }
}
