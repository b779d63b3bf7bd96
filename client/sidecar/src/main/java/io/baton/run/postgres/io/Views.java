package io.baton.run.postgres.io;

/**
 * Replacements for PostgreSQL's views of the replication state. The originals join {@code
 * pg_authid} or {@code pg_database}, so even a {@code VACUUM FULL} that only waits can block them.
 */
public final class Views {
  /** Like {@code pg_replication_slots}. */
  public static final String SLOTS = "pg_get_replication_slots()";

  /** Like {@code pg_stat_replication}. */
  public static final String SENDERS =
      "(SELECT sender.*, application_name FROM pg_stat_get_wal_senders() AS sender"
          + " JOIN pg_stat_get_activity(NULL) USING (pid)) AS senders";

  private Views() {}
}
