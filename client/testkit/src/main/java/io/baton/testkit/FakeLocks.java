package io.baton.testkit;

import io.baton.agent.Agent;
import io.baton.agent.Grant;
import io.baton.agent.Readiness;
import io.baton.agent.internal.identity.MemberIds;
import io.baton.agent.internal.lock.GroupLocks;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.NamedLock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a {@link FakeAgent}. They delegate to a real agent in local mode, which is started
 * on first use, so that a test without locks starts no threads. This class is thread-safe.
 */
final class FakeLocks implements Locks {
  /** The member id of the real agent, and its group if no other name is valid. */
  static final String NAME = "fake-agent-locks";

  /** The locks of running jobs by name. They are empty until the agent is started. */
  private final Map<String, Optional<HeldLock>> jobLocks = new HashMap<>();

  private final String group;
  private @Nullable Agent agent;
  private long lastJobEpoch;
  private volatile boolean closed;

  FakeLocks(String group) {
    String valid = MemberIds.normalize(group); // a real agent does not accept every name
    this.group = valid.isEmpty() ? NAME : valid;
  }

  String resourceOf(String name) {
    return GroupLocks.resourceOf(group, name);
  }

  private synchronized Locks locks() {
    if (agent == null) {
      agent =
          Agent.builder()
              .local(true)
              .group(group)
              .member(NAME)
              .readiness(Readiness.READY)
              .shutdownHook(false)
              .start();
      Locks started = agent.group().locks();
      // A lock's epoch must be greater than that of every earlier run of the job with its name.
      for (long epoch = 0; epoch < lastJobEpoch; epoch++) {
        started.tryLock(NAME).ifPresent(HeldLock::close);
      }
      jobLocks.replaceAll((name, none) -> started.tryLock(name));
      if (closed) {
        agent.close();
      }
    }
    return agent.group().locks();
  }

  /** Takes the lock of a job's name if it is free, without starting the agent. */
  synchronized boolean tryLockForJob(String name) {
    if (closed || jobLocks.containsKey(name)) {
      return false;
    }
    Optional<HeldLock> held = agent == null ? Optional.empty() : tryLock(name);
    if (agent != null && held.isEmpty()) {
      return false;
    }
    jobLocks.put(name, held);
    return true;
  }

  /** Returns the epoch for a run that has just taken its lock. */
  synchronized long epochForJob(String name) {
    return jobLocks
        .getOrDefault(name, Optional.empty())
        .map(HeldLock::epoch)
        .orElseGet(() -> ++lastJobEpoch);
  }

  synchronized void unlockForJob(String name) {
    jobLocks.getOrDefault(name, Optional.empty()).ifPresent(HeldLock::close);
    jobLocks.remove(name);
  }

  boolean isClosed() {
    return closed;
  }

  /** The future completes when the locks that are held now have been released. */
  synchronized CompletableFuture<Void> handOver(Duration waitLimit) {
    if (!jobLocks.isEmpty()) {
      var _ = locks(); // the agent waits for the jobs
    }
    return agent == null ? CompletableFuture.completedFuture(null) : agent.handOver(waitLimit);
  }

  /** Refuses new locks. The future completes when those that are held have been released. */
  synchronized CompletableFuture<Void> close() {
    if (!jobLocks.isEmpty()) {
      var _ = locks(); // the agent waits for the jobs
    }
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
  public Optional<HeldLock> tryPersistentLock(String name, Duration atMost, Duration atLeast) {
    return locks().tryPersistentLock(name, atMost, atLeast);
  }

  @Override
  public NamedLock lock(String name) {
    return locks().lock(name);
  }

  @Override
  public NamedLock readLock(String name) {
    return locks().readLock(name);
  }

  @Override
  public Optional<Grant> heldByCurrentThread(String name) {
    return locks().heldByCurrentThread(name);
  }
}
