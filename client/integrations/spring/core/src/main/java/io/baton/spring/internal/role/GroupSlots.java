package io.baton.spring.internal.role;

import io.baton.agent.Lease;
import io.baton.agent.OpeningTask;
import io.baton.agent.health.Work;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.GrantScope;
import io.baton.spring.internal.TransactionFencing;
import io.baton.spring.internal.role.RoleMethods.RoleMethod;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves one slot of a sharded group: claims the slot's fence, which shuts out its previous holder,
 * and calls the group's {@code @PerSlot} method. Thread-safe.
 */
final class GroupSlots implements OpeningTask {
  private final Supplier<TransactionFencing> fencing;
  private volatile @Nullable RoleMethod method;

  // Guarded by this object's monitor.
  private final Map<Thread, Lease> serving = new HashMap<>();
  private final Set<Thread> interruptedByRefresh = new HashSet<>();
  private boolean refreshing;

  GroupSlots(Supplier<TransactionFencing> fencing) {
    this.fencing = fencing;
  }

  /** Sets the method. Without one, a slot only admits the work of {@code OwnedSlots}. */
  void setMethod(@Nullable RoleMethod found) {
    method = found;
  }

  @Override
  public void run(Lease lease, Runnable open) throws Exception {
    fencing.get().claim(FencingToken.of(lease), /* failFast= */ false);
    RoleMethod perSlot = method;
    if (perSlot == null || !perSlot.takes(Runnable.class)) {
      open.run();
    }
    if (perSlot == null) {
      Work.Scope idle = Work.idle();
      try (idle) {
        new CountDownLatch(1).await(); // until the agent interrupts the thread
      }
      return;
    }
    // A method that opens its slot starts again through the agent, which first closes the slot.
    boolean refreshed;
    do {
      refreshed = serve(perSlot, lease, open);
    } while (refreshed
        && !perSlot.takes(Runnable.class)
        && lease.isValid()
        && !lease.isReleaseRequested());
  }

  /** Calls the method, and returns whether a refresh of its bean has ended the call. */
  private boolean serve(RoleMethod perSlot, Lease lease, Runnable open) throws Exception {
    Exception failure = null;
    boolean refreshed;
    enter(lease);
    GrantScope scope = GrantScope.enter(lease);
    try (scope) {
      perSlot.call(perSlot.resolveBean(), lease, open);
    } catch (UndeclaredThrowableException e) {
      failure = e.getCause() instanceof Exception checked ? checked : e;
    } catch (RuntimeException e) {
      failure = e;
    } finally {
      refreshed = exit();
    }
    if (failure != null && !refreshed) {
      throw failure;
    }
    return refreshed;
  }

  private synchronized void enter(Lease lease) throws InterruptedException {
    while (refreshing) {
      wait();
    }
    serving.put(Thread.currentThread(), lease);
  }

  private synchronized boolean exit() {
    serving.remove(Thread.currentThread());
    notifyAll();
    boolean refreshed = interruptedByRefresh.remove(Thread.currentThread());
    if (refreshed) {
      Thread.interrupted();
    }
    return refreshed;
  }

  /** Interrupts the calls on a bean, and waits for them for as long as a handover would. */
  synchronized void beforeRefresh(String bean) {
    RoleMethod perSlot = method;
    if (perSlot == null || !perSlot.bean().equals(bean)) {
      return;
    }
    refreshing = true;
    interruptedByRefresh.addAll(serving.keySet());
    serving.keySet().forEach(Thread::interrupt);
    Duration limit =
        serving.values().stream().map(Lease::demoteDeadline).findAny().orElse(Duration.ZERO);
    long deadline = System.nanoTime() + limit.toNanos();
    try {
      while (!serving.isEmpty() && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Lets the slots continue with the bean's new object. */
  synchronized void afterRefresh() {
    refreshing = false;
    notifyAll();
  }
}
