package io.baton.fence.jdbc;

import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** Finds out whether a lost connection or a serialization failure was caused by a newer epoch. */
final class SupersessionDetector {
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final long POLL_LIMIT_MILLIS = 1_000;
  private static final long POLL_MILLIS = 50;

  private final DataSource database;
  private final FenceTable table;
  private final EpochCache memory;

  SupersessionDetector(DataSource database, FenceTable table, EpochCache memory) {
    this.database = database;
    this.table = table;
    this.memory = memory;
  }

  Optional<FencedException> explain(Throwable failure, FenceToken token) {
    boolean lost = SqlErrors.isCausedBy(failure, SqlErrors::isConnectionLost);
    if (!lost && !SqlErrors.isCausedBy(failure, SqlErrors::isSerializationFailure)) {
      return Optional.empty();
    }
    long newest = memory.newest(token);
    if (newest == token.epoch()) {
      newest = readNewestDespiteInterrupt(token, lost);
    }
    if (newest == token.epoch()) {
      return Optional.empty();
    }
    FencedException fenced = memory.refuse(token, newest);
    fenced.initCause(failure);
    return Optional.of(fenced);
  }

  /**
   * Reads the newest epoch even if the thread is interrupted. The agent interrupts work whose lease
   * has expired, which is exactly when a diagnosis is needed.
   */
  private long readNewestDespiteInterrupt(FenceToken token, boolean poll) {
    boolean interrupted = Thread.interrupted();
    try {
      long newest = readNewest(token, poll);
      if (newest == token.epoch() && Thread.interrupted()) {
        interrupted = true;
        newest = readNewest(token, poll);
      }
      return newest;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Returns a newer epoch, or the token's own if none is found.
   *
   * @param poll whether to read repeatedly, because a successor terminates a session shortly before
   *     it commits its claim
   */
  private long readNewest(FenceToken token, boolean poll) {
    FenceDeadline deadline = new FenceDeadline(Duration.ZERO, LIMIT);
    // Keep broken connections open until the end. Otherwise the pool would return the same broken
    // connection again.
    List<Connection> broken = new ArrayList<>();
    try {
      do {
        Optional<Connection> spare =
            SpareConnection.tryAcquire(database, deadline.remainingMillis());
        if (spare.isEmpty()) {
          break;
        }
        Optional<FenceRow> row = read(spare.get(), token, broken);
        boolean again = poll && deadline.elapsedMillis() < POLL_LIMIT_MILLIS;
        if (row.isPresent() && (row.get().epoch() > token.epoch() || !again)) {
          return Math.max(row.get().epoch(), token.epoch());
        }
        FenceDeadline.pause(POLL_MILLIS);
      } while (deadline.remainingMillis() > 0);
    } catch (SQLException unanswered) {
      // The caller reports its original failure.
    } finally {
      broken.forEach(SupersessionDetector::close);
    }
    return token.epoch();
  }

  private Optional<FenceRow> read(Connection connection, FenceToken token, List<Connection> broken)
      throws SQLException {
    boolean lost = false;
    try {
      return Optional.of(
          Transaction.withoutAutoCommit(
              connection,
              c -> new ClaimStepRunner(c, table.detect(c), true).read(token.resource())));
    } catch (SQLException e) {
      lost = SqlErrors.isConnectionLost(e);
      if (!lost) {
        throw e;
      }
      return Optional.empty();
    } finally {
      if (lost) {
        broken.add(connection);
      } else {
        close(connection);
      }
    }
  }

  private static void close(Connection connection) {
    try {
      connection.close();
    } catch (SQLException alreadyBroken) {
      // The connection is being discarded, so the error is ignored.
    }
  }
}
