package io.baton.spring.internal;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Marks the current thread as working under a lease, a lock or a run, until the scope is closed.
 * Scopes can be nested. An open scope includes a {@link FenceScope} for its grant.
 */
public final class GrantScope implements AutoCloseable {
  private static final ThreadLocal<GrantScope> INNERMOST = new ThreadLocal<>();

  private final Grant grant;
  private final FencingToken token;
  private final @Nullable GrantScope outer = INNERMOST.get();
  private final FenceScope fenceScope;

  private GrantScope(Grant grant, FencingToken token) {
    this.grant = grant;
    this.token = token;
    this.fenceScope = FenceScope.enter(token);
  }

  /** Opens a scope. The same thread must close it. */
  public static GrantScope enter(Grant grant, FencingToken token) {
    GrantScope scope = new GrantScope(grant, token);
    INNERMOST.set(scope);
    return scope;
  }

  /** Opens a scope for a lease. */
  public static GrantScope enter(Lease lease) {
    return enter(lease, FencingToken.of(lease));
  }

  /** Returns this thread's grants of one kind, innermost first. */
  public static <G extends Grant> Stream<G> grants(Class<G> kind) {
    return open().map(scope -> scope.grant).filter(kind::isInstance).map(kind::cast);
  }

  /** Returns this thread's innermost lease of one group. */
  public static Optional<Lease> lease(String group) {
    return grants(Lease.class).filter(lease -> lease.group().equals(group)).findFirst();
  }

  /** Returns whether this thread works under a grant of the resource. */
  public static boolean covers(String resource) {
    return open().anyMatch(scope -> scope.token.resource().equals(resource));
  }

  private static Stream<GrantScope> open() {
    return Stream.iterate(INNERMOST.get(), Objects::nonNull, scope -> scope.outer);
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
