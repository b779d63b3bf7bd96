package io.baton.agent.internal.stuck;

import org.jspecify.annotations.Nullable;

/**
 * One piece of the application's work, on one thread. That thread records signs of progress here,
 * and the {@link WorkWatcher} reads them. Pieces can be nested, and a sign counts for the enclosing
 * ones too.
 *
 * <p>Signs are given from the paths that stop work, so they never throw, even with a full heap.
 */
public final class WatchedWork implements AutoCloseable {
  private static final ThreadLocal<@Nullable WatchedWork> INNERMOST = new ThreadLocal<>();

  /** How the work was started. */
  public enum Kind {
    /** The task of {@code runWhileActive} or {@code runPerSlot}. */
    TASK,
    /** A guarded call, or other work that the application has declared. */
    CALL,
    /** A call to the listener. The calls for other slots wait for it. */
    CALLBACK,
    /** Any other thread that has checked the lease. It may be idle, so only a deadlock counts. */
    HELPER,
    /** The work of a lock or a job, which has its own time limits. Only a deadlock counts. */
    LOCK
  }

  private final GroupWork group;
  private final Kind kind;
  private final @Nullable WatchedLease lease;
  private final long createdAtNanos = System.nanoTime();
  private @Nullable WatchedWork outer;
  private volatile @Nullable Thread thread;
  private volatile boolean sign;

  /** The number of open idle scopes. Only the work's thread writes it. */
  private volatile int idleScopes;

  private volatile @Nullable WorkJudge judge;

  WatchedWork(GroupWork group, Kind kind, @Nullable WatchedLease lease) {
    this.group = group;
    this.kind = kind;
    this.lease = lease;
  }

  /** Gives a sign for the calling thread's work, and returns whether it has any. */
  public static boolean signal() {
    WatchedWork innermost = innermost();
    for (WatchedWork each = innermost; each != null; each = each.outer) {
      if (!each.sign) {
        each.sign = true;
      }
    }
    return innermost != null;
  }

  /** Like {@link #signal}, for explicit progress, which also extends the allowance of a start. */
  public static boolean progress() {
    WatchedWork innermost = innermost();
    if (innermost != null && innermost.lease != null) {
      innermost.lease.onProgress();
    }
    return signal();
  }

  /** Makes the calling thread's work count as idle, until that thread runs the result. */
  public static Runnable idle() {
    WatchedWork innermost = innermost();
    Runnable resume = () -> addIdleScopes(innermost, -1);
    addIdleScopes(innermost, 1);
    return resume;
  }

  private static void addIdleScopes(@Nullable WatchedWork innermost, int count) {
    for (WatchedWork each = innermost; each != null; each = each.outer) {
      each.sign = true;
      each.idleScopes = Math.max(0, each.idleScopes + count);
    }
  }

  private static @Nullable WatchedWork innermost() {
    try {
      return INNERMOST.get();
    } catch (OutOfMemoryError e) { // a thread's first access allocates
      return null;
    }
  }

  /** Begins the work on the calling thread, which must also close it. */
  public WatchedWork begin() {
    try {
      outer = INNERMOST.get();
      INNERMOST.set(this);
      thread = Thread.currentThread();
    } catch (OutOfMemoryError e) {
      // The work runs without being watched.
    }
    return this;
  }

  /** Watches the calling thread from now on, although it does not tell when it works. */
  WatchedWork adopt() {
    thread = Thread.currentThread();
    return this;
  }

  /** Ends the work, which is a sign for the enclosing work. */
  @Override
  public void close() {
    if (Thread.currentThread().equals(thread)) {
      INNERMOST.set(outer);
      var _ = signal();
    }
    thread = null;
    WorkJudge last = judge;
    group.onEnded(this, last != null && last.hasFinding());
  }

  /** Returns where a callback was last seen while it was silent, or an empty string. */
  public String lastFrames() {
    WorkJudge last = judge;
    return last == null ? "" : last.lastFrames();
  }

  // ------------------------------------------------------------------ for the watcher's thread

  GroupWork group() {
    return group;
  }

  boolean goesOn() {
    WorkJudge known = judge;
    Thread current = thread;
    return known == null || current == null || known.goesOn(current);
  }

  long createdAtNanos() {
    return createdAtNanos;
  }

  Kind kind() {
    return kind;
  }

  @Nullable WatchedLease lease() {
    return lease;
  }

  /** Returns the work's thread, or null if the work has not begun or has ended. */
  @Nullable Thread thread() {
    return thread;
  }

  /** Returns whether the work is idle, or has given a sign since the last call. */
  boolean takeSign() {
    if (!sign) {
      return idleScopes > 0;
    }
    sign = false;
    return true;
  }

  WorkJudge judge(long nowNanos) {
    WorkJudge known = judge;
    if (known == null) {
      known = new WorkJudge(this, nowNanos);
      judge = known;
    }
    return known;
  }
}
