package io.baton.agent.health;

import io.baton.agent.Lease;
import io.baton.agent.internal.stuck.WatchedLease;
import io.baton.agent.internal.stuck.WatchedWork;

/**
 * Tells the agent what the calling thread is doing, for the group setting {@code max-silence}. Most
 * services need none of this: the agent watches tasks, guarded calls and callbacks by itself, and
 * takes each check of the lease and each fenced transaction as a sign of progress.
 *
 * <pre>{@code
 * while (lease.isValid()) {
 *   Order order;
 *   try (Work.Scope idle = Work.idle()) {
 *     order = queue.take(); // may take hours, and is no hang
 *   }
 *   process(order);
 * }
 * }</pre>
 *
 * <p>The methods do not block. They have no effect on a thread whose work is not watched.
 */
public final class Work {
  private Work() {}

  /** A state of the calling thread, which the same thread must end. Scopes can be nested. */
  public interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Gives a sign of progress, for a long step that has no lease at hand. In {@code onActive}, or in
   * a task that has yet to open, it also lets the start's allowance count anew, up to ten minutes.
   */
  public static void progress() {
    var _ = WatchedWork.progress();
  }

  /** Declares that the thread waits for input, so that this time does not count as silence. */
  public static Scope idle() {
    return WatchedWork.idle()::run;
  }

  /**
   * Makes the agent watch a thread of the application's own like a guarded call, such as one that a
   * listener has started. Unlike {@code runIfActive}, this neither checks the lease nor makes a
   * handover wait.
   *
   * @param lease the lease under which the thread works until it closes the scope
   */
  public static Scope under(Lease lease) {
    if (lease instanceof WatchedLease watched) {
      return watched.newWork(WatchedWork.Kind.CALL).begin()::close;
    }
    return () -> {};
  }
}
