package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.SchedulerName;
import io.baton.agent.internal.lock.ThreadGrants;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name under which this node picks executions: the name of a lock that it holds, or its plain
 * name if it holds none. Lock names are never reused, so a node that acquires one can conclude that
 * the previous holder has lost it for good. Any thread may call {@link #getName} and {@link #lock}.
 * The methods that change the name belong to the thread of the {@link DeadNodeMonitor}.
 */
final class NodeName implements SchedulerName {
  private static final Pattern LOCK_NAME = Pattern.compile(".*@baton-[0-9a-f]{16}");

  /**
   * The maximum length of the plain name. With the lock suffix, it fills the 50 characters of the
   * table's column.
   */
  private static final int MAX_PLAIN_CHARS = 27;

  private final Locks locks;
  private final String plain;
  private final SecureRandom random = new SecureRandom();
  private volatile @Nullable HeldLock currentLock;

  NodeName(Locks locks, SchedulerName plain) {
    this.locks = locks;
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

  Optional<HeldLock> lock() {
    return Optional.ofNullable(currentLock);
  }

  String plain() {
    return plain;
  }

  /** Tries to lock a new name, unless this node already has one. */
  void acquireIfAbsent() {
    if (currentLock == null) {
      currentLock =
          locks
              .tryLock(plain + "@baton-" + HexFormat.of().toHexDigits(random.nextLong()))
              // The node must be able to record the loss of this lock, so no fence may apply it.
              .map(ThreadGrants::detach)
              .orElse(null);
    }
  }

  /**
   * Returns whether the lock is lost or about to be lost. The only sign that the agent is closing
   * is that it grants no more locks, so this method probes it with a lock request.
   */
  boolean isFailing() {
    HeldLock lock = currentLock;
    if (lock == null || !lock.isValid()) {
      return lock != null;
    }
    try {
      Optional<HeldLock> probe = locks.tryLock(lock.name());
      probe.ifPresent(HeldLock::close);
      return probe.isPresent();
    } catch (LocksUnavailableException e) {
      return true;
    }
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
