package io.baton.run.postgres;

import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.decision.LogicalSlot;
import io.baton.run.postgres.decision.ServerState;
import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.OtherManagers;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds what an operator should know about a running server. Used by one probe at a time. */
final class ServerHealth {
  /**
   * How long a slot may stay unused without belonging to a known member. A new member creates its
   * slot before the coordinators know its copy.
   */
  private static final long STRAY_SLOT_SECONDS = 600;

  private static final long FILE_CHECK_SECONDS = 5;

  /**
   * Selects whether a new client of an ordinary role would get no connection, or a read-only one. A
   * site that makes an exception for some role or database has chosen that default.
   */
  private static final String CLIENT_LIMITS =
      """
      SELECT (SELECT count(*) FROM pg_stat_get_activity(NULL) WHERE backend_type = 'client backend')
          >= current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
            - coalesce(current_setting('reserved_connections', true)::int, 0),
        CASE WHEN %s THEN NOT EXISTS (SELECT FROM pg_db_role_setting, unnest(setconfig) AS setting
          WHERE setting ~* '^default_transaction_read_only=(of|[fn0])') END\
      """;

  private final Node node;
  private final Map<String, Deadline> straySlots = new HashMap<>();

  /** The rows of {@code pg_settings} that matter here, by name, as of {@link #configuredAt}. */
  private Map<String, Setting> settings = Map.of();

  /** The user's values of the limits that are on the command line. */
  private Map<String, Long> wantedLimits = Map.of();

  private String configuredAt = "";
  private String otherManager = "";
  private String clientWarning = "";
  private Optional<Reloader.FileError> fileError = Optional.empty();
  private Deadline nextFileCheck = Deadline.now();
  private List<String> warnings = List.of();

  /** Describes the lock that the latest check has found, or is empty. */
  private String lock = "";

  private boolean lockLasts;

  private record Setting(String value, boolean pendingRestart, boolean onCommandLine) {}

  ServerHealth(Node node) {
    this.node = node;
  }

  /** Updates the findings. While a catalog is locked, the previous ones remain. */
  void examine(ServerState state, Request request) throws IOException, InterruptedException {
    boolean wasLocked = isLocked();
    try {
      if (wasLocked || nextFileCheck.hasPassed()) {
        lock = node.server.catalogLock();
      }
      if (!isLocked()) {
        refresh(state);
        warnings = findWarnings(state, request);
      }
    } catch (LocalServer.LockedException e) {
      lock = String.valueOf(e.getMessage());
    }
    // Even autovacuum takes such a lock for a moment.
    lockLasts = wasLocked && isLocked();
  }

  boolean isLocked() {
    return !lock.isEmpty();
  }

  List<String> warnings() {
    return Stream.concat(Stream.of(lockLasts ? lock : ""), warnings.stream())
        .filter(warning -> !warning.isEmpty())
        .toList();
  }

  /** Checks the files now and then, and reads the settings if the server has reloaded them. */
  private void refresh(ServerState state) throws IOException, InterruptedException {
    if (nextFileCheck.hasPassed()) {
      fileError = node.reloader.check();
      otherManager = OtherManagers.describe(node.data.path()).orElse("");
      clientWarning = state.inRecovery() ? "" : findClientWarning();
      nextFileCheck = Deadline.inSeconds(FILE_CHECK_SECONDS);
    }
    if (state.configuredAt().equals(configuredAt)) {
      return;
    }
    Map<String, Setting> current = new HashMap<>();
    for (Psql.Row row :
        node.server.rows(
            """
            SELECT name, reset_val, pending_restart, source = 'command line' FROM pg_settings
            WHERE pending_restart OR source = 'command line' OR name IN ('synchronous_commit', 'archive_mode',
              'wal_segment_size', 'sync_replication_slots', 'hot_standby_feedback', 'shared_preload_libraries',
              'log_connections', 'default_transaction_read_only')\
            """)) {
      current.put(row.text(0), new Setting(row.text(1), row.flag(2), row.flag(3)));
    }
    Setting rules = current.get("hba_file");
    if (rules != null && isUserSetting("hba_file", rules.value())) {
      current.remove("hba_file"); // The session has seen the line of the PromotionGate.
    }
    settings = current;
    try {
      wantedLimits =
          node.configuration.userLimits(
              current.entrySet().stream()
                  .filter(entry ->
                      entry.getValue().onCommandLine() && ControlData.isLimit(entry.getKey()))
                  .map(Map.Entry::getKey)
                  .toList());
    } catch (IOException invalidConfiguration) {
      wantedLimits = Map.of();
    }
    configuredAt = state.configuredAt();
  }

  private boolean isUserSetting(String name, String value) throws InterruptedException {
    try {
      return node.configuration.userSetting(name).equals(value);
    } catch (IOException invalidConfiguration) {
      return false;
    }
  }

  private String value(String name) {
    Setting setting = settings.get(name);
    return setting == null ? "" : setting.value();
  }

  /** From version 18 on, the setting is a list, which is empty by default. */
  boolean logsConnections() {
    return !value("log_connections").matches("(?i)|off|false|no|0");
  }

  boolean waitsForApply() {
    return value("synchronous_commit").equals("remote_apply");
  }

  /** A promotion needs room for a new segment. */
  boolean isDiskFull() {
    String bytes = value("wal_segment_size");
    return !bytes.isEmpty() && node.data.hasLessSpaceThan(Long.parseLong(bytes));
  }

  /** Returns the settings that a restart would change. */
  Set<String> pendingSettings(ServerState state) throws IOException, InterruptedException {
    Set<String> names = new TreeSet<>();
    settings.forEach((name, setting) -> {
      Long wanted = wantedLimits.get(name);
      if (wanted == null
          ? setting.pendingRestart() && !setting.onCommandLine()
          : wanted != Long.parseLong(setting.value())) {
        names.add(name);
      }
    });
    if (state.inRecovery() && names.stream().anyMatch(ControlData::isLimit)) {
      // A restart cannot take a standby below its primary's limits.
      Map<String, Long> required = node.configuration.control().limits();
      for (Map.Entry<String, Long> limit : required.entrySet()) {
        String name = limit.getKey();
        if (names.contains(name)
            && value(name).equals(limit.getValue().toString())
            && wanted(name) < limit.getValue()) {
          names.remove(name);
        }
      }
    }
    return names;
  }

  private long wanted(String limit) throws InterruptedException {
    Long known = wantedLimits.get(limit);
    try {
      return known != null ? known : Long.parseLong(node.configuration.userSetting(limit));
    } catch (IOException invalidConfiguration) {
      return Long.MAX_VALUE;
    }
  }

  private List<String> findWarnings(ServerState state, Request request)
      throws IOException, InterruptedException {
    List<String> found = new ArrayList<>();
    if (!state.inRecovery()) {
      found.add(isDiskFull() ? "the disk is full" : "");
      found.add(clientWarning);
      found.add(commitWarning(request));
      found.add(maintainPrimary(request));
      found.add(value("archive_mode").equals("off") ? "" : archiverWarning());
    } else {
      found.add(Notice.DIFFERENCES.read(node.data.state()));
      found.add(Notice.SLOTS.read(node.data.state()));
    }
    found.add(Notice.CONSUMERS.read(node.data.state()));
    found.add(Notice.LOCAL_STANDBY.read(node.data.state()));
    found.add(Notice.OWN_LOGIN.read(node.data.state()));
    List<String> spooled = node.spool.names();
    if (!spooled.isEmpty()) {
      found.add(
          "%d WAL files of an earlier timeline are not archived yet, from %s on; see %s. If the archive has them, set restore_command, which confirms that"
              .formatted(spooled.size(), spooled.get(0), node.spool.directory()));
    }
    found.add(logicalSlotWarning(state));
    found.add(fileWarning());
    found.add(otherManager);
    return found;
  }

  private String findClientWarning() throws IOException, InterruptedException {
    boolean isReadOnly = value("default_transaction_read_only").equals("on");
    Psql.Row row = node.server.row(CLIENT_LIMITS.formatted(isReadOnly));
    if (row.flag(0)) {
      return "new clients are refused, because max_connections is reached";
    }
    return row.flag(1) ? "clients cannot write, because default_transaction_read_only is on" : "";
  }

  private String commitWarning(Request request) {
    String level = value("synchronous_commit");
    return level.matches("on|remote_apply") || request.words("BATON_SYNC_STANDBYS").isEmpty()
        ? ""
        : "synchronous_commit is " + level + ", so a failover can lose acknowledged commits";
  }

  /** Every change of the standbys or of the primary needs a reload. */
  boolean canReload() {
    return fileError.map(Reloader.FileError::avoidable).orElse(true);
  }

  private String fileWarning() {
    String effect =
        canReload()
            ? "so it keeps its settings, and could not start again"
            : "so it cannot be promoted, and the loss of a standby can block writes";
    return fileError
        .map(error ->
            "PostgreSQL cannot reload its configuration, " + effect + ": " + error.description())
        .orElse("");
  }

  /** A failure here must not fail the probe of a working primary. */
  private String maintainPrimary(Request request)
      throws LocalServer.LockedException, InterruptedException {
    try {
      dropStraySlots(request.words("BATON_STANDBYS"));
      return node.role.grant(node.server, node.configuration.version());
    } catch (LocalServer.LockedException e) {
      throw e;
    } catch (IOException e) {
      return PostgresRecipe.describe(e);
    }
  }

  private void dropStraySlots(List<String> members) throws IOException, InterruptedException {
    String unused = StandbysAction.MEMBER_SLOTS + " AND NOT active AND slot_name";
    List<String> names =
        node.server
            .row(
                "SELECT string_agg(slot_name, ' ') FROM %s <> ALL ('{%s}')"
                    .formatted(unused, SlotNames.join(members)))
            .words(0);
    straySlots.keySet().retainAll(names);
    for (String name : names) {
      if (straySlots
          .computeIfAbsent(name, key -> Deadline.inSeconds(STRAY_SLOT_SECONDS))
          .hasPassed()) {
        node.server.execute(
            "SELECT pg_drop_replication_slot(slot_name) FROM " + unused + " = '" + name + "'");
      }
    }
  }

  private String archiverWarning() throws IOException, InterruptedException {
    String failed = node.server.row("SELECT last_failed_wal FROM pg_stat_archiver").text(0);
    return !failed.isEmpty() && Files.exists(node.data.archiveStatus(failed, "ready"))
        ? "archiving fails for " + failed + "; the server's log has the reason"
        : "";
  }

  private String logicalSlotWarning(ServerState state) throws IOException, InterruptedException {
    if (value("shared_preload_libraries").contains("pg_failover_slots")) {
      return "";
    }
    int version = node.configuration.version();
    boolean synchronizes =
        value("sync_replication_slots").equals("on") && value("hot_standby_feedback").equals("on");
    String query =
        version < 17
            ? "SELECT slot_name, false, false, true FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary"
            : """
            SELECT slot_name, failover, synced, NOT temporary AND invalidation_reason IS NULL
            FROM pg_replication_slots WHERE slot_type = 'logical' AND (synced OR NOT temporary)\
            """;
    return node.server.rows(query + " ORDER BY 1").stream()
        .map(row -> new LogicalSlot(row.text(0), row.flag(1), row.flag(2), row.flag(3)))
        .map(slot -> slot.warning(version, state.inRecovery(), synchronizes))
        .filter(warning -> !warning.isEmpty())
        .findFirst()
        .orElse("");
  }
}
