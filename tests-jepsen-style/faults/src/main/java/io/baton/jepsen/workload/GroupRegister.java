package io.baton.jepsen.workload;

import io.baton.jepsen.checker.GroupAction;
import io.baton.jepsen.checker.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A group without members whose TTL serves as a register, together with the history of operations
 * on it. Thread-safe.
 */
final class GroupRegister {
  private static final long MIN_TTL_MILLIS = 1_000L;

  private final String name;
  private final AtomicInteger writes = new AtomicInteger();
  private final List<Operation<GroupAction>> operations = new ArrayList<>();
  private final List<Long> seenRevisions = new ArrayList<>();
  private int unknown;
  private int operationsInProgress;

  GroupRegister(String name) {
    this.name = name;
  }

  String name() {
    return name;
  }

  /** Returns a TTL that has not been written before. */
  long nextTtlMillis() {
    return MIN_TTL_MILLIS + writes.incrementAndGet();
  }

  synchronized void add(Operation<GroupAction> operation) {
    operations.add(operation);
    unknown += operation.isOpen() ? 1 : 0;
  }

  /** Records a spec revision that a client received. Ignores 0. */
  synchronized void recordRevision(long revision) {
    if (revision > 0 && !seenRevisions.contains(revision)) {
      seenRevisions.add(revision);
    }
  }

  /** Returns one of the most recently received revisions at random, or 0 if there is none. */
  synchronized long randomRecentRevision() {
    if (seenRevisions.isEmpty()) {
      return 0;
    }
    int back = Math.min(seenRevisions.size(), 1 + ThreadLocalRandom.current().nextInt(3));
    return seenRevisions.get(seenRevisions.size() - back);
  }

  /** Records that a client has started an operation. */
  synchronized void enter() {
    operationsInProgress++;
  }

  /** Records that a client has finished an operation. */
  synchronized void leave() {
    operationsInProgress--;
  }

  /** Returns whether no operation is in progress. */
  synchronized boolean isIdle() {
    return operationsInProgress == 0;
  }

  synchronized List<Operation<GroupAction>> operations() {
    return List.copyOf(operations);
  }

  /**
   * Returns whether the history has reached its limit. A longer history would take too long to
   * check.
   */
  synchronized boolean isFull(int maxOperations, int maxUnknown) {
    return operations.size() >= maxOperations || unknown >= maxUnknown;
  }
}
