package io.baton.fence.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The fence locks that one transaction needs, and what is known about each. */
final class TransactionLocks {
  private enum State {
    MISSING,
    /** The lock is missing, and the transaction has that of an earlier epoch of the resource. */
    OUTDATED,
    /** The lock was acquired, but something that can release it has happened since. */
    DOUBTFUL,
    HELD
  }

  private static final class Entry {
    final FenceLock lock;
    State state;

    Entry(FenceLock lock, State state) {
      this.lock = lock;
      this.state = state;
    }
  }

  private final Connection connection;
  private final Map<String, Entry> byResource = new LinkedHashMap<>();

  TransactionLocks(Connection connection) {
    this.connection = connection;
  }

  /** Adds the lock, unless the transaction has one of that epoch or a later one. */
  void require(FenceLock lock) {
    Entry known = byResource.get(lock.resource());
    if (known == null || known.lock.epoch() < lock.epoch()) {
      boolean upgrade = known != null && known.state != State.MISSING;
      byResource.put(lock.resource(), new Entry(lock, upgrade ? State.OUTDATED : State.MISSING));
    }
  }

  boolean isEmpty() {
    return byResource.isEmpty();
  }

  /** Returns the lock of a resource that was {@linkplain #require required}. */
  FenceLock of(String resource) {
    return Objects.requireNonNull(byResource.get(resource)).lock;
  }

  List<FenceLock> all() {
    return byResource.values().stream().map(entry -> entry.lock).toList();
  }

  /** Makes the next call of {@link #acquire} ask the database about each lock. */
  void doubt() {
    for (Entry entry : byResource.values()) {
      if (entry.state == State.HELD) {
        entry.state = State.DOUBTFUL;
      }
    }
  }

  /** Acquires the locks that are not known to be held. */
  void acquire() throws SQLException {
    for (Entry entry : byResource.values()) {
      acquire(entry, false);
    }
  }

  /**
   * Returns only if the transaction holds all locks now, whatever was known before, or has
   * committed while it held them.
   */
  void verifyBeforeCommit() throws SQLException {
    // A lock's evidence can be a savepoint, whose release destroys the later ones.
    List<Entry> entries = List.copyOf(byResource.values());
    for (int i = entries.size() - 1; i >= 0; i--) {
      Entry entry = entries.get(i);
      entry.lock.approveCommit();
      if (entry.state == State.HELD) {
        if (i == 0 && entry.lock.commitIfHeld(connection)) {
          return;
        }
        entry.state = State.DOUBTFUL;
      }
      acquire(entry, true);
    }
  }

  private void acquire(Entry entry, boolean committing) throws SQLException {
    if (entry.state == State.DOUBTFUL) {
      entry.state = entry.lock.isHeld(connection, committing) ? State.HELD : State.MISSING;
    }
    if (entry.state != State.HELD) {
      entry.lock.acquire(connection, entry.state == State.OUTDATED);
      entry.state = State.HELD;
    }
  }

  void clear() {
    byResource.clear();
  }
}
