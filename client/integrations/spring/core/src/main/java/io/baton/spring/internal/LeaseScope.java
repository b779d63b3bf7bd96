package io.baton.spring.internal;

import io.baton.agent.Lease;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Marks the current thread as working under a lease, until the scope is closed. Scopes can be
 * nested, even if they belong to different groups. An open scope includes a {@link FenceScope} for
 * its lease.
 */
public final class LeaseScope implements AutoCloseable {
  private static final ThreadLocal<LeaseScope> INNERMOST = new ThreadLocal<>();

  private final Lease lease;
  private final @Nullable LeaseScope outer;
  private final FenceScope fenceScope;

  private LeaseScope(Lease lease, @Nullable LeaseScope outer) {
    this.lease = lease;
    this.outer = outer;
    this.fenceScope = FenceScope.enter(FencingToken.of(lease));
  }

  /** Opens a scope. The same thread must close it. */
  public static LeaseScope enter(Lease lease) {
    LeaseScope scope = new LeaseScope(lease, INNERMOST.get());
    INNERMOST.set(scope);
    return scope;
  }

  /** Returns the lease of this thread's innermost scope. */
  public static Optional<Lease> current() {
    return Optional.ofNullable(INNERMOST.get()).map(scope -> scope.lease);
  }

  /** Returns the lease of this thread's innermost scope for one group. */
  public static Optional<Lease> current(String group) {
    for (LeaseScope scope = INNERMOST.get(); scope != null; scope = scope.outer) {
      if (scope.lease.group().equals(group)) {
        return Optional.of(scope.lease);
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    fenceScope.close();
    if (outer == null) {
      INNERMOST.remove();
    } else {
      INNERMOST.set(outer);
    }
  }
}
