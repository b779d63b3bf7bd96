package io.baton.jepsen.bench.membership;

import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The subscribers of one group, and a member that joins and leaves while they watch. */
final class Subscribers implements Roster.Subscriber {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String VISITOR = "visitor";

  private final Roster roster;
  private final int count;
  private final AtomicInteger othersSeen = new AtomicInteger();
  private final Semaphore visitorChanges = new Semaphore(0);

  Subscribers(Roster roster, int count) throws Exception {
    this.roster = roster;
    this.count = count;
    for (int i = 0; i < count; i++) {
      roster.subscribe(i, this);
    }
  }

  @Override
  public void joined(String member) {
    record(member, 1);
  }

  @Override
  public void left(String member) {
    record(member, -1);
  }

  private void record(String member, int difference) {
    if (member.equals(VISITOR)) {
      visitorChanges.release();
    } else {
      othersSeen.addAndGet(difference);
    }
  }

  /** Blocks until every subscriber sees that many members. */
  void awaitMembers(int members) throws InterruptedException {
    Await.until(members + " members", TIMEOUT, () -> othersSeen.get() == members * count);
  }

  /** Lets a member join and leave, and returns the milliseconds until all had seen the join. */
  double visit() throws Exception {
    long startNanos = System.nanoTime();
    AutoCloseable membership = roster.join(VISITOR);
    awaitChange();
    long nanos = System.nanoTime() - startNanos;
    membership.close();
    awaitChange();
    return nanos / 1e6;
  }

  private void awaitChange() throws InterruptedException {
    if (!visitorChanges.tryAcquire(count, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException("a subscriber has missed a change");
    }
  }
}
