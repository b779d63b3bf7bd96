package io.baton.run.postgres;

import io.baton.run.postgres.decision.ArchiveMark;
import io.baton.run.postgres.decision.PrimaryArchive;
import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.decision.Promotions;
import io.baton.run.postgres.decision.SlotNames;
import io.baton.run.postgres.decision.TimelineHistory;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Request;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A replica's connection to its primary, for the duration of one action, or in a {@link Link}. */
final class PrimaryServer implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 10;

  /** The size of the smallest segment. */
  private static final int CHUNK_BYTES = 1 << 20;

  private static final String STATE =
      """
      SELECT (pg_control_system()).system_identifier, segment, (pg_control_checkpoint()).timeline_id,
        (pg_control_init()).bytes_per_wal_segment,
        (SELECT min(substr(name, 9) COLLATE "C") FROM pg_ls_dir('pg_wal', true, false) AS name
          WHERE name ~ '^[0-9A-F]{24}$'),
        (SELECT CASE WHEN flush_lsn IS NOT NULL THEN 'STREAMING' WHEN active THEN 'ACTIVE'
                     WHEN restart_lsn IS NOT NULL AND wal_status <> 'lost' THEN 'IDLE' END
          FROM pg_replication_slots LEFT JOIN pg_stat_replication ON pid = active_pid
          WHERE slot_name = '%s'),
        %s, %s
      FROM pg_walfile_name(pg_current_wal_lsn() + 1) AS segment WHERE NOT pg_is_in_recovery()\
      """;

  /** The files are listed before the spool, in the direction in which a file moves. */
  private static final String ARCHIVE =
      """
      SELECT segment, (pg_control_init()).bytes_per_wal_segment, %s, %s, %s,
        (SELECT string_agg(left(name, -6), ' ') FROM pg_ls_dir('pg_wal/archive_status', true, false) AS name
          WHERE name LIKE '%%.ready'),
        (SELECT string_agg(name, ' ') FROM unnest('{%s,pg_wal}'::text[]) AS parent,
          pg_ls_dir(parent || '/%s', true, false) AS name)
      FROM pg_walfile_name(pg_current_wal_lsn() + 1) AS segment WHERE NOT pg_is_in_recovery()\
      """;

  private static final String HISTORY = readFile("'pg_wal/' || left(segment, 8) || '.history'");

  /** Describes the primary in messages. */
  final String name;

  final String conninfo;

  /** The name of this member's slot. */
  final String slot;

  private final Node node;
  private @Nullable Psql session;

  PrimaryServer(Node node, String name, String conninfo, String slot) {
    this.node = node;
    this.name = name;
    this.conninfo = conninfo;
    this.slot = slot;
  }

  /**
   * Keeps a chore's connection open between its steps, because the primary may log each new one.
   * Used by one thread.
   */
  static final class Link {
    /**
     * The session must not outlast a chore that has paused, as it does while its server is down.
     */
    private static final String CHECK =
        "SELECT set_config('idle_session_timeout', '30s', false), %s ~ '(?n)^stopping'"
            .formatted(readFile("'postmaster.pid'"));

    private final Node node;
    private @Nullable PrimaryServer server;

    Link(Node node) {
      this.node = node;
    }

    /** Returns the connection to the primary of {@link Configuration#upstream}. */
    PrimaryServer to(String upstream) throws IOException, InterruptedException {
      PrimaryServer current = server;
      if (current == null || !current.conninfo.equals(upstream)) {
        close();
        String slot = upstream.substring(upstream.lastIndexOf('=') + 1);
        current = new PrimaryServer(node, "the primary", upstream, slot);
        server = current;
      }
      if (current.query(CHECK).get(0).flag(1)) {
        close(); // A smart shutdown waits for every session.
        throw new IOException("the primary is shutting down");
      }
      return current;
    }

    void close() {
      if (server != null) {
        server.close();
      }
    }
  }

  /** Returns the primary of a follow action. Does not connect yet. */
  static PrimaryServer of(Node node, Request request) throws IOException {
    String name =
        "the primary %s at %s"
            .formatted(request.get("BATON_PRIMARY_MEMBER"), request.get("BATON_PRIMARY_ADDRESS"));
    String host = request.get("BATON_PRIMARY_HOST").replaceAll("[\\[\\]]", "");
    String port = request.get("BATON_PRIMARY_PORT");
    if (!host.matches("[\\w.:%-]+") || !port.matches("[0-9]+")) {
      throw new IOException("cannot follow " + name + ": its --address must be HOST:PORT");
    }
    return new PrimaryServer(
        node, name, node.role.conninfo(host, port), SlotNames.of(request.get("BATON_MEMBER")));
  }

  private static String readFile(String path) {
    return "encode(pg_read_binary_file(" + path + ", 0, 10000000, true), 'escape')";
  }

  private static String readState(String name) {
    return readFile("'" + DataDirectory.STATE + "/" + name + "'");
  }

  /** Fails if the server is not a primary. */
  PrimaryState inspect() throws IOException, InterruptedException {
    Psql.Row row = rowOfPrimary(STATE.formatted(slot, readState("promotions"), HISTORY));
    Wal wal = new Wal(row.number(3));
    return new PrimaryState(
        row.number(0),
        TimelineHistory.parse(Wal.timelineOf(row.text(1)), row.text(7)),
        Promotions.parse(row.text(6)),
        row.number(2),
        wal,
        wal.segmentOf("00000000" + row.text(4)),
        row.text(5).isEmpty()
            ? PrimaryState.Slot.UNUSABLE
            : PrimaryState.Slot.valueOf(row.text(5)));
  }

  PrimaryArchive inspectArchive() throws IOException, InterruptedException {
    Psql.Row row =
        rowOfPrimary(
            ARCHIVE.formatted(
                HISTORY,
                readState(ArchiveHandover.PENDING),
                readState(ArchiveHandover.RESPONSIBLE),
                DataDirectory.STATE,
                WalSpool.NAME));
    Wal wal = new Wal(row.number(1));
    List<String> waiting = Stream.concat(row.words(5).stream(), row.words(6).stream()).toList();
    ArchiveMark own = ArchiveMark.firstPending(waiting, row.text(0), wal);
    // The mark of a former standby remains until it has taken over its predecessor's files.
    return new PrimaryArchive(
        TimelineHistory.parse(Wal.timelineOf(row.text(0)), row.text(2)),
        wal,
        ArchiveMark.parse(row.text(3)).map(own::min).orElse(own),
        ArchiveMark.parse(row.text(4)).or(() -> ArchiveMark.parse(row.text(3))));
  }

  /** Returns the text of one of the primary's state files, or an empty string. */
  String published(String name) throws IOException, InterruptedException {
    String text = "convert_from(decode(%s, 'escape'), 'UTF8')".formatted(readState(name));
    return query("SELECT " + text).stream().map(row -> row.text(0)).findFirst().orElse("");
  }

  /** Describes the oldest open transaction that has written anything. */
  Optional<String> oldestTransaction() throws IOException, InterruptedException {
    return query(
            """
            SELECT pid, date_trunc('second', xact_start) FROM pg_stat_get_activity(NULL)
              WHERE backend_xid IS NOT NULL ORDER BY age(backend_xid) DESC LIMIT 1\
            """)
        .stream()
        .map(row -> "that of process " + row.text(0) + ", from " + row.text(1))
        .findFirst();
  }

  private Psql.Row rowOfPrimary(String sql) throws IOException, InterruptedException {
    List<Psql.Row> rows = query(sql);
    if (rows.isEmpty()) {
      throw new IOException("cannot follow " + name + ": it is in recovery");
    }
    return rows.get(0);
  }

  /** Refuses a primary that comes from another {@code initdb}. */
  void requireSameSystem(PrimaryState state) throws IOException {
    long own = node.data.controlHeader().system();
    if (own != state.system()) {
      throw refusal(
          "its system identifier is %d, but %s has %d from another initdb"
              .formatted(state.system(), node.data, own));
    }
  }

  /** Returns the error for data that is new to the group, and that cannot follow as it is. */
  IOException refuseNewcomer(String reason) {
    return refusal("the data in " + node.data + " has not been in the group, and " + reason);
  }

  private IOException refusal(String reason) {
    return new IOException(
        ("refusing to follow %s: %s. To replace this member's data, use baton reclone. To serve it"
                + " instead, stop all members, delete and create the group, and start this member first")
            .formatted(name, reason));
  }

  /** Returns a part of a segment, or no bytes if the primary has removed the segment. */
  byte[] readWal(String segment, long from, long length) throws IOException, InterruptedException {
    String sql =
        "SELECT 'x' || coalesce(encode(pg_read_binary_file('pg_wal/%s', %d, %d, true), 'hex'), '')"
            .formatted(segment, from, length);
    return HexFormat.of().parseHex(query(sql).get(0).text(0).substring(1));
  }

  /**
   * Makes this member's slot usable. A connection that the primary has not found dead can hold it.
   */
  void prepareSlot(PrimaryState state) throws IOException, InterruptedException {
    if (state.slot() != PrimaryState.Slot.IDLE) {
      var _ =
          query(
              """
              SELECT pg_terminate_backend(active_pid, 2000) %1$s \\;
              SELECT pg_drop_replication_slot(slot_name) %1$s AND (restart_lsn IS NULL OR wal_status = 'lost') \\;
              DO 'BEGIN PERFORM pg_create_physical_replication_slot(''%2$s'', true);
                EXCEPTION WHEN duplicate_object THEN END'\
              """
                  .formatted("FROM pg_replication_slots WHERE slot_name = '" + slot + "'", slot));
    }
  }

  /** Copies the first bytes of a segment, and fills the rest with zeros. */
  void copyWal(String segment, long bytes, Wal wal, Path target)
      throws IOException, InterruptedException {
    try (OutputStream output = Files.newOutputStream(target)) {
      for (long from = 0; from < wal.segmentBytes(); from += CHUNK_BYTES) {
        long length = Math.max(0, Math.min(CHUNK_BYTES, bytes - from));
        String sql =
            "SELECT encode(pg_read_binary_file('pg_wal/%s', %d, %d, false), 'hex')"
                .formatted(segment, from, length);
        String hex = length == 0 ? "" : query(sql).get(0).text(0);
        output.write(Arrays.copyOf(HexFormat.of().parseHex(hex), CHUNK_BYTES));
      }
    }
  }

  void checkpoint(int version) throws IOException, InterruptedException {
    String sql = version < 15 ? "SELECT pg_start_backup('baton', true, false)" : "CHECKPOINT";
    var _ = query(sql, Programs.NO_TIMEOUT.toSeconds());
    close(); // This ends the backup.
  }

  /** Fails with the reason if the primary does not accept a replication connection. */
  void requireReplication() throws IOException, InterruptedException {
    ProgramRunner.Result result =
        node.programs.tryReplication(conninfo, node.role.clientVariables());
    if (!result.isSuccess()) {
      throw new IOException("cannot query " + name + ": " + Programs.summary(result));
    }
  }

  List<Psql.Row> query(String sql) throws IOException, InterruptedException {
    return query(sql, TIMEOUT_SECONDS);
  }

  private List<Psql.Row> query(String sql, long timeoutSeconds)
      throws IOException, InterruptedException {
    try {
      Psql current = session;
      if (current == null || current.isClosed()) {
        current =
            Psql.connect(
                node.programs,
                conninfo,
                node.role.clientVariables(),
                node.configuration.version() >= 15);
        session = current;
      }
      return current.query(sql, Deadline.inSeconds(timeoutSeconds));
    } catch (IOException e) {
      throw new IOException("cannot query " + name + ": " + e.getMessage(), e);
    }
  }

  /** Closes the connection. The next query opens another. */
  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
  }
}
