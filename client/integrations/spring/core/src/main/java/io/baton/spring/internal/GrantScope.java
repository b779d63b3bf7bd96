package io.baton.spring.internal;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks the current thread as working under a lease, a lock or a run, until the scope is closed.
 * Scopes can be nested.
 */
public class GrantScope extends FenceScope {
  private final Grant grant;

  GrantScope(Grant grant, FencingToken token) {
    super(token);
    this.grant = grant;
  }

  /** Opens a scope. The calling method must close it. */
  public static GrantScope enter(Grant grant, FencingToken token) {
    return open(new GrantScope(grant, token));
  }

  /** Opens a scope for a lease. */
  public static GrantScope enter(Lease lease) {
    return enter(lease, FencingToken.of(lease));
  }

  /** Returns this thread's grants of one kind, innermost first. */
  public static <G extends Grant> Stream<G> grants(Class<G> kind) {
    return scopes(GrantScope.class)
        .map(scope -> scope.grant)
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  /** Returns this thread's innermost lease of one group. */
  public static Optional<Lease> lease(String group) {
    return grants(Lease.class).filter(lease -> lease.group().equals(group)).findFirst();
  }
}
