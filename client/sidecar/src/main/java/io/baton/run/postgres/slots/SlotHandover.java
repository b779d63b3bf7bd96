package io.baton.run.postgres.slots;

import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Sql;
import io.baton.run.postgres.io.Views;
import java.io.IOException;

/**
 * Lets a primary wait until its standbys have copied the slots, before a planned stop. A primary
 * cannot connect to its standbys, so each of them puts a digest of the slots that it has seen into
 * the {@code application_name} of its session on the primary.
 */
public final class SlotHandover {
  /** A standby compares the slots every 5 s. */
  private static final long WAIT_SECONDS = 8;

  private static final String PREFIX = "baton slots ";

  /** A copy retains no WAL before its original does, so that is part of the digest. */
  private static final String DIGEST =
      """
      SELECT '%s' || left(encode(sha256(convert_to(coalesce(string_agg(
          concat(slot_name, restart_lsn IS NULL), ' ' ORDER BY slot_name), ''), 'UTF8')), 'hex'), 16) AS digest,
        count(*) AS slots
        FROM %s WHERE NOT temporary AND NOT starts_with(slot_name, '%s')\
      """
          .formatted(PREFIX, Views.SLOTS, SlotNames.PREFIX);

  /** Without slots, it does not wait for a standby that has confirmed nothing yet. */
  private static final String IS_COPIED =
      """
      SELECT NOT EXISTS (SELECT FROM pg_stat_get_activity(NULL)
            WHERE starts_with(application_name, '%s') AND application_name <> digest)
          AND (slots = 0 OR (SELECT count(*) FROM pg_stat_get_activity(NULL) WHERE application_name = digest)
            >= (SELECT count(*) FROM %s WHERE active AND starts_with(slot_name, '%s')))
        FROM (%s) AS wanted\
      """
          .formatted(PREFIX, Views.SLOTS, SlotNames.PREFIX, DIGEST);

  private SlotHandover() {}

  /** Returns what a standby confirms once it has copied the slots that the primary has now. */
  static String digest(Sql primary) throws IOException, InterruptedException {
    return primary.rows(DIGEST).get(0).text(0);
  }

  static void confirm(Sql primary, String digest) throws IOException, InterruptedException {
    primary.execute("SET application_name = '" + digest + "'");
  }

  /** Waits for a limited time, because a standby that cannot copy must not prevent a stop. */
  public static void await(Sql primary) throws InterruptedException {
    Deadline start = Deadline.now();
    Deadline deadline = Deadline.inSeconds(WAIT_SECONDS);
    try {
      while (!primary.rows(IS_COPIED).get(0).flag(0) && !deadline.hasPassed()) {
        start.pause();
      }
    } catch (IOException serverIsLockedOrGone) {
      // The former primary warns of a slot that has stayed behind.
    }
  }
}
