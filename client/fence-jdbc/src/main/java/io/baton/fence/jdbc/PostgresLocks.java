package io.baton.fence.jdbc;

import java.sql.SQLException;

/**
 * Defines the fence's advisory locks in PostgreSQL. All of them are released at the end of the
 * transaction. Members of different releases must agree on the keys, so they cannot change.
 *
 * <ul>
 *   <li>The <i>fence key</i> is a hash of the table's OID and the resource. Transactions hold it in
 *       shared mode, and claims in exclusive mode.
 *   <li>Two <i>epoch locks</i> publish the epoch in {@code pg_locks}. Each pairs one half of the
 *       fence key with one half of the epoch. They are always shared, and are taken first.
 *   <li>The <i>legacy key</i> is a hash of the resource alone. Transactions hold it in shared mode,
 *       because claims in plain SQL wait only for this key and for the row.
 * </ul>
 */
final class PostgresLocks {
  /**
   * The SQL for a one-row table {@code k} that contains the lock keys. Its parameters are the
   * resource and the epoch.
   */
  static final String KEYS =
      """
      (SELECT resource, epoch,
         hashtextextended('baton_fence:' || resource, 'baton_fence'::regclass::oid::bigint) AS fence,
         hashtextextended('baton_fence:' || resource, 0) AS legacy
       FROM (SELECT ?::text AS resource, ?::bigint AS epoch) parameters) k\
      """;

  private static final String PUBLISH_EPOCH =
      """
      (pg_try_advisory_xact_lock_shared((k.fence >> 32)::int, (k.epoch >> 32)::int)
       AND pg_try_advisory_xact_lock_shared(k.fence::bit(32)::int, k.epoch::bit(32)::int))\
      """;

  /**
   * An SQL expression that takes a transaction's locks in order. It is false if a claim holds or
   * awaits one of them.
   */
  static final String TRY_SHARED =
      "CASE WHEN NOT "
          + PUBLISH_EPOCH
          + " THEN false WHEN NOT pg_try_advisory_xact_lock_shared(k.fence) THEN false"
          + " ELSE pg_try_advisory_xact_lock_shared(k.legacy) END";

  /**
   * An SQL expression that takes a claim's locks in order. It is false if it would have to wait.
   */
  static final String TRY_EXCLUSIVE =
      "CASE WHEN " + PUBLISH_EPOCH + " THEN pg_try_advisory_xact_lock(k.fence) ELSE false END";

  private PostgresLocks() {}

  static void lockExclusively(Sql sql, FenceToken token) throws SQLException {
    sql.execute("SELECT " + PUBLISH_EPOCH + " FROM " + KEYS, token.resource(), token.epoch());
    sql.execute(
        "SELECT pg_advisory_xact_lock(k.fence) FROM " + KEYS, token.resource(), token.epoch());
  }

  static void lockLegacyKeyExclusively(Sql sql, FenceToken token) throws SQLException {
    sql.execute(
        "SELECT pg_advisory_xact_lock(k.legacy) FROM " + KEYS, token.resource(), token.epoch());
  }
}
