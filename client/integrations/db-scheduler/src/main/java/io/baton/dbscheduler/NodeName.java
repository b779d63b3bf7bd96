package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.SchedulerName;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name under which this node picks executions: that of a lock which it holds, or else its plain
 * one. No name is used again, so who gets its lock has seen its end. {@link #getName} and {@link
 * #lock} are for any thread, the rest for the lookout's.
 */
final class NodeName implements SchedulerName {
  private static final Pattern LOCKED = Pattern.compile(".*@baton-[0-9a-f]{16}");

  /** With the rest of a name, the 50 characters that the table takes. */
  private static final int PLAIN_CHARS = 27;

  private final Locks locks;
  private final String plain;
  private final SecureRandom random = new SecureRandom();
  private volatile @Nullable HeldLock present;

  NodeName(Locks locks, SchedulerName plain) {
    this.locks = locks;
    String readable = plain.getName().replaceAll("[^!-~]", "_");
    this.plain = readable.substring(0, Math.min(readable.length(), PLAIN_CHARS));
  }

  /** Whether somebody has held the lock of that name. */
  static boolean isOfALock(String name) {
    return LOCKED.matcher(name).matches();
  }

  @Override
  public String getName() {
    HeldLock lock = present;
    return lock != null && lock.isHeld() ? lock.name() : plain;
  }

  Optional<HeldLock> lock() {
    return Optional.ofNullable(present);
  }

  String plain() {
    return plain;
  }

  /** Takes a new one if it has none. */
  void renew() {
    if (present == null) {
      present =
          locks
              .tryLock(plain + "@baton-" + HexFormat.of().toHexDigits(random.nextLong()))
              .orElse(null);
    }
  }

  /** Whether its lock is about to end. An agent that closes says so only by granting no more. */
  boolean isFailing() {
    HeldLock lock = present;
    if (lock == null || !lock.isHeld()) {
      return lock != null;
    }
    try {
      Optional<HeldLock> again = locks.tryLock(lock.name());
      again.ifPresent(HeldLock::close);
      return again.isPresent();
    } catch (LocksUnavailableException e) {
      return true;
    }
  }

  /** From now on it has its plain name; the lock is the caller's to release. */
  Optional<HeldLock> giveUp() {
    HeldLock lock = present;
    present = null;
    return Optional.ofNullable(lock);
  }
}
