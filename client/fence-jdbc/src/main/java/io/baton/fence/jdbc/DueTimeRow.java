package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.time.Duration;
import java.time.Instant;

/**
 * Stores a job's latest committed due time in a second row of {@code baton_fence}, so that no
 * schema change is needed. The column {@code epoch} has the due time in Unix milliseconds, and
 * {@code holder} has the job's resource. The key is a hash, so it fits for a resource of any
 * length.
 *
 * <p>A due time that is far ahead of the database's clock must not block the due times before it.
 * So it also gets a row of its own, {@code KEY:MILLIS}, and the row {@code KEY:floor} is at least
 * as late as every committed due time that has no such row. While the latest due time has its own
 * row, these rows decide about earlier ones. They stay correct if it is the database's clock that
 * is wrong.
 *
 * <p>Otherwise, a due time before the stored one fails, because the row does not show whether it
 * has committed.
 */
record DueTimeRow(String key, String resource) {
  private static final long CLOCK_TOLERANCE_MILLIS = Duration.ofMinutes(10).toMillis();

  /** The latest due time is far ahead, and a release that kept no floor has stored it. */
  static final class MissingFloorException extends SQLNonTransientException {
    MissingFloorException(SQLException refusal) {
      super(refusal.getMessage(), refusal.getSQLState());
    }
  }

  static DueTimeRow ofSchedule(String resource) {
    return new DueTimeRow("baton-due:" + MarkerRows.sha1(resource), resource);
  }

  static DueTimeRow ofRequestedRuns(String resource) {
    return new DueTimeRow("baton-requested:" + MarkerRows.sha1(resource), resource);
  }

  /** Stores the due time. Returns false if it has committed before. */
  boolean advance(Sql sql, Dialect dialect, long dueMillis) throws SQLException {
    // Read first: on InnoDB, an update of a missing row would lock the gap for other resources too.
    long latest = sql.row(key, "").epoch();
    if (latest == dueMillis) {
      return false;
    }
    long nowMillis = dialect.nowMillis(sql);
    boolean ahead = isAhead(dueMillis, nowMillis);
    if (latest > dueMillis) {
      if (ahead) {
        throw refusal(dueMillis, latest);
      }
      return advanceFloor(sql, dueMillis, latest, nowMillis);
    }
    if (ahead) {
      keepFloor(sql, latest, nowMillis);
      // An operator may have deleted only the main row, in order to run this due time again.
      if (!hasOwnRow(sql, dueMillis)) {
        write(sql, ownKey(dueMillis), FenceRow.MISSING.epoch(), dueMillis);
      }
    }
    write(sql, key, latest, dueMillis);
    return true;
  }

  private boolean advanceFloor(Sql sql, long dueMillis, long latest, long nowMillis)
      throws SQLException {
    if (!hasOwnRow(sql, latest)) {
      SQLException refusal = refusal(dueMillis, latest);
      throw isAhead(latest, nowMillis) ? new MissingFloorException(refusal) : refusal;
    }
    long floor = sql.row(floorKey(), "").epoch();
    if (floor == dueMillis || hasOwnRow(sql, dueMillis)) {
      return false;
    }
    if (floor > dueMillis) {
      throw refusal(dueMillis, floor);
    }
    write(sql, floorKey(), floor, dueMillis);
    return true;
  }

  /**
   * Adds the rows for a due time whose floor is missing, so that future due times can commit. Past
   * ones stay refused, because any of them may have committed.
   */
  boolean addMissingFloor(Sql sql, Dialect dialect) throws SQLException {
    long latest = sql.row(key, "").epoch();
    long nowMillis = dialect.nowMillis(sql);
    if (!isAhead(latest, nowMillis)) {
      return false;
    }
    keepFloor(sql, latest, nowMillis);
    return true;
  }

  private void keepFloor(Sql sql, long latest, long nowMillis) throws SQLException {
    if (latest == FenceRow.MISSING.epoch() || hasOwnRow(sql, latest)) {
      return;
    }
    long needed = latest;
    if (isAhead(latest, nowMillis)) {
      write(sql, ownKey(latest), FenceRow.MISSING.epoch(), latest);
      needed = nowMillis;
    }
    long floor = sql.row(floorKey(), "").epoch();
    if (floor < needed) {
      write(sql, floorKey(), floor, needed);
    }
  }

  private static boolean isAhead(long millis, long nowMillis) {
    return millis > nowMillis + CLOCK_TOLERANCE_MILLIS;
  }

  private boolean hasOwnRow(Sql sql, long dueMillis) throws SQLException {
    return !sql.row(ownKey(dueMillis), "").equals(FenceRow.MISSING);
  }

  private String ownKey(long dueMillis) {
    return key + ":" + dueMillis;
  }

  private String floorKey() {
    return key + ":floor";
  }

  private void write(Sql sql, String row, long fromMillis, long toMillis) throws SQLException {
    FenceToken next = new FenceToken(row, toMillis, resource);
    if (!(fromMillis == FenceRow.MISSING.epoch() ? sql.insertRow(next) : sql.advanceRow(next))) {
      throw new SQLException(
          "another transaction has recorded a due time of \"" + resource + "\"; retry this one",
          SqlErrors.SERIALIZATION_FAILURE);
    }
  }

  private SQLException refusal(long dueMillis, long laterMillis) {
    return new SQLNonTransientException(
        ("cannot record the due time %s of \"%s\", because the later due time %s has committed."
                + " If later runs fail too, delete the rows that start with '%s' from baton_fence")
            .formatted(
                Instant.ofEpochMilli(dueMillis), resource, Instant.ofEpochMilli(laterMillis), key),
        "55000");
  }
}
