package io.baton.run.postgres.slots;

import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Sql;
import io.baton.run.postgres.io.Views;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Chooses the slots that must have a change before a logical subscriber gets it: those of the
 * synchronous standbys, and those that the user has listed. A subscriber would wait forever for a
 * slot that does not exist, such as one from before an adoption, so those are left out.
 */
public final class AwaitedSlots {
  private static final String QUERY =
      """
      SELECT string_agg(slot_name, ',' ORDER BY slot_name) FROM %s
        WHERE slot_type = 'physical' AND slot_name = ANY (regexp_split_to_array(concat(%s, ',', (
          SELECT lower(setting) FROM pg_show_all_file_settings() WHERE lower(name) = '%s' AND sourcefile <> %s
            ORDER BY seqno DESC LIMIT 1)), '[^a-z0-9_]+'))\
      """;

  private AwaitedSlots() {}

  /**
   * Returns the line that sets them, for PostgreSQL 17 or later.
   *
   * @param file the recipe's file that gets the line
   * @param memberSlots the slots of the synchronous standbys, separated by commas
   */
  public static String line(Sql server, Path file, String memberSlots)
      throws IOException, InterruptedException {
    String query =
        QUERY.formatted(
            Views.SLOTS,
            Psql.literal(memberSlots),
            ServerSettings.AWAITED_SLOTS,
            Psql.literal(file.toString()));
    return ServerSettings.line(ServerSettings.AWAITED_SLOTS, server.rows(query).get(0).text(0));
  }
}
