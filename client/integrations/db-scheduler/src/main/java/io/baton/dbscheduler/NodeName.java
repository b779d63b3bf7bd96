package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.SchedulerName;
import io.baton.agent.internal.lock.ThreadGrants;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name under which this node picks executions: the name of a persistent lock that it holds, or
 * its plain name if it holds none. Lock names are never reused, so a node that acquires one can
 * conclude that the previous holder has released it, is dead, or has been silent for longer than
 * db-scheduler itself would wait. Any thread may call {@link #getName}. The methods that change the
 * name belong to the thread of the {@link DeadNodeMonitor}.
 */
final class NodeName implements SchedulerName {
  private static final Pattern LOCK_NAME = Pattern.compile(".*@baton-[0-9a-f]{16}");

  /**
   * The maximum length of the plain name. With the lock suffix, it fills the 50 characters of the
   * table's column.
   */
  private static final int MAX_PLAIN_CHARS = 27;

  /** By how much the lock outlasts the heartbeats. It limits the claims that lost nodes leave. */
  private static final Duration HOLD_MARGIN = Duration.ofDays(1);

  /**
   * When a name is replaced. Its lock is never extended, because a cluster below feature level 7
   * does not record that, and a lock that was granted there stays that way.
   */
  private static final Duration MAX_AGE = HOLD_MARGIN.dividedBy(2);

  private final Locks locks;
  private final Duration holdTime;
  private final LongSupplier nanoTime;
  private final String plain;
  private final SecureRandom random = new SecureRandom();
  private volatile @Nullable HeldLock currentLock;
  private long acquiredAtNanos;

  /**
   * Creates a name that has no lock yet.
   *
   * @param heartbeatTimeout the silence after which db-scheduler considers an execution dead
   */
  NodeName(Locks locks, SchedulerName plain, Duration heartbeatTimeout, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.locks = locks;
    this.holdTime = heartbeatTimeout.plus(HOLD_MARGIN);
    String readable = plain.getName().replaceAll("[^!-~]", "_");
    this.plain = readable.substring(0, Math.min(readable.length(), MAX_PLAIN_CHARS));
  }

  /**
   * Returns whether the name has the format of a lock name, which means that a node has held that
   * lock.
   */
  static boolean isLockName(String name) {
    return LOCK_NAME.matcher(name).matches();
  }

  @Override
  public String getName() {
    HeldLock lock = currentLock;
    return lock != null && lock.isValid() ? lock.name() : plain;
  }

  String plain() {
    return plain;
  }

  /** Tries to lock a new name if this node has none. */
  void acquire() {
    if (currentLock == null) {
      String name = plain + "@baton-" + HexFormat.of().toHexDigits(random.nextLong());
      acquiredAtNanos = nanoTime.getAsLong();
      currentLock =
          locks
              .tryPersistentLock(name, holdTime, Duration.ZERO)
              // The node must be able to record the loss of this lock, so no fence may apply it.
              .map(ThreadGrants::detach)
              .orElse(null);
    }
  }

  /** Returns whether the lock is lost or old, or the agent waits for its release. */
  boolean needsReplacing() {
    HeldLock lock = currentLock;
    return lock != null
        && (lock.isReleaseRequested()
            || nanoTime.getAsLong() - acquiredAtNanos >= MAX_AGE.toNanos());
  }

  /**
   * Switches to the plain name. Returns the lock of the former name, which the caller must release.
   */
  Optional<HeldLock> giveUp() {
    HeldLock lock = currentLock;
    currentLock = null;
    return Optional.ofNullable(lock);
  }
}
