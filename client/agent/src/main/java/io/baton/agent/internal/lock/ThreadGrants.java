package io.baton.agent.internal.lock;

import io.baton.agent.Grant;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.lock.HeldLock;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells which grants the calling thread works under, in any agent of the process. The Spring
 * starter fences the thread's transactions by them, however the application has obtained them.
 */
public final class ThreadGrants {
  /** The claims that each thread has submitted. Any thread may close one, so they are weak. */
  private static final ThreadLocal<Set<LockGrant>> SUBMITTED =
      ThreadLocal.withInitial(() -> Collections.newSetFromMap(new WeakHashMap<>()));

  private static volatile Consumer<Grant> beforeLeaving = lock -> {};

  private ThreadGrants() {}

  /**
   * Returns the leases of the thread's tasks, and the exclusive locks and job runs that it
   * supervises, or has acquired and not released. Grants that have been lost are included, so that
   * a fence can reject them. A grant can appear more than once.
   */
  public static List<Grant> current() {
    return Stream.<Grant>concat(TaskGate.grantsOfCurrentThread(), submitted().stream())
        .filter(grant -> !(grant instanceof LockGrant lock) || lock.wasGrantedExclusively())
        .toList();
  }

  /** Returns whether the calling thread has acquired a lock of the group, and not released it. */
  public static boolean holdsLockIn(LockEngine group) {
    return submitted().stream().anyMatch(grant -> grant.isHeldIn(group));
  }

  /** Declares that a lock does not protect the work of the thread that has acquired it. */
  public static HeldLock detach(HeldLock lock) {
    if (lock instanceof LockGrant grant) {
      grant.detach();
    }
    return lock;
  }

  /**
   * Sets what runs on a thread just before it releases a lock, or returns from its supervised work.
   * The action must not throw.
   */
  public static void beforeLeaving(Consumer<Grant> action) {
    beforeLeaving = action;
  }

  static void leave(LockGrant lock) {
    beforeLeaving.accept(lock);
  }

  static void add(LockGrant claim) {
    SUBMITTED.get().add(claim);
  }

  /** Returns the calling thread's claims that have not been released or withdrawn. */
  static Set<LockGrant> submitted() {
    Set<LockGrant> claims = SUBMITTED.get();
    claims.removeIf(LockGrant::isDetached);
    return claims;
  }
}
