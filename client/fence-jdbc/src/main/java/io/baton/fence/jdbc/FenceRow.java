package io.baton.fence.jdbc;

/** A resource's row in {@code baton_fence}: the newest epoch that was claimed, and by whom. */
record FenceRow(long epoch, String holder) {
  /** Stands for a resource that has no row. */
  static final FenceRow MISSING = new FenceRow(Long.MIN_VALUE, "");
}
