package io.baton.fence.jdbc;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Locks the fence's row, and lets other sessions find out which session holds the lock, and under
 * which epoch. This is for databases that have no transaction-scoped advisory locks, and do not
 * show ordinary users who holds a row lock.
 *
 * <p>The transaction inserts a marker row, whose key names the resource, the epoch and the session,
 * and deletes it at once. That row is never read, but its key stays locked until the transaction
 * ends. Another session can test that lock.
 */
final class MarkerRows {
  private static final String INSERT = "INSERT INTO baton_fence (resource, epoch, holder) ";

  private final String sessionId;
  private final String locking;
  private volatile @Nullable Boolean permitted;

  /**
   * Creates the statements for one database.
   *
   * @param sessionId the arguments of SQL's CONCAT that identify the current session
   * @param locking the clause with which a transaction locks the fence's row
   */
  MarkerRows(String sessionId, String locking) {
    this.sessionId = sessionId;
    this.locking = locking;
  }

  /** Returns the key that a session's transaction keeps locked. */
  static String key(String resource, long epoch, long session) {
    return prefix(resource) + epoch + ":" + session;
  }

  private static String prefix(String resource) {
    return "baton-session:" + sha1(resource) + ":";
  }

  static String sha1(String text) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-1");
      return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-1", e);
    }
  }

  /**
   * Locks and reads the row. One statement takes both the row's lock and the marker's, so a caller
   * that freezes never holds one without the other. A superseded caller is marked with the row's
   * epoch, because the next claim does not search for older epochs.
   */
  FenceRow lock(Sql sql, FenceToken token) throws SQLException {
    String resource = token.resource();
    if (!isPermitted(sql)) {
      return sql.row(resource, locking);
    }
    String select =
        "SELECT CONCAT(?, GREATEST(epoch, CAST(? AS DECIMAL(19))), ':', "
            + sessionId
            + "), -1, '' FROM baton_fence WHERE resource = ?";
    try {
      if (!sql.update(INSERT + select + locking, prefix(resource), token.epoch(), resource)) {
        return FenceRow.MISSING;
      }
    } catch (SQLException e) {
      // A duplicate is the marker of this transaction's previous attempt. MySQL Connector/J reports
      // a timeout even if the statement has succeeded while the driver was canceling it.
      if (!SqlErrors.isDuplicateKey(e)) {
        throw e;
      }
    }
    // The locks are held now. A timeout from here on could leave the marker undeleted.
    FenceRow row = new Sql(sql.connection()).row(resource, locking);
    delete(sql, resource, Math.max(row.epoch(), token.epoch()));
    return row;
  }

  /** Marks a claim's transaction with its epoch, before it locks the row. */
  void mark(Sql sql, FenceToken token) throws SQLException {
    if (isPermitted(sql)) {
      String name = prefix(token.resource()) + token.epoch() + ":";
      sql.execute(INSERT + "VALUES (CONCAT(?, " + sessionId + "), -1, '')", name);
      delete(sql, token.resource(), token.epoch());
    }
  }

  private void delete(Sql sql, String resource, long epoch) throws SQLException {
    new Sql(sql.connection())
        .execute(
            "DELETE FROM baton_fence WHERE resource = CONCAT(?, " + sessionId + ")",
            prefix(resource) + epoch + ":");
  }

  /**
   * Returns whether this user has the DELETE privilege that markers need. The fence is still safe
   * without markers.
   */
  boolean isPermitted(Sql sql) throws SQLException {
    Boolean known = permitted;
    if (known == null) {
      try {
        sql.execute("DELETE FROM baton_fence WHERE 1 = 0");
        known = true;
      } catch (SQLException e) {
        if (!SqlErrors.isDenied(e)) {
          throw e;
        }
        FenceLog.log(
            Level.WARNING,
            "Fence: a successor cannot reliably tell which of this member's sessions to terminate."
                + " Run GRANT DELETE ON baton_fence TO <user>, and restart the member");
        known = false;
      }
      permitted = known;
    }
    return known;
  }
}
