package io.baton.fence.jdbc;

/**
 * The fencing token that a caller presents: an epoch of a resource, and the member that holds it.
 */
record FenceToken(String resource, long epoch, String holder) {
  /** Returns the resource's row once this epoch is claimed. */
  FenceRow row() {
    return new FenceRow(epoch, holder);
  }

  /** Returns whether the row has a newer epoch, or gives this epoch to another holder. */
  boolean isRefusedBy(FenceRow row) {
    return row.epoch() >= epoch && !row.isOf(this);
  }

  @Override
  public String toString() {
    return "epoch " + epoch + " of \"" + resource + "\"";
  }
}
