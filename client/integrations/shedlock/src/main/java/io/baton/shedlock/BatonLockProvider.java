package io.baton.shedlock;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * A ShedLock provider that takes {@linkplain Locks#tryPersistentLock persistent locks} in a Baton
 * group. As with ShedLock's own providers, an instance that is paused or cut off keeps its lock
 * until {@code lockAtMostFor}. The lock of a crashed instance is free as soon as a crash witness or
 * the restarted instance proves the crash, and {@code lockAtLeastFor} has passed.
 *
 * <pre>{@code
 * LockProvider provider = new BatonLockProvider(agent.group().locks());
 * }</pre>
 *
 * <p>If no coordinator is reachable, {@link #lock} throws {@link
 * io.baton.agent.lock.LocksUnavailableException}, and the task does not run. ShedLock cannot notify
 * a task that has outlasted {@code lockAtMostFor}, so a task that must never overlap must fence its
 * writes with the epoch of {@link #currentLock}.
 *
 * <p>This class is thread-safe.
 */
public final class BatonLockProvider implements ExtensibleLockProvider {
  /**
   * The unreleased locks that each thread took, latest first. Another thread may release one.
   * Removing a lock needs no memory.
   */
  private static final ThreadLocal<List<HeldLock>> TAKEN =
      ThreadLocal.withInitial(() -> Collections.synchronizedList(new ArrayList<>()));

  private final Locks locks;

  /** Creates a provider for the locks of {@link io.baton.agent.GroupHandle#locks}. */
  public BatonLockProvider(Locks locks) {
    this.locks = locks;
  }

  /**
   * Returns the latest lock that this thread took through a provider and that ShedLock has not
   * released. A lock that has been lost is still returned, so that its epoch can be rejected.
   */
  public static Optional<HeldLock> currentLock() {
    return List.copyOf(TAKEN.get()).stream().findFirst();
  }

  @Override
  public Optional<SimpleLock> lock(LockConfiguration wanted) {
    Optional<HeldLock> held =
        locks.tryPersistentLock(
            wanted.getName(), wanted.getLockAtMostFor(), wanted.getLockAtLeastFor());
    if (held.isEmpty()) {
      return Optional.empty();
    }
    try {
      Optional<SimpleLock> taken = Optional.of(new TakenLock(wanted, held.get(), TAKEN.get()));
      TAKEN.get().add(0, held.get());
      return taken;
    } catch (Error e) {
      held.get().close();
      throw e;
    }
  }

  private static final class TakenLock extends AbstractSimpleLock {
    private final HeldLock held;
    private final List<HeldLock> threadsLocks;

    TakenLock(LockConfiguration configuration, HeldLock held, List<HeldLock> threadsLocks) {
      super(configuration);
      this.held = held;
      this.threadsLocks = threadsLocks;
    }

    @Override
    protected void doUnlock() {
      threadsLocks.remove(held);
      held.close();
    }

    /** A lock that cannot be extended is not released, because its task is still running. */
    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration configuration) {
      return held.extend(configuration.getLockAtMostFor(), configuration.getLockAtLeastFor())
          ? Optional.of(new TakenLock(configuration, held, threadsLocks))
          : Optional.empty();
    }
  }
}
