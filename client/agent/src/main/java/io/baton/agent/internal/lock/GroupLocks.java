package io.baton.agent.internal.lock;

import io.baton.agent.AgentProblem;
import io.baton.agent.Grant;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.agent.lock.NamedLock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Implements {@link Locks} for one group. Each call submits a claim to the protocol core, and waits
 * for the outcome on the caller's thread.
 */
public final class GroupLocks implements Locks {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long SHUTDOWN_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LockEngine engine;
  private final ThreadLocks threadLocks = new ThreadLocks(this);

  public GroupLocks(LockEngine engine) {
    this.engine = engine;
  }

  /**
   * Returns the {@linkplain io.baton.agent.Grant#resource resource} of a lock or job. Fences store
   * it in users' databases, so its format must not change.
   */
  public static String resourceOf(String group, String name) {
    return group + "/locks/" + name;
  }

  @Override
  public Optional<HeldLock> acquire(LockRequest request) throws InterruptedException {
    return acquire(request, termsOf(request));
  }

  private static LockClaim.Terms termsOf(LockRequest request) {
    return new LockClaim.Terms(
        request.name(),
        request.permits(),
        LockGrant.nanos(request.atMost()),
        LockGrant.nanos(request.atLeast()),
        !request.waitTimeout().isZero());
  }

  private Optional<HeldLock> acquire(LockRequest request, LockClaim.Terms terms)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    long timeoutNanos = LockGrant.nanos(request.waitTimeout());
    AgentProblem rejection = null;
    long rejectedAfterNanos = 0;
    while (true) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LockGrant grant = new LockGrant(engine, terms);
      if (awaitGrant(grant, startNanos, timeoutNanos)) {
        try {
          return Optional.of(grant);
        } catch (Error e) {
          grant.releaseAsync();
          throw e;
        }
      }
      LockClaim claim = grant.claim();
      LockClaim.Refusal refusal = claim.refusal();
      long waited = System.nanoTime() - startNanos;
      if (waited >= timeoutNanos && (refusal == null ? claim.isQueued() : refusal.taken())) {
        return Optional.empty();
      }
      if (engine.isClosing()
          || (waited >= timeoutNanos && grant.responseTimeLeft(startNanos) <= 0)) {
        // The last retry has too little time for a response, which must not look like an outage.
        boolean cutShort =
            refusal == null
                && !engine.isClosing()
                && waited - rejectedAfterNanos < LockGrant.RESPONSE_TIMEOUT_NANOS;
        AgentProblem failure = rejection != null && cutShort ? rejection : grant.failure();
        throw new LocksUnavailableException(request.name(), failure.code(), failure.toString());
      }
      if (engine.isWaitOverdue(startNanos)) {
        throw new LocksUnavailableException(
            request.name(),
            ProblemCode.CLOSED,
            "the agent is shutting down, and cannot wait any longer");
      }
      if (refusal != null) {
        rejection = refusal.taken() ? null : grant.failure();
        rejectedAfterNanos = waited;
        TimeUnit.NANOSECONDS.sleep(RETRY_NANOS);
      }
    }
  }

  /**
   * Waits for the lock, and returns whether it was granted. Otherwise the claim is withdrawn. A
   * free lock is acquired even if the wait timeout is shorter than a round trip.
   */
  private boolean awaitGrant(LockGrant grant, long startNanos, long timeoutNanos)
      throws InterruptedException {
    boolean held = false;
    try {
      grant.awaitResponse(GroupLocks::hasResponse, startNanos);
      reportIfResponded(grant);
      long waited = System.nanoTime() - startNanos;
      while (isOpen(grant.claim()) && waited < timeoutNanos && !engine.isWaitOverdue(startNanos)) {
        grant.await(
            claim -> !isOpen(claim),
            Math.min(timeoutNanos, waited + SHUTDOWN_POLL_NANOS),
            startNanos);
        waited = System.nanoTime() - startNanos;
      }
      // After an outage, the response arrives during the second wait.
      reportIfResponded(grant);
      held = grant.claim().wasHeld();
    } finally {
      if (!held) {
        grant.releaseAsync();
      }
    }
    return held;
  }

  private static void reportIfResponded(LockGrant grant) {
    if (hasResponse(grant.claim())) {
      grant.reportResponse();
    }
  }

  private static boolean isOpen(LockClaim claim) {
    return claim.phase() == LockClaim.Phase.OPEN;
  }

  private static boolean hasResponse(LockClaim claim) {
    return claim.phase() != LockClaim.Phase.OPEN || claim.isQueued();
  }

  @Override
  public Optional<HeldLock> tryLock(String name, Duration atMost, Duration atLeast) {
    return acquireUninterruptibly(LockRequest.of(name).holdTimes(atMost, atLeast));
  }

  @Override
  public Optional<HeldLock> tryPersistentLock(String name, Duration atMost, Duration atLeast) {
    return acquireUninterruptibly(
        LockRequest.of(name).holdTimes(atMost, atLeast),
        LockClaim.Terms.ofPersistent(name, LockGrant.nanos(atMost), LockGrant.nanos(atLeast)));
  }

  /**
   * Acquires a lock despite interrupts. An interrupt loses the place in the queue. The thread's
   * interrupt flag is restored afterwards.
   */
  Optional<HeldLock> acquireUninterruptibly(LockRequest request) {
    return acquireUninterruptibly(request, termsOf(request));
  }

  private Optional<HeldLock> acquireUninterruptibly(LockRequest request, LockClaim.Terms terms) {
    boolean interrupted = Thread.interrupted();
    try {
      while (true) {
        try {
          return acquire(request, terms);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public NamedLock lock(String name) {
    return threadLocks.of(LockRequest.of(name));
  }

  @Override
  public NamedLock readLock(String name) {
    return threadLocks.of(LockRequest.of(name).permits(LockRequest.SHARED));
  }

  @Override
  public Optional<Grant> heldByCurrentThread(String name) {
    return LockGrant.ofCurrentThread(engine, name).map(grant -> grant);
  }
}
