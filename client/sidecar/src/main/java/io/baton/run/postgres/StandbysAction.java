package io.baton.run.postgres;

import io.baton.run.os.Signal;
import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.io.Views;
import io.baton.run.postgres.slots.AwaitedSlots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The standbys action: maintains the replication slots and {@code synchronous_standby_names}.
 *
 * <p>Each server process reloads the configuration in its own time. Until a WAL sender has, it
 * releases commits by the old list, so the action waits for evidence from each. The checkpointer
 * publishes whether the list is empty, and can be busy for minutes. If it says so wrongly, commits
 * do not wait, so the action fails. A server starts with a list, so that cannot fail a promotion.
 * In the opposite case, the {@link LocalStandby} keeps commits from waiting.
 */
final class StandbysAction {
  /** Selects the members' slots. */
  static final String MEMBER_SLOTS =
      "%s WHERE slot_type = 'physical' AND starts_with(slot_name, '%s') AND slot_name <> '%s'"
          .formatted(Views.SLOTS, SlotNames.PREFIX, SlotNames.ARCHIVE);

  /** The state file with the members for which commits wait, in parentheses. Empty if unknown. */
  static final String IN_EFFECT = "standbys-in-effect";

  /** A condition on the checkpointer's activity. It always reloads before it becomes idle. */
  static final String IS_IDLE = "wait_event IN ('CheckpointerMain', 'CheckpointWriteDelay')";

  private static final long RELOAD_MILLIS = 8_000;

  /** No probe runs during the action, which is repeated. */
  private static final long CHECKPOINTER_MILLIS = 2_000;

  private final Node node;
  private final Request request;
  private final Path inEffect;

  StandbysAction(Node node, Request request) {
    this.node = node;
    this.request = request;
    inEffect = node.data.state(IN_EFFECT);
  }

  void run() throws IOException, InterruptedException {
    if (new Replay(node).isClosed()) {
      // The initial list lets no commit through, and the promotion runs this action again.
      return;
    } else if (!node.server.acceptsConnections()) {
      throw new IOException("cannot set the standbys: PostgreSQL does not accept connections");
    }
    try {
      keepSlots();
    } catch (IOException e) {
      // A lack of slots must not prevent a promotion. The affected standby reports it when it
      // follows.
      request.log("Cannot update the replication slots: " + e.getMessage());
    }
    applySynchronous();
  }

  /** Returns whether the action has succeeded since the server's start. */
  boolean hasRun() throws IOException {
    return !StateFiles.readLine(inEffect).isEmpty();
  }

  /** Creates the members' slots, and drops Baton's other slots unless they are in use. */
  private void keepSlots() throws IOException, InterruptedException {
    node.server.execute(
        """
        SELECT pg_drop_replication_slot(slot_name) FROM %s AND NOT active AND slot_name <> ALL ('{%s}') \\;
        SELECT pg_create_physical_replication_slot(name, true) FROM unnest('{%2$s}'::name[]) AS name
          WHERE name NOT IN (SELECT slot_name FROM %3$s)\
        """
            .formatted(MEMBER_SLOTS, SlotNames.join(request.words("BATON_STANDBYS")), Views.SLOTS));
  }

  void applySynchronous() throws IOException, InterruptedException {
    List<String> members = request.words("BATON_SYNC_STANDBYS");
    String previous = StateFiles.readLine(inEffect);
    String next = "(" + String.join(" ", members) + ")";
    if (previous.equals(next)) {
      return;
    }
    String slots = SlotNames.join(members);
    String names = members.isEmpty() ? "" : chooseNames(slots);
    String value = members.isEmpty() ? "" : "FIRST " + members.size() + " (" + names + ")";
    node.configuration.writeStandbys(value, awaitedSlots(node, members));
    node.reloader.reload();
    Path wasEmpty = node.data.state(Configuration.WAS_EMPTY);
    boolean checkpointerMatters = !members.isEmpty() && Files.exists(wasEmpty);
    awaitReload(value, names, checkpointerMatters);
    if (checkpointerMatters) {
      Files.deleteIfExists(wasEmpty);
    }
    StateFiles.write(inEffect, next + "\n");
  }

  /** Follows changes of the slots and of the user's settings between two actions. */
  static void updateAwaitedSlots(Node node) throws IOException, InterruptedException {
    String inEffect = StateFiles.readLine(node.data.state(IN_EFFECT));
    List<String> members =
        Pattern.compile("[^() ]+").matcher(inEffect).results().map(MatchResult::group).toList();
    if (!inEffect.isEmpty()
        && node.configuration.replaceAwaitedSlots(inEffect, awaitedSlots(node, members))) {
      node.reloader.reload();
    }
  }

  private static String awaitedSlots(Node node, List<String> members)
      throws IOException, InterruptedException {
    return node.configuration.version() < 17
        ? ""
        : AwaitedSlots.line(
            node.server::rows, node.configuration.standbysFile(), SlotNames.join(members));
  }

  /**
   * The only visible effect of a reload on a WAL sender is its priority, which is its position in
   * the list. Unused names at the front make every position differ from the current one.
   */
  private String chooseNames(String slots) throws IOException, InterruptedException {
    return node.server
        .row(
            """
            SELECT repeat('%s,', min(shift)) || '%s' FROM generate_series(0, 100) AS shift WHERE NOT EXISTS (
              SELECT FROM %3$s WHERE sync_priority = shift + array_position('{%2$s}', application_name))\
            """
                .formatted(SlotNames.PREFIX, slots, Views.SENDERS))
        .text(0);
  }

  private void awaitReload(String value, String names, boolean checkpointerMatters)
      throws IOException, InterruptedException {
    int serverPid =
        (int)
            node.server
                .row(
                    "SELECT max(pid) FROM pg_stat_get_activity(NULL) WHERE backend_type = 'checkpointer'")
                .number(0);
    int checkpointer =
        node.processes
            .find(serverPid)
            .orElseThrow(() ->
                new IOException("cannot set the standbys: PostgreSQL has no checkpointer process"));
    Signal.HUP.sendTo(checkpointer);
    // The transaction ID causes a commit record. The standbys' replies release commits that waited
    // for a removed one.
    String query =
        """
        SELECT current_setting('synchronous_standby_names') IN ('%s', '%s'),
          (SELECT %s FROM pg_stat_get_activity(%d)),
          (SELECT string_agg(pid::text, ' ') FROM %s
            WHERE NOT pg_is_in_recovery() AND flush_lsn IS NOT NULL
              AND sync_priority <> coalesce(array_position('{%s}', application_name), 0)),
          CASE WHEN NOT pg_is_in_recovery() THEN pg_current_xact_id() END\
        """
            .formatted(
                value,
                value.isEmpty() ? LocalStandby.NAME : value,
                IS_IDLE,
                serverPid,
                Views.SENDERS,
                names);
    for (Deadline start = Deadline.now(); ; start.pause()) {
      boolean wasAsleep = ServerProcesses.isAsleep(checkpointer);
      Psql.Row row = node.server.row(query);
      boolean loaded = row.flag(0);
      List<String> senders = row.words(2);
      boolean published = wasAsleep && row.flag(1) && ServerProcesses.isAsleep(checkpointer);
      if (loaded && senders.isEmpty() && (published || !checkpointerMatters)) {
        return;
      } else if (start.millisSince()
          > (loaded && senders.isEmpty() ? CHECKPOINTER_MILLIS : RELOAD_MILLIS)) {
        throw new IOException(
            loaded
                ? "synchronous_standby_names is not in effect yet: process %s has not reloaded it"
                    .formatted(senders.isEmpty() ? serverPid : row.text(2))
                : "PostgreSQL did not reload its configuration; look for errors in "
                    + node.configuration.userFile());
      } else if (loaded && start.millisSince() > 1_000) {
        for (String sender : senders) {
          node.processes
              .find(Integer.parseInt(sender))
              .ifPresent(pid -> ServerProcesses.signal(pid, Signal.TERM));
        }
      }
    }
  }
}
