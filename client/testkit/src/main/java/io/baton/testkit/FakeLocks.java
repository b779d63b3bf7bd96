package io.baton.testkit;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.NamedLock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a {@link FakeAgent}. They delegate to a real agent in local mode, which is started
 * on first use, so that a test without locks starts no threads. This class is thread-safe.
 */
final class FakeLocks implements Locks {
  private static final String NAME = "fake-agent-locks";

  private @Nullable Agent agent;
  private boolean closed;

  private synchronized Locks locks() {
    if (agent == null) {
      agent =
          Agent.builder().local(true).group(NAME).member(NAME).readiness(Readiness.READY).start();
      if (closed) {
        agent.close();
      }
    }
    return agent.locks();
  }

  /** Refuses new locks. The future completes when those that are held have been released. */
  synchronized CompletableFuture<Void> close() {
    closed = true;
    return agent == null
        ? CompletableFuture.completedFuture(null)
        : agent.closeAsync(LockRequest.FOREVER);
  }

  @Override
  public Optional<HeldLock> acquire(LockRequest request) throws InterruptedException {
    return locks().acquire(request);
  }

  @Override
  public Optional<HeldLock> tryLock(String name, Duration atMost, Duration atLeast) {
    return locks().tryLock(name, atMost, atLeast);
  }

  @Override
  public NamedLock lock(String name) {
    return locks().lock(name);
  }

  @Override
  public NamedLock readLock(String name) {
    return locks().readLock(name);
  }
}
