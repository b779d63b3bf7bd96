package io.baton.spring;

import io.baton.spring.internal.FenceScope;

/**
 * Exempts database work inside a guarded method from the fence. The fence runs every statement in a
 * transaction, so this is needed for those that cannot run in one.
 *
 * <pre>{@code
 * Unfenced.run(() -> jdbc.execute("VACUUM ANALYZE orders"));
 * }</pre>
 */
public final class Unfenced {
  private Unfenced() {}

  /** Runs the task on this thread. A former active instance can commit what the task writes. */
  public static void run(Runnable task) {
    FenceScope.runOutside(task);
  }
}
