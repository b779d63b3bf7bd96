package io.baton.fence.jdbc;

import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * A row of a database that remembers the newest epoch of a resource, such as a group, and refuses
 * the writes of every older one.
 *
 * <p>A lease alone can't stop a process that is paused between its last look at the clock and its
 * write. The fence can: every transaction that writes begins with a look at the row, which it keeps
 * locked until it ends, together with others of its epoch. Whoever is active next raises the row
 * first, and for that nobody may have it locked. So a transaction commits wholly before the next
 * epoch, or not at all.
 *
 * <p>Who is frozen inside a transaction would keep the row for ever. His session is ended instead:
 * nothing that he wrote in it is kept. That takes a second connection, and the same database user,
 * or one who may end others' sessions.
 *
 * <pre>{@code
 * Fence fence = new Fence(dataSource, "scheduler", "sched-a");
 * ...
 * fence.inTransaction(lease.epoch(), connection -> store(connection, job));
 * }</pre>
 *
 * <p>It protects what is written in these transactions, and nothing else: no other database, no
 * mail that was sent meanwhile, no transaction that doesn't ask it. The table is {@code
 * baton_fence}; the statements that make it are beside this class, one file a database, for those
 * who keep their schema themselves.
 *
 * <p>Any thread may use it.
 */
public final class Fence {
  /** How long a transaction of an earlier epoch may take to end by itself. */
  public static final Duration PATIENCE = Duration.ofMillis(250);

  private final DataSource database;
  private final String resource;
  private final String holder;
  private final Duration patience;
  private volatile long claimed = Long.MIN_VALUE;

  /** As below, with {@link #PATIENCE}. */
  public Fence(DataSource database, String resource, String holder) {
    this(database, resource, holder, PATIENCE);
  }

  /**
   * A fence around a resource; nothing is asked of the database yet.
   *
   * @param database PostgreSQL, MySQL, MariaDB or H2
   * @param resource what has one active at a time: a group, or a group and a slot
   * @param holder who is active here, such as the member's id; an epoch counts for one holder only
   * @param patience how long a transaction of an earlier epoch may take to end by itself
   */
  public Fence(DataSource database, String resource, String holder, Duration patience) {
    this.database = database;
    this.resource = Objects.requireNonNull(resource);
    this.holder = Objects.requireNonNull(holder);
    this.patience = patience;
  }

  /** Makes the table, unless it is there. */
  public void createTable() throws SQLException {
    try (Connection connection = database.getConnection()) {
      boolean unused =
          Transaction.run(
              connection,
              c -> {
                Dialect.of(c).createTable(c);
                return true;
              });
    }
  }

  /**
   * Raises the row to this epoch, in a transaction of its own. From its return on no earlier epoch
   * writes anything. Call it in {@code onActive}, so that the first transaction need not.
   *
   * @throws FencedException somebody newer was here, or the epoch is another holder's
   */
  public synchronized void claim(long epoch) throws SQLException {
    if (claimed != epoch) {
      new Claim(database, resource, holder, patience).raiseTo(epoch);
      claimed = epoch;
    }
  }

  /**
   * Runs the work in a transaction that is committed only if this epoch is the newest then.
   *
   * @return what the work returned
   * @throws FencedException it is not; nothing was written
   */
  public <T, E extends Exception> T inTransaction(long epoch, FencedWork<T, E> work)
      throws SQLException, E {
    claim(epoch);
    try (Connection connection = database.getConnection()) {
      return Transaction.run(
          connection,
          c -> {
            check(c, epoch);
            return work.run(c);
          });
    }
  }

  /**
   * Makes a fenced transaction of the one that has begun on this connection: the first thing to do
   * in it. For services whose framework begins and ends transactions; they {@link #claim} the epoch
   * before, or the first of them needs a second connection for that.
   *
   * @throws FencedException the epoch is not the newest: the transaction has to be rolled back
   * @throws IllegalStateException no transaction has begun
   */
  public void check(Connection connection, long epoch) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalStateException(
          "no transaction has begun: turn the connection's auto-commit off first");
    }
    claim(epoch);
    Stand stand = Dialect.of(connection).lock(connection, resource);
    if (!stand.isAt(epoch, holder)) {
      throw new FencedException(resource, epoch, stand.epoch());
    }
  }

  /**
   * Finds out whether a database error means that the epoch was superseded. Call it after the
   * failed connection was closed or aborted.
   */
  public Optional<FencedException> explain(Throwable failure, long epoch) {
    try (Connection connection = database.getConnection()) {
      Stand stand = Transaction.run(connection, c -> Dialect.of(c).read(c, resource));
      if (stand.epoch() <= epoch) {
        return Optional.empty();
      }
      FencedException fenced = new FencedException(resource, epoch, stand.epoch());
      fenced.initCause(failure);
      return Optional.of(fenced);
    } catch (SQLException e) {
      failure.addSuppressed(e);
      return Optional.empty();
    }
  }
}
