package io.baton.agent.internal.stuck;

import io.baton.agent.Lease;

/** A lease whose work is watched, and whose checks are signs of progress. Thread-safe. */
public abstract class WatchedLease implements Lease {
  private final GroupWork group;
  private volatile boolean helperSign;

  protected WatchedLease(GroupWork group) {
    this.group = group;
  }

  /** Returns whether the lease has ended permanently. */
  public abstract boolean hasEnded();

  /** Returns whether the lease expired so long ago that a stop is no longer merely slow. */
  public abstract boolean isOverdue();

  /** Called when work under the lease reports progress. */
  protected void onProgress() {}

  /** Returns work under this lease, which the caller must {@linkplain WatchedWork#begin begin}. */
  public final WatchedWork newWork(WatchedWork.Kind kind) {
    return group.newWork(kind, this);
  }

  /** Records that the application has checked the lease on the calling thread. */
  protected final void onCheck() {
    if (!WatchedWork.signal() && !hasEnded()) {
      if (!helperSign) {
        helperSign = true;
      }
      group.adoptHelper(this);
    }
  }

  /** Returns whether a thread without work of its own has checked the lease since the last call. */
  final boolean takeHelperSign() {
    boolean seen = helperSign;
    if (seen) {
      helperSign = false;
    }
    return seen;
  }
}
