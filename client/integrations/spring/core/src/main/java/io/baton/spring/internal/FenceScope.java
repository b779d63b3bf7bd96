package io.baton.spring.internal;

import java.util.ArrayList;
import java.util.List;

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

  /** Runs a task as if this thread had no open scope. */
  public static void runOutside(Runnable task) {
    Barrier barrier = open(new Barrier());
    try (barrier) {
      task.run();
    }
  }
}
