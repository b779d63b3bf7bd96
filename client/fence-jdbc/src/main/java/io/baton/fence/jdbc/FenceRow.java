package io.baton.fence.jdbc;

/**
 * A resource's row in {@code baton_fence}: the newest epoch that was claimed, and by whom.
 *
 * @param complete false if that claim has another step left. It refuses earlier epochs already
 */
record FenceRow(long epoch, String holder, boolean complete) {
  /** Stands for a resource that has no row. */
  static final FenceRow MISSING = new FenceRow(Long.MIN_VALUE, "");

  FenceRow(long epoch, String holder) {
    this(epoch, holder, true);
  }

  FenceRow asIncomplete() {
    return new FenceRow(epoch, holder, false);
  }

  boolean isOf(FenceToken token) {
    return epoch == token.epoch() && holder.equals(token.holder());
  }
}
