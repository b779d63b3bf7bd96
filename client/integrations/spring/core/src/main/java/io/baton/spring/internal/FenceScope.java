package io.baton.spring.internal;

import io.baton.agent.internal.lock.ThreadGrants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Marks the current thread's database work as belonging to an epoch, until the scope is closed. */
public class FenceScope extends ThreadScope {
  /** Hides the enclosing scopes from {@link #tokens}. */
  private static final class Barrier extends ThreadScope {}

  private final FencingToken token;

  FenceScope(FencingToken token) {
    this.token = token;
  }

  /** Opens a scope. The calling method must close it. */
  public static FenceScope enter(FencingToken token) {
    return open(new FenceScope(token));
  }

  public final FencingToken token() {
    return token;
  }

  /** Returns the tokens of this thread's open scopes, outermost first. */
  public static List<FencingToken> tokens() {
    List<FencingToken> tokens = new ArrayList<>();
    scopes(ThreadScope.class)
        .takeWhile(scope -> !(scope instanceof Barrier))
        .filter(FenceScope.class::isInstance)
        .forEach(scope -> tokens.add(0, ((FenceScope) scope).token));
    return tokens.stream().distinct().toList();
  }

  /**
   * Returns the tokens that fence this thread's database work: those of its scopes, and those of
   * the grants that it has from the agent itself, such as locks. Each resource has its newest one.
   */
  public static List<FencingToken> allTokens() {
    Map<String, FencingToken> newest = new LinkedHashMap<>();
    List<FencingToken> tokens = new ArrayList<>(tokens());
    if (scopes(Barrier.class).findAny().isEmpty()) {
      ThreadGrants.current().forEach(grant -> tokens.add(FencingToken.of(grant)));
    }
    for (FencingToken token : tokens) {
      newest.merge(
          token.resource(), token, (one, other) -> one.epoch() >= other.epoch() ? one : other);
    }
    return List.copyOf(newest.values());
  }

  /** Runs a task as if this thread had no open scope and no grant. */
  public static void runOutside(Runnable task) {
    Barrier barrier = open(new Barrier());
    try (barrier) {
      task.run();
    }
  }
}
