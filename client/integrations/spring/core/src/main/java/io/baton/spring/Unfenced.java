package io.baton.spring;

import io.baton.spring.internal.FenceScope;

/**
 * Exempts database work inside a guarded method from the fence. The fence runs every statement in a
 * transaction, so this is needed for statements that cannot run in a transaction.
 *
 * <pre>{@code
 * Unfenced.run(() -> jdbc.execute("VACUUM ANALYZE orders"));
 * }</pre>
 */
public final class Unfenced {
  private Unfenced() {}

  /**
   * Runs the task on this thread. The task's writes are not fenced, so they can commit even after
   * another instance has become active.
   */
  public static void run(Runnable task) {
    FenceScope.runOutside(task);
  }
}
