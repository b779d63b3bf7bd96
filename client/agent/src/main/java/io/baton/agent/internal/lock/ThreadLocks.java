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
import org.jspecify.annotations.Nullable;

/**
 * Makes the locks of a group reentrant, by tracking which thread holds which lock and how many
 * times. Each thread has its own claim, so the threads of one process wait in the same queue as
 * those of other processes.
 */
final class ThreadLocks {

  /** One thread's hold on a lock. Only that thread accesses it. */
  private static final class Hold {
    final HeldLock grant;
    final int permits;

    /** How many times the thread has acquired the lock, for writing and for reading. */
    final int[] counts = new int[2];

    Hold(HeldLock grant, int permits) {
      this.grant = grant;
      this.permits = permits;
    }
  }

  private final GroupLocks locks;

  /**
   * Each thread's holds by name. Unlocking does not allocate, so a full heap leaves no hold behind.
   */
  private final Map<Thread, Map<String, Hold>> holds = new ConcurrentHashMap<>();

  ThreadLocks(GroupLocks locks) {
    this.locks = locks;
  }

  NamedLock of(LockRequest request) {
    return new Reentrant(request);
  }

  private final class Reentrant implements NamedLock {
    private final LockRequest request;
    private final int mode;

    Reentrant(LockRequest request) {
      this.request = request;
      this.mode = request.permits() == 1 ? 0 : 1;
    }

    @Override
    public void lock() {
      if (!reenter()) {
        var _ = enter(locks.acquireUninterruptibly(request.waitTimeout(LockRequest.FOREVER)));
      }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
      var _ = tryLock(LockRequest.FOREVER);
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
      Hold hold = hold();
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
      hold.counts[mode]++;
      return true;
    }

    private boolean enter(Optional<HeldLock> grant) {
      if (grant.isEmpty()) {
        return false;
      }
      try {
        Hold hold = new Hold(grant.get(), request.permits());
        hold.counts[mode] = 1;
        holds
            .computeIfAbsent(Thread.currentThread(), first -> new HashMap<>())
            .put(request.name(), hold);
        return true;
      } catch (Error e) {
        forgetHold();
        grant.get().close();
        throw e;
      }
    }

    @Override
    public void unlock() {
      Hold hold = requireHold();
      hold.counts[mode]--;
      if (hold.counts[0] + hold.counts[1] > 0) {
        return;
      }
      forgetHold();
      boolean lost = !hold.grant.isValid();
      hold.grant.close();
      if (lost) {
        throw new LockLostException(request.name(), hold.grant.epoch());
      }
    }

    @Override
    public HeldLock heldLock() {
      return requireHold().grant;
    }

    @Override
    public Condition newCondition() {
      throw new UnsupportedOperationException("distributed locks do not support conditions");
    }

    private Hold requireHold() {
      Hold hold = hold();
      if (hold == null || hold.counts[mode] == 0) {
        throw new IllegalMonitorStateException(
            "lock " + request.name() + " is not held by the current thread");
      }
      return hold;
    }

    private @Nullable Hold hold() {
      Map<String, Hold> own = holds.get(Thread.currentThread());
      return own == null ? null : own.get(request.name());
    }

    private void forgetHold() {
      Map<String, Hold> own = holds.get(Thread.currentThread());
      if (own != null) {
        own.remove(request.name());
        if (own.isEmpty()) {
          holds.remove(Thread.currentThread());
        }
      }
    }
  }
}
