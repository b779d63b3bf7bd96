package io.baton.fence.jdbc;

import io.baton.fence.internal.FenceLock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The fence lock of one epoch, on one connection. */
final class EpochLock implements FenceLock {
  private record DueTime(Instant time, boolean scheduled) {}

  private final FencedResource fence;
  private final FenceToken token;
  private @Nullable Namespace namespace;
  private @Nullable DueTime dueTime;

  /** Whether the transaction is already fenced when {@link #acquire} is called next. */
  private boolean entered;

  EpochLock(FencedResource fence, FenceToken token, boolean entered) {
    this.fence = fence;
    this.token = token;
    this.entered = entered;
  }

  @Override
  public String resource() {
    return token.resource();
  }

  @Override
  public long epoch() {
    return token.epoch();
  }

  /**
   * A repeated call uses the table of the first one, even if the work has switched its database or
   * schema. It also stores the due time again, which may have been rolled back with the lock.
   */
  @Override
  public void acquire(Connection connection, boolean upgrade) throws SQLException {
    Dialect dialect = fence.dialect(connection);
    Namespace current = dialect.namespace(connection);
    Namespace first = namespace == null ? current : namespace;
    namespace = first;
    current.switchTo(first, connection);
    if (!entered) {
      fence.check(connection, token, upgrade);
    }
    entered = false;
    if (dueTime != null) {
      var _ = recordDueTime(connection, dueTime.time(), dueTime.scheduled());
    }
    dialect.leaveEvidence(connection, token);
    first.switchTo(current, connection);
  }

  @Override
  public boolean isHeld(Connection connection, boolean committing) throws SQLException {
    return fence.dialect(connection).findsEvidence(connection, token, committing);
  }

  @Override
  public boolean commitIfHeld(Connection connection) throws SQLException {
    return fence.dialect(connection).commitOnEvidence(connection, token);
  }

  @Override
  public boolean recordDueTime(Connection connection, Instant time, boolean scheduled)
      throws SQLException {
    boolean recorded = fence.storeDueTime(connection, time, scheduled);
    if (recorded) {
      dueTime = new DueTime(time, scheduled);
    }
    return recorded;
  }
}
