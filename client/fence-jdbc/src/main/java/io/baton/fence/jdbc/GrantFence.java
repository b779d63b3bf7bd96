package io.baton.fence.jdbc;

import io.baton.agent.Grant;
import io.baton.agent.job.JobRun;
import io.baton.agent.lock.LockLostException;
import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Makes a database reject the transactions of a superseded lease, lock or job run. One instance
 * serves all grants of a member.
 *
 * <pre>{@code
 * GrantFence fence = new GrantFence(dataSource, memberId);
 * fence.createTable();
 * fence.claim(lease); // in onActive
 * fence.inTransaction(lease, connection -> store(connection, job));
 * }</pre>
 *
 * <p>Each method calls the {@link Fence} of the grant's {@linkplain Grant#resource resource} with
 * the grant's epoch, and has the guarantees that are described there. The Spring starter uses the
 * same rows. This class needs {@code baton-agent}; a program that has only an epoch, as under
 * {@code baton run}, uses {@code Fence} itself.
 *
 * <p>Only the database decides whether a transaction may commit. The fence does not ask whether the
 * grant {@linkplain Grant#isValid is valid}, so a lease under {@code hold-if-fenced} keeps writing
 * until a successor has claimed. Do not fence a lock that has several permits, because each of its
 * holders would supersede the earlier ones.
 *
 * <p>This class is thread-safe.
 *
 * <p>This is a separate class so that programs without the agent library can use {@link Fence}.
 */
public final class GrantFence {
  private final ResourceFences fences;
  private final String member;
  private final Fence wholeTable;

  /** Creates a fence with the default {@link Fence#GRACE_PERIOD} and {@link Fence#TIMEOUT}. */
  public GrantFence(DataSource database, String member) {
    this(database, member, Fence.GRACE_PERIOD, Fence.TIMEOUT);
  }

  /**
   * Creates a fence. This does not access the database.
   *
   * @param database PostgreSQL, MySQL, MariaDB (also as a Galera cluster) or H2
   * @param member the member's id
   * @param gracePeriod how long a transaction of an earlier grant may take to finish before its
   *     session is terminated
   * @param timeout how long a call keeps waiting for locks after the grace period, before it throws
   *     {@link java.sql.SQLTimeoutException}
   */
  public GrantFence(DataSource database, String member, Duration gracePeriod, Duration timeout) {
    this.fences = new ResourceFences(database, gracePeriod, timeout);
    this.member = member;
    this.wholeTable = fences.of("", () -> member);
  }

  /** Creates the table if it does not exist; see {@link Fence#createTable}. */
  public void createTable() throws SQLException {
    wholeTable.createTable();
  }

  /** Verifies at startup that the database can be fenced; see {@link Fence#verify}. */
  public void verify() throws SQLException {
    wholeTable.verify();
  }

  /**
   * Claims the grant's epoch. Once this returns, no earlier grant of its resource commits a fenced
   * transaction; see {@link Fence#claim}.
   *
   * @throws FencedException if the grant is superseded
   */
  public void claim(Grant grant) throws SQLException {
    of(grant).claim(grant.epoch());
  }

  /**
   * Runs the work in a fenced transaction, and claims first if necessary. <b>Only statements on the
   * given connection are protected</b>; see {@link Fence#inTransaction}.
   *
   * @return the work's result
   * @throws FencedException if the grant is superseded
   * @throws LockLostException if the grant is a run that has {@linkplain JobRun#hasTimedOut timed
   *     out}. The transaction is rolled back
   */
  public <T, E extends Exception> T inTransaction(Grant grant, FencedWork<T, E> work)
      throws SQLException, E {
    FencedWork<T, E> limited =
        connection -> {
          T result = work.run(connection);
          if (grant instanceof JobRun run && run.hasTimedOut()) {
            throw new LockLostException(run.name(), run.epoch());
          }
          return result;
        };
    return of(grant).inTransaction(grant.epoch(), limited);
  }

  /**
   * Fences the open transaction on a connection, for callers whose framework commits and rolls
   * back; see {@link Fence#check}. Roll back after any exception.
   *
   * @throws FencedException if the grant is superseded
   */
  public void check(Connection connection, Grant grant) throws SQLException {
    of(grant).check(connection, grant.epoch());
  }

  /**
   * Fences the transaction like {@link #check}, and stores the run's due time in it, so that a
   * retry cannot repeat its writes; see {@link Fence#recordDueTime}.
   *
   * <pre>{@code
   * fence.inTransaction(run, connection -> fence.recordDueTime(connection, run) ? bill(connection) : 0);
   * }</pre>
   *
   * @return false if the due time is already stored, in which case the caller must skip its work
   * @throws FencedException if the run is superseded
   */
  public boolean recordDueTime(Connection connection, JobRun run) throws SQLException {
    return run.isScheduled()
        ? of(run).recordDueTime(connection, run.epoch(), run.dueTime())
        : of(run).recordRequestedRun(connection, run.epoch(), run.dueTime());
  }

  /**
   * Finds out whether a database error means that the grant was superseded; see {@link
   * Fence#explain}.
   *
   * @return the exception to throw instead, or empty if the grant is not known to be superseded
   */
  public Optional<FencedException> explain(Throwable failure, Grant grant) {
    return of(grant).explain(failure, grant.epoch());
  }

  private Fence of(Grant grant) {
    return fences.of(grant.resource(), () -> member);
  }
}
