package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.time.Instant;

/**
 * Stores a job's latest committed due time in a second row of {@code baton_fence}, so that no
 * schema change is needed. The column {@code epoch} has the due time in Unix milliseconds, and
 * {@code holder} has the job's resource. The key is a hash, so it fits for a resource of any
 * length.
 */
final class DueTimeRow {
  private DueTimeRow() {}

  /** Moves the row to the due time. Returns false if the row has that due time already. */
  static boolean advance(Sql sql, String resource, Instant dueTime) throws SQLException {
    String key = "baton-due:" + MarkerRows.sha1(resource);
    long dueMillis = dueTime.toEpochMilli();
    // Read first: on InnoDB, an update of a missing row would lock the gap for other resources too.
    FenceRow stored = sql.row(key, "");
    if (stored.epoch() == dueMillis) {
      return false;
    }
    if (stored.epoch() > dueMillis) {
      throw new SQLNonTransientException(
          ("cannot record the due time %s of \"%s\", because the later due time %s has committed."
                  + " If that came from a wrong clock, delete the row '%s' from baton_fence")
              .formatted(dueTime, resource, Instant.ofEpochMilli(stored.epoch()), key),
          "55000");
    }
    FenceToken next = new FenceToken(key, dueMillis, resource);
    boolean written = stored.equals(FenceRow.MISSING) ? sql.insertRow(next) : sql.advanceRow(next);
    if (!written) {
      throw new SQLException(
          "another transaction has recorded a due time of \"" + resource + "\"; retry this one",
          SqlErrors.SERIALIZATION_FAILURE);
    }
    return true;
  }
}
