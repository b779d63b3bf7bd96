package io.baton.agent.internal.replication;

import io.baton.agent.AsyncShardListener;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Surrounds a service's listener with the steps that make promotions and demotions safe for its
 * data. It blocks the callback thread, even if the listener is asynchronous.
 */
public final class ReplicaRoleListener implements AsyncShardListener {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  /** How long a demotion waits for a probe that ignores its interrupt. */
  private static final Duration MAX_DEMOTION_DELAY = Duration.ofSeconds(1);

  private final AsyncShardListener listener;
  private final ReplicaDriver driver;
  private volatile boolean listenerCalled;

  public ReplicaRoleListener(AsyncShardListener listener, ReplicaDriver driver) {
    this.listener = listener;
    this.driver = driver;
  }

  @Override
  public CompletionStage<?> onAssigned(List<Lease> leases) throws Exception {
    listenerCalled = false;
    driver.prepare(leases.get(0));
    listenerCalled = true;
    listener.onAssigned(leases).toCompletableFuture().join();
    driver.confirm(leases.get(0));
    return DONE;
  }

  @Override
  public CompletionStage<?> onRevoked(List<Lease> leases, Cause cause) throws Exception {
    boolean clean = false;
    try {
      beginDemotion(leases.get(0));
      if (listenerCalled) {
        listener.onRevoked(leases, cause).toCompletableFuture().join();
        clean = true;
      }
    } finally {
      driver.endDemotion(clean);
    }
    return DONE;
  }

  private void beginDemotion(Lease lease) {
    Duration spare = lease.remainingToStop().dividedBy(2);
    try {
      driver.beginDemotion(
          (spare.compareTo(MAX_DEMOTION_DELAY) < 0 ? spare : MAX_DEMOTION_DELAY).toNanos());
    } catch (InterruptedException outOfTime) {
      Thread.currentThread().interrupt(); // The listener must still be called.
    }
  }
}
