package io.baton.agent.internal.lock;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockLostException;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.NamedLock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

/**
 * Makes the locks of a group reentrant, by tracking which thread holds which lock and how many
 * times. Each thread has its own claim, so the threads of one process wait in the same queue as
 * those of other processes.
 */
final class ThreadLocks {
  private record Owner(Thread thread, String name) {}

  /** One thread's hold on a lock. Only that thread accesses it. */
  private static final class Hold {
    final HeldLock grant;
    final int permits;

    /**
     * How many times the thread has acquired the lock in each mode. A mode is identified by its
     * number of permits, which is the maximum number of concurrent holders: 1 for a write lock, and
     * {@link LockRequest#SHARED} for a read lock.
     */
    final Map<Integer, Integer> holdCounts = new HashMap<>();

    Hold(HeldLock grant, int permits) {
      this.grant = grant;
      this.permits = permits;
      holdCounts.put(permits, 1);
    }
  }

  private final GroupLocks locks;
  private final Map<Owner, Hold> holds = new ConcurrentHashMap<>();

  ThreadLocks(GroupLocks locks) {
    this.locks = locks;
  }

  NamedLock of(LockRequest request) {
    return new Reentrant(request);
  }

  private final class Reentrant implements NamedLock {
    private final LockRequest request;

    Reentrant(LockRequest request) {
      this.request = request;
    }

    @Override
    public void lock() {
      if (!reenter()) {
        var unused = enter(locks.acquireUninterruptibly(request.waitTimeout(LockRequest.FOREVER)));
      }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
      var unused = tryLock(LockRequest.FOREVER);
    }

    @Override
    public boolean tryLock() {
      return reenter() || enter(locks.acquireUninterruptibly(request));
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
      return tryLock(Duration.ofNanos(Math.max(0, unit.toNanos(time))));
    }

    private boolean tryLock(Duration timeout) throws InterruptedException {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return reenter() || enter(locks.acquire(request.waitTimeout(timeout)));
    }

    private boolean reenter() {
      Hold hold = holds.get(owner());
      if (hold == null) {
        return false;
      }
      if (hold.permits > request.permits()) {
        throw new IllegalMonitorStateException(
            "cannot upgrade the read lock "
                + request.name()
                + " to a write lock; release it first");
      }
      hold.grant.assertValid();
      hold.holdCounts.merge(request.permits(), 1, Integer::sum);
      return true;
    }

    private boolean enter(Optional<HeldLock> grant) {
      grant.ifPresent(held -> holds.put(owner(), new Hold(held, request.permits())));
      return grant.isPresent();
    }

    @Override
    public void unlock() {
      Hold hold = requireHold();
      hold.holdCounts.computeIfPresent(
          request.permits(), (any, count) -> count > 1 ? count - 1 : null);
      if (!hold.holdCounts.isEmpty()) {
        return;
      }
      holds.remove(owner());
      boolean lost = !hold.grant.isValid();
      hold.grant.close();
      if (lost) {
        throw new LockLostException(request.name(), hold.grant.epoch());
      }
    }

    @Override
    @SuppressWarnings("deprecation") // heldLock() delegates to this released method
    public HeldLock held() {
      return requireHold().grant;
    }

    @Override
    public Condition newCondition() {
      throw new UnsupportedOperationException("distributed locks do not support conditions");
    }

    private Hold requireHold() {
      Hold hold = holds.get(owner());
      if (hold == null || !hold.holdCounts.containsKey(request.permits())) {
        throw new IllegalMonitorStateException(
            "lock " + request.name() + " is not held by the current thread");
      }
      return hold;
    }

    private Owner owner() {
      return new Owner(Thread.currentThread(), request.name());
    }
  }
}
