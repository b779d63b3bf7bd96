package io.baton.shedlock;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Takes ShedLock's locks in a group of Baton's. The lock of an instance that has died is free after
 * the group's TTL, or after {@code lockAtLeastFor}: not only after {@code lockAtMostFor}.
 *
 * <p>Without coordinators {@link #lock} throws {@link
 * io.baton.agent.lock.LocksUnavailableException}, and the task does not run. ShedLock tells no task
 * that its lock is lost: the TTL has to be longer than an instance may be cut off while it works.
 */
public final class BatonLockProvider implements ExtensibleLockProvider {
  private final Locks locks;

  /** Of {@link io.baton.agent.Agent#locks}. */
  public BatonLockProvider(Locks locks) {
    this.locks = locks;
  }

  @Override
  public Optional<SimpleLock> lock(LockConfiguration wanted) {
    return locks
        .tryLock(wanted.getName(), wanted.getLockAtMostFor(), wanted.getLockAtLeastFor())
        .map(held -> new Taken(wanted, held));
  }

  private static final class Taken extends AbstractSimpleLock {
    private final HeldLock held;

    Taken(LockConfiguration terms, HeldLock held) {
      super(terms);
      this.held = held;
    }

    @Override
    protected void doUnlock() {
      held.close();
    }

    /** What can't be extended is kept for its longest time, since the task goes on. */
    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration terms) {
      return held.extend(terms.getLockAtMostFor(), terms.getLockAtLeastFor())
          ? Optional.of(new Taken(terms, held))
          : Optional.empty();
    }
  }
}
