package io.baton.testkit;

import static org.awaitility.Awaitility.await;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/** A task or slow stop that blocks until the test finishes it or its thread is interrupted. */
final class SlowWork implements LeaseTask<RuntimeException>, RoleListener, ShardListener {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final CountDownLatch mayFinish = new CountDownLatch(1);
  private final CompletableFuture<Lease> started = new CompletableFuture<>();
  private volatile boolean interrupted;

  @Override
  public void run(Lease lease) {
    started.complete(lease);
    try {
      mayFinish.await();
    } catch (InterruptedException e) {
      interrupted = true;
    }
  }

  /** Waits until the work has started, and returns the lease under which it runs. */
  Lease awaitStarted() {
    await().atMost(TIMEOUT).until(started::isDone);
    return started.join();
  }

  boolean hasStarted() {
    return started.isDone();
  }

  boolean wasInterrupted() {
    return interrupted;
  }

  void finish() {
    mayFinish.countDown();
  }

  @Override
  public void onActive(Lease lease) {}

  @Override
  public void onPassive(Cause cause) {
    throw new AssertionError("the agent calls the variant that takes the lease");
  }

  @Override
  public void onPassive(Lease lease, Cause cause) {
    run(lease);
  }

  @Override
  public void onAssigned(List<Lease> leases) {}

  @Override
  public void onRevoked(List<Lease> leases, Cause cause) {
    run(leases.get(0));
  }
}
