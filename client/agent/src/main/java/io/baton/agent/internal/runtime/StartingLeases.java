package io.baton.agent.internal.runtime;

import io.baton.agent.Lease;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.stuck.WatchedWork;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The unmodifiable list that one {@code onAssigned} gets. It notes when the listener last turned to
 * another lease, which is the only sign of progress that such a call gives. Thread-safe.
 */
final class StartingLeases extends AbstractList<Lease> implements RandomAccess {
  private final List<HeldLease> leases;
  private final AgentClock clock;
  private volatile int lastIndex;
  private volatile long progressAt;

  StartingLeases(List<HeldLease> leases, AgentClock clock) {
    this.leases = leases;
    this.clock = clock;
    this.progressAt = clock.nanos();
  }

  @Override
  public Lease get(int index) {
    if (index != lastIndex) {
      lastIndex = index;
      progressAt = clock.nanos();
      var _ = WatchedWork.signal();
    }
    return leases.get(index);
  }

  @Override
  public int size() {
    return leases.size();
  }

  long progressAt() {
    return progressAt;
  }
}
