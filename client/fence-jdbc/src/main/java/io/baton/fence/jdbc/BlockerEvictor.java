package io.baton.fence.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Handles the sessions that block one call: logs them, terminates those of earlier epochs after the
 * grace period, and explains a timeout. Used by the calling thread only.
 */
final class BlockerEvictor {
  private static final long LOG_INTERVAL_MILLIS = 2_000;
  private static final int MAX_NAMED = 5;

  private final FenceToken token;
  private final FenceDeadline deadline;
  private final EpochCache memory;
  private List<Blocker> blockers = List.of();
  private @Nullable SQLException denial;
  private long nextLogMillis;
  private boolean wayClear;

  BlockerEvictor(FenceToken token, FenceDeadline deadline, EpochCache memory) {
    this.token = token;
    this.deadline = deadline;
    this.memory = memory;
  }

  /**
   * Handles the sessions that block the call. Call this after each attempt that timed out on a
   * lock.
   */
  void onBlocked(ClaimStepRunner steps, FenceRow committed) throws SQLException {
    Dialect dialect = steps.dialect();
    wayClear = false;
    try {
      blockers =
          steps.inspect(sql -> dialect.blockers(sql, token, committed, steps.ownTransactions()));
      for (Blocker blocker : blockers) {
        if (blocker.isLaterThan(token)) {
          throw memory.refuse(token, blocker.epoch().getAsLong());
        }
      }
      logWait();
      if (deadline.isGracePeriodOver()) {
        terminateEarlierEpochs(steps);
        wayClear = denial == null && blockers.stream().allMatch(each -> willYield(each, steps));
      }
    } catch (SQLException e) {
      if (!SqlErrors.isTimeout(e)) {
        throw e;
      }
      logWait();
    }
    FenceDeadline.pause(1);
  }

  /**
   * Callers' transactions of one epoch can block each other's claims. The database detects that
   * deadlock only if they wait in its queue.
   */
  private boolean willYield(Blocker blocker, ClaimStepRunner steps) {
    return blocker.isEarlierThan(token)
        || (!steps.ownTransactions() && blocker.epoch().isPresent());
  }

  /** Returns whether the last call of {@link #onBlocked} has found that a wait should succeed. */
  boolean isWayClear() {
    return wayClear;
  }

  private void terminateEarlierEpochs(ClaimStepRunner steps) throws SQLException {
    if (!steps.ownTransactions()
        && steps.dialect().terminationCommits()
        && blockers.stream().anyMatch(blocker -> blocker.isEarlierThan(token))) {
      // The caller's earlier statements must not commit without the fence.
      Transaction.rollBack(steps.connection());
      try {
        terminateEarlierEpochs(new ClaimStepRunner(steps.connection(), steps.dialect(), true));
      } catch (SQLException e) {
        throw ClaimStepRunner.rolledBack(e);
      }
      throw ClaimStepRunner.rolledBack(denial);
    }
    for (Blocker blocker : blockers) {
      if (blocker.isEarlierThan(token)) {
        terminate(steps, blocker);
      }
    }
  }

  private void terminate(ClaimStepRunner steps, Blocker blocker) throws SQLException {
    try {
      if (steps.inspect(sql -> steps.dialect().terminate(sql, token, blocker))) {
        FenceLog.log(Level.WARNING, "Fence: " + token + " terminated " + blocker);
      }
    } catch (SQLException e) {
      if (!SqlErrors.isDenied(e)) {
        throw e;
      }
      if (denial == null) {
        String remedy = steps.dialect().terminationRemedy();
        FenceLog.log(
            Level.WARNING, "Fence: " + token + " may not terminate " + blocker + ". " + remedy);
      }
      denial = e;
    }
  }

  private void logWait() {
    long elapsed = deadline.elapsedMillis();
    if (elapsed >= nextLogMillis) {
      FenceLog.log(
          elapsed < LOG_INTERVAL_MILLIS ? Level.INFO : Level.WARNING,
          "Fence: " + token + " has waited " + elapsed + " ms for " + describeBlockers());
      nextLogMillis = elapsed + LOG_INTERVAL_MILLIS;
    }
  }

  /** Throws once the call has used up its time. */
  void requireTimeLeft(Dialect dialect) throws SQLTimeoutException {
    if (deadline.remainingMillis() > 0) {
      return;
    }
    String advice;
    if (denial != null) {
      advice = "This database user may not terminate it. " + dialect.terminationRemedy();
    } else if (blockers.isEmpty()) {
      advice =
          "Look for a lock on the table baton_fence. If another member's user holds it: "
              + dialect.terminationRemedy();
    } else if (blockers.stream().anyMatch(blocker -> blocker.isEarlierThan(token))) {
      advice = "It was terminated, but has not finished its rollback. Retry later.";
    } else {
      advice =
          "Only sessions of earlier epochs are terminated. Retry when that transaction has ended.";
    }
    throw new SQLTimeoutException(
        token
            + " timed out after "
            + deadline.elapsedMillis()
            + " ms at the fence, waiting for "
            + describeBlockers()
            + ". "
            + advice,
        "HYT00",
        denial);
  }

  private String describeBlockers() {
    if (blockers.isEmpty()) {
      return "a session that it cannot identify";
    }
    String named =
        blockers.stream().limit(MAX_NAMED).map(Blocker::toString).collect(Collectors.joining(", "));
    int others = blockers.size() - MAX_NAMED;
    return others > 0 ? named + " and " + others + " more" : named;
  }
}
