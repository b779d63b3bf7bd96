package io.baton.run.postgres;

import io.baton.run.os.Signal;
import io.baton.run.postgres.decision.ServerState;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Psql;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The local server, and one long-lived connection to it, which also works while clients have taken
 * all others. Thread-safe.
 */
final class LocalServer implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 10;

  /** A connection attempt that fails sooner has been refused. libpq's timeout is longer. */
  private static final long REFUSAL_MILLIS = 1_900;

  private static final String STATE =
      """
      SELECT pg_is_in_recovery(), extract(epoch FROM pg_postmaster_start_time()), pg_conf_load_time(),
        (SELECT concat(wait_event_type, ' ', wait_event) FROM pg_stat_get_activity(NULL)
          WHERE backend_type = 'startup'),
        pg_last_wal_receive_lsn() - '0/0', pg_last_wal_replay_lsn() - '0/0',
        CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn()
             ELSE pg_current_wal_flush_lsn() END - '0/0',
        (SELECT max(pid) FROM pg_stat_get_activity(NULL) WHERE backend_type = 'walreceiver'),
        (SELECT received_tli FROM pg_stat_get_wal_receiver() WHERE status = 'streaming'),
        current_setting('is_superuser')::boolean\
      """;

  /** Finds the locks on the shared catalogs and on those of this database, also awaited ones. */
  private static final String CATALOG_LOCKS =
      """
      SELECT count(*) > 0, min(pid) FILTER (WHERE NOT pg_is_in_recovery()) FROM pg_lock_status()
      WHERE mode = 'AccessExclusiveLock' AND relation < 10000
        AND database IN (0, (SELECT datid FROM pg_stat_get_activity(pg_backend_pid())))\
      """;

  private static final String LOCKED =
      "a lock on a system catalog, as VACUUM FULL takes it, can block new logins";

  /** The server is alive, but has refused the connection. */
  static class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    RefusedException(String message, @Nullable IOException cause) {
      super(message, cause);
    }
  }

  /** The server is alive, but a lock on a system catalog blocks the query or the login. */
  static final class LockedException extends RefusedException {
    private static final long serialVersionUID = 1;

    LockedException(@Nullable IOException cause) {
      super(LOCKED, cause);
    }
  }

  private final ServerProcesses processes;
  private final Programs programs;
  private final ReentrantLock lock = new ReentrantLock(true);
  private volatile @Nullable Psql session;

  LocalServer(ServerProcesses processes, Programs programs) {
    this.processes = processes;
    this.programs = programs;
  }

  boolean acceptsConnections() throws IOException {
    return processes.postmaster().filter(ServerProcesses.Postmaster::isReady).isPresent();
  }

  ServerState state() throws IOException, InterruptedException {
    Psql.Row row = row(STATE);
    if (!row.flag(9)) {
      throw new IOException("the postgres recipe must connect as a superuser; set PGUSER");
    }
    List<String> wait = row.words(3);
    return new ServerState(
        row.flag(0),
        row.text(1),
        row.text(2),
        wait.isEmpty()
            ? ServerState.Startup.BUSY
            : ServerState.Startup.of(wait.get(0), wait.get(1)),
        row.number(4),
        row.number(5),
        row.number(6),
        (int) row.number(7),
        row.number(8));
  }

  /** Describes a lock that can block the recipe's queries, or returns an empty string. */
  String catalogLock() throws IOException, InterruptedException {
    try {
      Psql.Row locks = row(CATALOG_LOCKS);
      String holder =
          locks.number(1) == 0 ? "" : "; process " + locks.text(1) + " holds or awaits it";
      return locks.flag(0) ? LOCKED + holder : "";
    } catch (LockedException e) {
      return LOCKED;
    }
  }

  /** Runs a query that returns one row. */
  Psql.Row row(String sql) throws IOException, InterruptedException {
    return rows(sql).get(0);
  }

  void execute(String sql) throws IOException, InterruptedException {
    execute(sql, TIMEOUT_SECONDS);
  }

  void execute(String sql, long timeoutSeconds) throws IOException, InterruptedException {
    var _ = query(sql, Deadline.inSeconds(timeoutSeconds));
  }

  List<Psql.Row> rows(String sql) throws IOException, InterruptedException {
    return query(sql, Deadline.inSeconds(TIMEOUT_SECONDS));
  }

  /**
   * Runs a query in a new session, which has the postmaster's settings. An idle session reads the
   * configuration files only before its next query, when they may have changed again.
   */
  List<Psql.Row> rowsInNewSession(String sql) throws IOException, InterruptedException {
    try (Psql temporary = connect()) {
      return temporary.query(sql, Deadline.inSeconds(TIMEOUT_SECONDS));
    }
  }

  /** The statement must be safe to repeat, because an old connection may turn out to be closed. */
  private List<Psql.Row> query(String sql, Deadline deadline)
      throws IOException, InterruptedException {
    lock.lockInterruptibly();
    try {
      Psql old = session;
      if (old != null && !old.isClosed()) {
        try {
          return old.query(sql, deadline);
        } catch (Psql.DisconnectedException e) {
          // The server has restarted, or has ended the session.
        }
      }
      Psql next = connect();
      session = next;
      return next.query(sql, deadline);
    } catch (RefusedException e) {
      throw e;
    } catch (Psql.LockTimeoutException e) {
      throw new LockedException(e);
    } catch (IOException e) {
      throw new IOException("cannot query PostgreSQL: " + e.getMessage(), e);
    } finally {
      lock.unlock();
    }
  }

  /** Returns the connection string for the running server. */
  String conninfo() throws IOException {
    ServerProcesses.LockFile file = processes.lockFile();
    if (file.host().isEmpty() || file.port().isEmpty()) {
      throw new IOException("it is not running");
    }
    return "host=" + Psql.conninfoValue(file.host()) + " port=" + file.port();
  }

  /** Opens a new session, which does not hold up the other queries. The caller must close it. */
  Psql connect() throws IOException, InterruptedException {
    String conninfo = conninfo();
    requireNoWaitingLogin();
    Deadline refusal = Deadline.inMillis(REFUSAL_MILLIS);
    try {
      return Psql.connect(programs, conninfo, programs.clientVariables());
    } catch (Psql.DisconnectedException e) {
      requireNoWaitingLogin();
      throw refusal.hasPassed()
          ? e
          : new RefusedException("cannot connect to PostgreSQL: " + e.getMessage(), e);
    }
  }

  /** A login that waits for a lock cannot report that, but the title of its process does. */
  private void requireNoWaitingLogin() throws IOException {
    String title =
        "\\S+ %s \\S+ (initializing|authentication|startup) waiting"
            .formatted(Pattern.quote(programs.database()));
    if (!processes.ofType(title).isEmpty()) {
      throw new LockedException(null);
    }
  }

  /** Signals a reload. Use the {@link Reloader}, which also makes sure that it takes effect. */
  void reload() throws IOException {
    processes.postmaster().ifPresent(postmaster -> Signal.HUP.sendTo(postmaster.pid()));
  }

  /** Closes the connection. The next query opens another. */
  @Override
  public void close() {
    Psql current = session;
    if (current != null) {
      current.close();
    }
  }
}
