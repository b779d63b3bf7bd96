package io.baton.fence.jdbc;

import java.util.HexFormat;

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

  /** Returns a name for this epoch of the resource that is a valid SQL identifier. */
  String label() {
    return "baton_"
        + MarkerRows.sha1(resource).substring(0, 16)
        + "_"
        + HexFormat.of().toHexDigits(epoch);
  }

  @Override
  public String toString() {
    return "epoch " + epoch + " of \"" + resource + "\"";
  }
}
