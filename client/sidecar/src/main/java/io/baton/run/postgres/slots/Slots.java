package io.baton.run.postgres.slots;

import io.baton.run.postgres.decision.SlotState;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Sql;
import io.baton.run.postgres.io.Views;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Reads and drops the slots of a server. */
final class Slots {
  /** A slot that PostgreSQL synchronizes to a standby is the primary's. */
  private static final String ALL =
      """
      SELECT slot_name, slot_type = 'logical',
          CASE WHEN wal_status = 'lost' THEN 'LOST' WHEN state = 'streaming' THEN 'STREAMING'
               WHEN active THEN 'CONNECTED' ELSE 'UNUSED' END,
          coalesce(confirmed_flush_lsn, restart_lsn) - '0/0',
          CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - restart_lsn,
          xmin, greatest(age(xmin), age(catalog_xmin))
        FROM %s AS slot LEFT JOIN pg_stat_get_wal_senders() ON pid = active_pid
        WHERE NOT temporary AND NOT (pg_is_in_recovery() AND to_jsonb(slot) @> '{"synced": true}')\
      """
          .formatted(Views.SLOTS);

  private Slots() {}

  static Map<String, SlotState> read(Sql server) throws IOException, InterruptedException {
    Map<String, SlotState> slots = new TreeMap<>();
    for (Psql.Row row : server.rows(ALL)) {
      slots.put(
          row.text(0),
          new SlotState(
              row.text(0),
              row.flag(1),
              SlotState.Use.valueOf(row.text(2)),
              row.number(3),
              row.number(4),
              row.number(5),
              row.number(6)));
    }
    return slots;
  }

  /** Drops a slot if it exists. Fails if it is in use. */
  static void drop(Sql server, String name) throws IOException, InterruptedException {
    server.execute("SELECT pg_drop_replication_slot(slot_name) " + named(name));
  }

  static String named(String name) {
    return "FROM " + Views.SLOTS + " WHERE slot_name = " + Psql.literal(name);
  }
}
