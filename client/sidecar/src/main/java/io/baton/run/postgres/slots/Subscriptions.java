package io.baton.run.postgres.slots;

import io.baton.run.postgres.decision.SubscriptionHealth;
import io.baton.run.postgres.io.Sql;
import java.io.IOException;
import java.util.List;

/** Samples the subscriptions of all databases. */
final class Subscriptions {
  private static final String QUERY =
      """
      SELECT subname, NOT subenabled,
          (SELECT min(pid) FROM pg_stat_get_subscription(sub.oid) WHERE relid IS NULL AND received_lsn IS NOT NULL),
          (SELECT remote_lsn - '0/0' FROM pg_show_replication_origin_status() WHERE external_id = 'pg_' || sub.oid),
          copy_errors
        FROM pg_subscription AS sub, LATERAL (%s) AS errors (copy_errors, stops)
        WHERE subenabled OR stops ORDER BY subname\
      """;

  /** Version 15 has introduced the counters, and version 19 has renamed one. */
  private static final String ERRORS =
      """
      SELECT copying, subdisableonerr AND copying + apply_error_count > 0
        FROM pg_stat_get_subscription_stats(sub.oid) AS stats, LATERAL (SELECT coalesce(
          to_jsonb(stats) ->> 'sync_error_count', to_jsonb(stats) ->> 'sync_table_error_count', '0')::bigint) AS c (copying)\
      """;

  private Subscriptions() {}

  /** Returns those that should be running. */
  static List<SubscriptionHealth.Sample> read(Sql server, long version)
      throws IOException, InterruptedException {
    return server.rows(QUERY.formatted(version < 15 ? "SELECT 0, false" : ERRORS)).stream()
        .map(row ->
            new SubscriptionHealth.Sample(
                row.text(0), row.flag(1), row.number(2), row.number(3), row.number(4)))
        .toList();
  }
}
