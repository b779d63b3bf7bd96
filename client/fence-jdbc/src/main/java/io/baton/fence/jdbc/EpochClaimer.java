package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Claims an epoch and locks the fence on behalf of one call, retrying until the call times out. A
 * claim is needed only if the fence's row has an earlier epoch than the caller's token. All
 * statements run on the connection of the given {@link ClaimStepRunner}.
 *
 * <p>Some pools close a connection when a statement times out. The call can then be {@linkplain
 * #canResumeAfter resumed} on another connection, where it first deals with what blocked it.
 */
final class EpochClaimer {
  private final FenceToken token;
  private final FenceDeadline deadline;
  private final EpochCache epochCache;
  private final ClaimedTables tables;
  private final BlockerEvictor evictor;
  private boolean firstAttempt = true;
  private boolean triedAtOnce;

  /** A wait that has timed out, and the row as it was read before. */
  private record Wait(Dialect dialect, FenceRow row) {}

  /** The wait whose blockers have not been dealt with, or null. */
  private @Nullable Wait unexamined;

  EpochClaimer(
      FenceToken token, FenceDeadline deadline, EpochCache epochCache, ClaimedTables tables) {
    this.tables = tables;
    this.token = token;
    this.deadline = deadline;
    this.epochCache = epochCache;
    this.evictor = new BlockerEvictor(token, deadline, epochCache);
  }

  boolean hasTimeLeft() {
    return deadline.remainingMillis() > 0;
  }

  /**
   * Returns whether a wait has cost the connection, and the call can go on with another one.
   *
   * @throws SQLTimeoutException if so, but the call has used up its time
   */
  boolean canResumeAfter(SQLException failure) throws SQLTimeoutException {
    if (unexamined == null || !SqlErrors.isConnectionLost(failure)) {
      return false;
    }
    evictor.requireTimeLeft(unexamined.dialect());
    return true;
  }

  /**
   * Claims the token's epoch in the table that the connection reaches, and returns that table's
   * location once the claim is committed. Each step must run in its own transaction.
   */
  String claimAnywhere(ClaimStepRunner steps) throws SQLException {
    Optional<String> location = claimAtOnce(steps, Set.of(), /* lock= */ false).location();
    if (location.isPresent()) {
      return location.get();
    }
    claimInSteps(steps);
    return steps.tableLocation();
  }

  /** Claims like {@link #claimAnywhere}, but only in a table in which successors claim too. */
  void claimInKnownTable(ClaimStepRunner steps) throws SQLException {
    if (claimAtOnce(steps, tables.all(), /* lock= */ false).location().isEmpty()) {
      tables.requireKnown(steps);
      claimInSteps(steps);
    }
  }

  private Dialect.QuickClaim claimAtOnce(ClaimStepRunner steps, Set<String> locations, boolean lock)
      throws SQLException {
    if (triedAtOnce || epochCache.wasClaimed(token)) {
      return Dialect.QuickClaim.NONE;
    }
    triedAtOnce = true;
    try {
      Dialect.QuickClaim claim =
          steps.dialect().claimAtOnce(steps.connection(), token, locations, lock);
      if (claim.locked() || claim.location().isPresent()) {
        epochCache.recordClaim(token);
      }
      return claim;
    } catch (SQLException e) {
      // The steps that follow meet the same obstacle, and know what to do about it.
      if (SqlErrors.isTimeout(e)) {
        unexamined = new Wait(steps.dialect(), FenceRow.MISSING);
      } else if (SqlErrors.isConnectionLost(e)) {
        throw e;
      }
      return Dialect.QuickClaim.NONE;
    }
  }

  private void claimInSteps(ClaimStepRunner steps) throws SQLException {
    handleBlockers(steps);
    while (true) {
      Optional<FenceRow> row = read(steps);
      if (row.isPresent() && (isClaimed(row.get()) || tryClaim(steps, row.get()))) {
        epochCache.recordClaim(token);
        return;
      }
      evictor.requireTimeLeft(steps.dialect());
    }
  }

  /** Blocks until the connection's transaction is fenced. */
  void enter(ClaimStepRunner steps) throws SQLException {
    Dialect dialect = steps.dialect();
    if (steps.ownTransactions() && claimAtOnce(steps, tables.all(), /* lock= */ true).locked()) {
      return;
    }
    handleBlockers(steps);
    // Locking a row that has an earlier epoch would block the claim. Read the row first, unless the
    // epoch is known to be claimed.
    boolean skipInitialRead =
        epochCache.wasClaimed(token) || dialect.isReadOnly(steps.connection());
    if (!skipInitialRead) {
      restart(steps);
    }
    FenceRow row = skipInitialRead ? token.row() : read(steps).orElse(token.row());
    while (true) {
      if (isClaimed(row)) {
        Optional<Dialect.Observation> found = tryLock(steps);
        if (found.isPresent()) {
          row = found.get().row();
          if (isClaimed(row)) {
            epochCache.recordClaim(token);
            return;
          }
          if (found.get().readOnly()) {
            return;
          }
          epochCache.recordLostClaim();
          restart(steps);
        }
        evictor.requireTimeLeft(dialect);
        continue;
      }
      tables.requireKnown(steps);
      if (tryClaim(steps, row)) {
        epochCache.recordClaim(token);
        if (!steps.ownTransactions()) {
          // The claim's exclusive locks fence the transaction that it is part of.
          return;
        }
        row = token.row();
      } else {
        evictor.requireTimeLeft(dialect);
        row = epochCache.wasClaimed(token) ? token.row() : read(steps).orElse(token.row());
      }
    }
  }

  /**
   * Returns whether the token's epoch is claimed, or false if the row has an earlier epoch. Throws
   * if the row refuses the token.
   */
  private boolean isClaimed(FenceRow row) {
    if (token.isRefusedBy(row)) {
      throw epochCache.refuse(token, row.epoch());
    }
    return row.equals(token.row());
  }

  private Optional<Dialect.Observation> tryLock(ClaimStepRunner steps) throws SQLException {
    try {
      Optional<Dialect.Observation> found =
          steps.dialect().lock(steps.connection(), token, deadline);
      if (found.isPresent()) {
        return found;
      }
    } catch (SQLException e) {
      boolean retryable = SqlErrors.isSerializationFailure(e) || SqlErrors.isTimeout(e);
      if (!steps.ownTransactions() || !retryable) {
        throw e;
      }
    }
    unexamined = new Wait(steps.dialect(), token.row());
    restart(steps);
    handleBlockers(steps);
    return Optional.empty();
  }

  private boolean tryClaim(ClaimStepRunner steps, FenceRow from) throws SQLException {
    long waitMillis = deadline.claimWaitMillis(firstAttempt);
    firstAttempt = false;
    // Only the queue gets a claim past writers whose transactions overlap without a gap.
    ClaimAttempt attempt =
        new ClaimAttempt(token, from, steps.ownTransactions(), evictor.isWayClear());
    boolean polls = steps.dialect().polls() && !attempt.queues();
    try {
      return steps.write(
          polls ? FenceDeadline.LOCK_WAIT_MILLIS : waitMillis,
          sql -> steps.dialect().claim(sql, attempt));
    } catch (SQLException e) {
      boolean deadlock = steps.ownTransactions() && SqlErrors.isDeadlock(e);
      if (!deadlock && !SqlErrors.isTimeout(e)) {
        throw e;
      }
    }
    unexamined = new Wait(steps.dialect(), from);
    handleBlockers(steps);
    if (steps.dialect().polls() && !evictor.isWayClear()) {
      FenceDeadline.pause(FenceDeadline.FIRST_WAIT_MILLIS);
    }
    return false;
  }

  private Optional<FenceRow> read(ClaimStepRunner steps) throws SQLException {
    try {
      return Optional.of(steps.read(token.resource()));
    } catch (SQLException e) {
      if (!SqlErrors.isTimeout(e)) {
        throw e;
      }
    }
    unexamined = new Wait(steps.dialect(), FenceRow.MISSING);
    handleBlockers(steps);
    return Optional.empty();
  }

  private void handleBlockers(ClaimStepRunner steps) throws SQLException {
    if (unexamined != null) {
      evictor.onBlocked(steps, unexamined.row());
      unexamined = null;
    }
  }

  /**
   * Drops the locks and the snapshot of a transaction that has run only the fence's own statements.
   */
  private static void restart(ClaimStepRunner steps) throws SQLException {
    if (steps.ownTransactions()) {
      Transaction.rollBack(steps.connection());
    }
  }
}
