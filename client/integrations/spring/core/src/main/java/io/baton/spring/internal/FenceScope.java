package io.baton.spring.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Marks the current thread's database work as belonging to an epoch, until the scope is closed.
 * Scopes need not be closed in the reverse order of opening, because a scope can stay open after
 * its method has returned, in order to fence the commit of an enclosing transaction.
 */
public final class FenceScope implements AutoCloseable {
  private static final ThreadLocal<List<FenceScope>> OPEN = new ThreadLocal<>();

  private final FencingToken token;

  private FenceScope(FencingToken token) {
    this.token = token;
  }

  /** Opens a scope. The same thread must close it. */
  public static FenceScope enter(FencingToken token) {
    FenceScope scope = new FenceScope(token);
    List<FenceScope> open = new ArrayList<>(open());
    open.add(scope);
    replace(open);
    return scope;
  }

  /** Returns the tokens of this thread's open scopes, outermost first. */
  public static List<FencingToken> tokens() {
    List<FenceScope> open = open();
    return open.isEmpty() ? List.of() : open.stream().map(scope -> scope.token).distinct().toList();
  }

  /** Runs a task as if this thread had no open scope. */
  public static void runOutside(Runnable task) {
    List<FenceScope> open = open();
    OPEN.remove();
    try {
      task.run();
    } finally {
      replace(open);
    }
  }

  private static List<FenceScope> open() {
    return Objects.requireNonNullElse(OPEN.get(), List.of());
  }

  private static void replace(List<FenceScope> open) {
    if (open.isEmpty()) {
      OPEN.remove();
    } else {
      OPEN.set(open);
    }
  }

  @Override
  public void close() {
    replace(open().stream().filter(scope -> !scope.equals(this)).toList());
  }
}
