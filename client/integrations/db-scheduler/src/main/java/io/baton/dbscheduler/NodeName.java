package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.SchedulerName;
import io.baton.agent.internal.lock.ThreadGrants;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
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
   * For how long executions are picked under one name. Its lock is never extended, because a
   * cluster below feature level 7 does not record that. It is held for as long again, because a
   * pick that commits after the release would look dead, and run twice.
   */
  private static final Duration PICK_TIME = HOLD_MARGIN.dividedBy(2);

  private record Held(HeldLock lock, long acquiredAtNanos) {}

  private final Locks locks;
  private final Duration holdTime;
  private final LongSupplier nanoTime;
  private final String plain;
  private final SecureRandom random = new SecureRandom();
  private final List<Held> held = new ArrayList<>();

  /** The last of {@link #held}, or null if executions are picked under the plain name. */
  private volatile @Nullable HeldLock currentLock;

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

  /** Tries to lock a new name if this node has none, or an old one. The old one stays locked. */
  void acquire() {
    if (currentLock != null && !isOlderThan(held.getLast(), PICK_TIME)) {
      return;
    }
    currentLock = null;
    String name = plain + "@baton-" + HexFormat.of().toHexDigits(random.nextLong());
    long now = nanoTime.getAsLong();
    locks
        .tryPersistentLock(name, holdTime, Duration.ZERO)
        // The node must be able to record the loss of this lock, so no fence may apply it.
        .map(ThreadGrants::detach)
        .ifPresent(lock -> {
          held.add(new Held(lock, now));
          currentLock = lock;
        });
  }

  /**
   * Gives up the names whose locks are lost or about to run out, or whose release the agent waits
   * for. Returns those locks, which the caller must release.
   */
  List<HeldLock> giveUpFailing() {
    return giveUp(each -> each.lock().isReleaseRequested() || isOlderThan(each, HOLD_MARGIN));
  }

  /** Switches to the plain name. Returns all locks, which the caller must release. */
  List<HeldLock> giveUpAll() {
    return giveUp(_ -> true);
  }

  private List<HeldLock> giveUp(Predicate<Held> selection) {
    List<Held> selected = held.stream().filter(selection).toList();
    if (!selected.isEmpty() && selected.contains(held.getLast())) {
      currentLock = null;
    }
    held.removeAll(selected);
    return selected.stream().map(Held::lock).toList();
  }

  private boolean isOlderThan(Held name, Duration age) {
    return nanoTime.getAsLong() - name.acquiredAtNanos() >= age.toNanos();
  }
}
