package io.baton.spring.internal.role;

import io.baton.agent.Lease;
import io.baton.agent.OpeningTask;
import io.baton.agent.health.Work;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.GrantScope;
import io.baton.spring.internal.TransactionFencing;
import io.baton.spring.internal.role.RoleMethods.RoleMethod;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves one slot of a sharded group: claims the slot's fence, which shuts out its previous holder,
 * and calls the group's {@code @PerSlot} method. Thread-safe.
 */
final class GroupSlots implements OpeningTask {
  private final Supplier<TransactionFencing> fencing;
  private volatile @Nullable RoleMethod method;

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
    GrantScope scope = GrantScope.enter(lease);
    try (scope) {
      perSlot.call(lease, open);
    } catch (UndeclaredThrowableException e) {
      throw e.getCause() instanceof Exception checked ? checked : e;
    }
  }
}
