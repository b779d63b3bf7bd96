package io.baton.fence.jdbc;

import io.baton.fence.FencedException;
import io.baton.fence.internal.FenceLock;
import io.baton.fence.internal.FencedTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Makes a database reject the transactions of a superseded epoch.
 *
 * <p>A lease cannot stop a process that is paused between checking the lease and writing. The fence
 * rejects such a write. The table {@code baton_fence} stores the newest epoch of each resource.
 * Every fenced transaction verifies that row, and holds a lock that keeps the next epoch from
 * claiming it. So a transaction commits entirely before the next epoch begins, or not at all.
 *
 * <pre>{@code
 * Fence fence = new Fence(dataSource, "scheduler", memberId);
 * fence.createTable();
 * fence.claim(epoch); // before the work begins
 * fence.inTransaction(epoch, connection -> store(connection, job));
 * }</pre>
 *
 * <p>This class takes an epoch as a number, such as {@code BATON_EPOCH} under {@code baton run}. A
 * program with an embedded agent passes its lease, lock or run to a {@link GrantFence} instead.
 *
 * <p>If a transaction of an earlier epoch is still open after a grace period (the {@code
 * gracePeriod} parameter), the claim terminates its session. Waits and terminations are logged to
 * the {@link System.Logger} named after this class.
 *
 * <p><b>Only statements on the fenced connection are protected.</b> A {@code JdbcTemplate} or an
 * {@code EntityManager} inside {@link #inTransaction} takes another connection, and its writes are
 * not fenced. If a framework manages the transactions, call {@link #check} on its connection.
 *
 * <p>This class is thread-safe.
 *
 * <p>An equal epoch from the same holder is accepted, because it is the same lease on a new
 * connection.
 */
public final class Fence {
  /** The default grace period before terminating a transaction of an earlier epoch. */
  public static final Duration GRACE_PERIOD = Duration.ofMillis(250);

  /** The default for how long a call keeps waiting for locks after the grace period. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final FencedResource.Database database;
  private final FencedResource resource;

  /** Creates a fence with the default {@link #GRACE_PERIOD} and {@link #TIMEOUT}. */
  public Fence(DataSource database, String resource, String holder) {
    this(database, resource, holder, GRACE_PERIOD);
  }

  /** Creates a fence with the default {@link #TIMEOUT}. */
  public Fence(DataSource database, String resource, String holder, Duration gracePeriod) {
    this(database, resource, holder, gracePeriod, TIMEOUT);
  }

  /**
   * Creates a fence. This does not access the database.
   *
   * @param database PostgreSQL, MySQL, MariaDB (also as a Galera cluster) or H2
   * @param resource the name of the resource that has one active member at a time, such as a group,
   *     a slot of a group, or a lock
   * @param holder the member's id; an epoch is accepted from one holder only
   * @param gracePeriod the grace period: how long a transaction of an earlier epoch may take to
   *     finish before its session is terminated
   * @param timeout how long a call keeps waiting for locks after the grace period, before it throws
   *     {@link java.sql.SQLTimeoutException}
   */
  public Fence(
      DataSource database, String resource, String holder, Duration gracePeriod, Duration timeout) {
    this(
        new FencedResource.Database(
            database,
            Objects.requireNonNull(gracePeriod, "gracePeriod"),
            Objects.requireNonNull(timeout, "timeout")),
        resource,
        holder);
  }

  Fence(FencedResource.Database database, String resource, String holder) {
    this.database = database;
    this.resource =
        new FencedResource(
            database,
            Objects.requireNonNull(resource, "resource"),
            Objects.requireNonNull(holder, "holder"));
  }

  /**
   * Creates the table if it does not exist. Several members may call this at the same time. If the
   * table exists, no privilege to create one is needed.
   *
   * <p>On PostgreSQL, this also adds a trigger to the table if the user may. Without the trigger,
   * concurrent transactions create multixacts.
   */
  public void createTable() throws SQLException {
    Transaction.use(database.source().getConnection(), database.table()::create);
  }

  /**
   * Verifies, without changing anything, that the database can be fenced, that the table exists,
   * and that this user may use it. Call it at startup to find such problems before a failover does.
   *
   * @throws SQLException with the reason and the remedy
   */
  public void verify() throws SQLException {
    try {
      Transaction.use(database.source().getConnection(), database.table()::verify);
    } catch (SQLException e) {
      throw FenceTable.withRemedy(e);
    }
  }

  /**
   * Claims the epoch on one connection from the data source. Once this returns, no earlier epoch
   * commits a fenced transaction. Call it in {@code onActive}. Calling it again is cheap, and
   * restores a claim that the database has lost.
   *
   * <p>If the data source reaches several fence tables, such as one per tenant, call it for each.
   * Transactions in the others are refused.
   *
   * <p>A successor would not stop a transaction in a table that it does not claim. Tables are told
   * apart by the names of their database and schema, so give each server its own {@code Fence} if
   * those names are the same.
   *
   * @throws FencedException if the epoch is superseded, or belongs to another holder
   * @throws java.sql.SQLTimeoutException if a session that cannot be terminated blocks the claim
   */
  public void claim(long epoch) throws SQLException {
    resource.claim(resource.token(epoch));
  }

  /**
   * Runs the work in a fenced transaction, on one connection from the data source. Claims the epoch
   * first if necessary.
   *
   * <p>The epoch is verified again at the commit, so the work may go on after an error with which
   * the database has rolled its transaction back. The work gets a wrapper of the connection, whose
   * {@code unwrap} returns the driver's own.
   *
   * @return the work's result
   * @throws FencedException if the epoch is superseded. Nothing was written, with one exception: if
   *     the cause is a connection that broke during the commit, the transaction may have committed
   *     before the newer epoch's claim.
   */
  public <T, E extends Exception> T inTransaction(long epoch, FencedWork<T, E> work)
      throws SQLException, E {
    FenceToken token = resource.token(epoch);
    EpochClaimer claimer = resource.newClaimer(token);
    while (true) {
      try {
        T result =
            Transaction.<T, E>borrow(
                database.source(), connection -> runFenced(connection, token, claimer, work));
        ProgressSigns.give();
        return result;
      } catch (SQLException | RuntimeException e) {
        if (e instanceof SQLException failure && claimer.canResumeAfter(failure)) {
          continue;
        }
        Optional<FencedException> fenced = explain(e, epoch);
        if (fenced.isPresent()) {
          throw fenced.get();
        }
        throw e;
      }
    }
  }

  /**
   * Fences the transaction on this connection, for callers whose framework commits and rolls back.
   * It needs no other connection. A read-only transaction is checked, but neither claims nor locks.
   *
   * <p>It protects the whole transaction, even if the transaction has already run statements. An
   * epoch that is not claimed yet is claimed in a separate transaction if possible. Otherwise the
   * claim becomes part of this transaction, and other transactions of the epoch wait until this one
   * ends.
   *
   * <p>The lock ends with the transaction, which the database can roll back at any error. So roll
   * back after an error, or call this method again before the commit. Call it again, too, after a
   * rollback to a savepoint that was set before the check.
   *
   * <p>The first of these cases that applies decides where the claim commits:
   *
   * <ul>
   *   <li>On PostgreSQL, before the transaction's first statement: on the caller's connection.
   *   <li>If the pool provides another connection within 100 ms: on that connection. This does not
   *       apply at REPEATABLE READ or above on PostgreSQL, H2, and MariaDB with snapshot isolation,
   *       because the caller's snapshot would miss the claim.
   *   <li>On MariaDB or MySQL, before the first access to a table: on the caller's connection. A
   *       savepoint or {@code SET TRANSACTION} from before the check is lost.
   *   <li>Otherwise with the caller's transaction. After a rollback, the next transaction claims
   *       the epoch again.
   * </ul>
   *
   * <p>A transaction conflicts with a claim only if its snapshot is older than the claim, or if
   * several transactions claim at once. On MariaDB and MySQL, transactions that have to wait for
   * the fence can also conflict with each other.
   *
   * @throws FencedException if the epoch is superseded; the caller must roll back
   * @throws SQLException the caller must roll back. SQLSTATE 40001 means that the transaction
   *     conflicted with a claim, and can be retried.
   * @throws IllegalStateException if the connection is in auto-commit mode
   */
  public void check(Connection connection, long epoch) throws SQLException {
    Optional<FencedTransaction> fenced = fencedTransactionOf(connection);
    if (fenced.isPresent()) {
      fenced.get().add(newLock(epoch));
    } else {
      resource.check(connection, resource.token(epoch), /* upgrade= */ false);
    }
  }

  /**
   * Fences the transaction like {@link #check}, and stores a job's due time in it. The due time
   * commits or rolls back together with the job's writes, so a retry cannot repeat them. Each job
   * needs a resource of its own.
   *
   * <pre>{@code
   * fence.inTransaction(run.epoch(), connection ->
   *     fence.recordDueTime(connection, run.epoch(), run.dueTime()) ? bill(connection) : 0);
   * }</pre>
   *
   * @return false if the due time is already stored, in which case the caller must skip its work
   * @throws FencedException if the epoch is superseded; the caller must roll back
   * @throws SQLException as for {@link #check}, or if a later due time has committed. One that was
   *     more than ten minutes ahead of the database's clock does not block current due times
   * @throws IllegalStateException if the connection is in auto-commit mode
   */
  public boolean recordDueTime(Connection connection, long epoch, Instant dueTime)
      throws SQLException {
    return record(connection, epoch, dueTime, /* scheduled= */ true);
  }

  /**
   * Like {@link #recordDueTime}, for a run that an operator has requested. Such runs have a record
   * of their own, so they neither skip nor supersede a due time of the schedule.
   *
   * @param requestTime the run's due time, which is the time of the request
   */
  public boolean recordRequestedRun(Connection connection, long epoch, Instant requestTime)
      throws SQLException {
    return record(connection, epoch, requestTime, /* scheduled= */ false);
  }

  private boolean record(Connection connection, long epoch, Instant dueTime, boolean scheduled)
      throws SQLException {
    Optional<FencedTransaction> fenced = fencedTransactionOf(connection);
    if (fenced.isPresent()) {
      return fenced.get().recordDueTime(newLock(epoch), dueTime, scheduled);
    }
    check(connection, epoch);
    return resource.storeDueTime(connection, dueTime, scheduled);
  }

  /**
   * Finds out whether a database error means that the epoch was superseded. A session that a
   * successor has terminated sees only a broken connection. {@link #inTransaction} calls this
   * itself; callers of {@link #check} call it after they have closed the failed connection.
   *
   * <p>Only lost connections and serialization failures, at any depth of the chain of causes, are
   * investigated. That takes a connection from the data source, and two seconds at most.
   *
   * @return the exception to throw instead, with the failure as its cause; empty if the epoch is
   *     current or the database does not respond
   */
  public Optional<FencedException> explain(Throwable failure, long epoch) {
    return resource.explain(failure, resource.token(epoch));
  }

  FenceLock newLock(long epoch) {
    return new EpochLock(resource, resource.token(epoch), /* entered= */ false);
  }

  /** Finds the transaction of a connection from {@link #inTransaction} or the Spring starter. */
  private static Optional<FencedTransaction> fencedTransactionOf(Connection connection)
      throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalStateException(
          "the fence needs a transaction: turn the connection's auto-commit off first");
    }
    return FencedTransaction.of(connection);
  }

  private <T, E extends Exception> T runFenced(
      Connection connection, FenceToken token, EpochClaimer claimer, FencedWork<T, E> work)
      throws SQLException, E {
    FenceLock lock = new EpochLock(resource, token, /* entered= */ true);
    FencedTransaction transaction = new FencedTransaction(connection, () -> List.of(lock));
    return Transaction.<T, E>run(
        connection,
        unfenced -> {
          try {
            claimer.enter(resource.ownSteps(connection));
          } catch (SQLException e) {
            throw FenceTable.withRemedy(e);
          }
          transaction.add(lock);
          try {
            T result = work.run(transaction.connection());
            transaction.verify();
            return result;
          } catch (SQLException e) {
            throw SqlErrors.explainActiveTransaction(e);
          }
        });
  }
}
