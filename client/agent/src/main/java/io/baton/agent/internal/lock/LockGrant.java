package io.baton.agent.internal.lock;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.lock.LockClaims;
import io.baton.agent.internal.protocol.lock.SupervisedWork;
import io.baton.agent.internal.stuck.WatchedWork;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockLostException;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.LocksUnavailableException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Implements {@link HeldLock} on top of a claim. Only one thread at a time may wait on it. */
final class LockGrant implements HeldLock {
  /**
   * How long a caller waits for a response, or for an outage to end. It is longer than an election.
   */
  static final long RESPONSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final LockEngine engine;
  private final String group;
  private final Semaphore changes = new Semaphore(0);
  private final AtomicBoolean released = new AtomicBoolean();
  private final LockClaim claim;

  /** Whether the lock no longer belongs to the thread that has claimed it. */
  private volatile boolean detached;

  /** Submits a claim for the lock. */
  LockGrant(LockEngine engine, LockClaim.Terms terms) {
    this.engine = engine;
    this.group = engine.name();
    AtomicReference<LockClaim> submitted = new AtomicReference<>();
    try {
      engine.drive((core, now) -> submitted.set(core.claim(now, group, terms, changes::release)));
      this.claim = Objects.requireNonNullElseGet(submitted.get(), () -> LockClaims.refuse(terms));
      ThreadGrants.add(this);
    } catch (Error e) {
      LockClaim lost = submitted.get();
      if (lost != null) {
        lost.abandon();
      }
      engine.errors().record(e);
      throw e;
    }
  }

  /** Returns a valid grant of the lock that the calling thread has claimed. */
  static Optional<LockGrant> ofCurrentThread(LockEngine engine, String name) {
    return ThreadGrants.submitted().stream()
        .filter(each -> each.engine.equals(engine) && each.name().equals(name) && each.isValid())
        .findAny();
  }

  boolean isHeldIn(LockEngine other) {
    return engine.equals(other) && claim.phase() == LockClaim.Phase.HELD;
  }

  boolean isDetached() {
    return detached;
  }

  void detach() {
    detached = true;
  }

  /** Returns whether the lock was granted to one holder. It may have been lost since. */
  boolean wasGrantedExclusively() {
    return claim.wasHeld() && claim.terms().permits() == 1;
  }

  /** Converts a duration to nanoseconds, saturating at {@code Long.MAX_VALUE}. */
  static long nanos(Duration time) {
    return TimeUnit.NANOSECONDS.convert(time);
  }

  LockClaim claim() {
    return claim;
  }

  /**
   * Waits until the condition holds, or until the timeout has passed since the given start time.
   */
  void await(Predicate<LockClaim> condition, long timeoutNanos, long startNanos)
      throws InterruptedException {
    while (!condition.test(claim)) {
      if (!changes.tryAcquire(
          timeoutNanos - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS)) {
        return;
      }
    }
  }

  /** Waits until the condition holds or {@link #responseTimeLeft} has run out. */
  void awaitResponse(Predicate<LockClaim> condition, long startNanos) throws InterruptedException {
    while (!condition.test(claim)) {
      long left = responseTimeLeft(startNanos);
      if (left <= 0) {
        return;
      }
      var _ = changes.tryAcquire(left, TimeUnit.NANOSECONDS);
    }
  }

  /**
   * Returns how much longer a response is worth waiting for. An outage that began before the call
   * counts from its own start, so that callers do not each wait in vain during a long outage.
   */
  long responseTimeLeft(long startNanos) {
    return RESPONSE_TIMEOUT_NANOS - Math.max(System.nanoTime() - startNanos, engine.outageNanos());
  }

  /** Returns why the claim was not granted. */
  AgentProblem failure() {
    if (engine.isLeaving()) {
      return new AgentProblem(ProblemCode.CLOSED, "the agent has left group " + group);
    }
    LockClaim.Refusal refusal = engine.isClosing() ? LockClaim.Refusal.CLOSED : claim.refusal();
    if (refusal == null) {
      return engine
          .membershipProblem()
          .orElse(new AgentProblem(ProblemCode.UNAVAILABLE, "no coordinator has responded"));
    }
    AgentProblem problem = refusal.problem();
    // A precondition of a claim is a temporary block, as after a restore.
    return problem.code() == ProblemCode.PRECONDITION
        ? new AgentProblem(ProblemCode.UNAVAILABLE, problem.message())
        : problem;
  }

  /** Lists the claim's rejection among the agent's problems, or clears an earlier rejection. */
  void reportResponse() {
    LockClaim.Refusal refusal = claim.refusal();
    engine.claimResponded(refusal == null || refusal.taken() ? null : failure());
  }

  /** Returns whether the lock has reached its maximum hold time. */
  boolean hasExpired() {
    return claim.hasReachedMaxHoldTime();
  }

  /** Releases or withdraws the claim, without waiting for the cluster. */
  void releaseAsync() {
    detach();
    if (claim.phase() != LockClaim.Phase.OVER) {
      try {
        engine.drive((core, now) -> core.release(now, group, claim));
      } catch (Error e) {
        claim.abandon();
        engine.errors().record(e);
        throw e;
      }
    }
  }

  @Override
  public String name() {
    return claim.terms().name();
  }

  @Override
  public String resource() {
    return GroupLocks.resourceOf(group, name());
  }

  @Override
  public boolean isReleaseRequested() {
    return claim.isReleaseRequested() || engine.isClosing() || !isValid();
  }

  @Override
  public long epoch() {
    return claim.epoch();
  }

  @Override
  public boolean isValid() {
    var _ = WatchedWork.signal();
    return claim.isValidAt(engine.clock().nanos());
  }

  @Override
  public Duration remaining() {
    var _ = WatchedWork.signal();
    return Duration.ofNanos(claim.remainingNanos(engine.clock().nanos()));
  }

  @Override
  public <T> T supervise(Callable<T> work) throws Exception {
    return supervise(work, false);
  }

  /**
   * Like {@link #supervise(Callable)}, with the option to halt the process if the work is stuck.
   */
  <T> T supervise(Callable<T> work, boolean haltWhenStuck) throws Exception {
    TaskGate gate = new TaskGate();
    AtomicBoolean unreported = new AtomicBoolean();
    SupervisedWork supervised =
        new SupervisedWork(claim, haltWhenStuck, () -> gate.interruptAll(this), unreported::get);
    TaskGate.Task task = gate.enter(this);
    try {
      if (!engine.driveAndGet((core, now) -> core.supervise(now, group, supervised), false)) {
        throw new LockLostException(name(), epoch());
      }
      T result = callWatched(work);
      if (task.isInterrupted()) {
        throw new LockLostException(name(), epoch()); // The work may have swallowed the interrupt.
      }
      return result;
    } catch (InterruptedException e) {
      throw task.isInterrupted() ? lost(e) : e;
    } finally {
      var _ = gate.exit(task);
      endSupervision(supervised, unreported);
    }
  }

  private <T> T callWatched(Callable<T> work) throws Exception {
    WatchedWork watched = engine.work().newLockWork().begin();
    try (watched) {
      T result = work.call();
      ThreadGrants.leave(this);
      return result;
    }
  }

  private void endSupervision(SupervisedWork work, AtomicBoolean unreported) {
    try {
      engine.drive((core, now) -> core.endSupervision(now, group, work));
    } catch (Error e) {
      unreported.set(true);
      engine.errors().record(e);
    }
  }

  /** The caller would take this agent's interrupt for one from its own application. */
  private LockLostException lost(InterruptedException interrupt) {
    LockLostException lost = new LockLostException(name(), epoch());
    lost.initCause(interrupt);
    return lost;
  }

  @Override
  public boolean extend(Duration atMost, Duration atLeast) {
    LockRequest checked = LockRequest.of(name()).holdTimes(atMost, atLeast);
    boolean accepted =
        engine.driveAndGet(
            (core, now) ->
                core.extend(now, group, claim, nanos(checked.atMost()), nanos(checked.atLeast())),
            false);
    return accepted && (!claim.terms().persistent() || awaitExtension());
  }

  /** Returns whether the cluster has extended a persistent lock. */
  private boolean awaitExtension() {
    try {
      awaitResponse(each -> !each.awaitsExtension(), System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (claim.awaitsExtension()) {
      throw new LocksUnavailableException(
          name(), ProblemCode.UNAVAILABLE, "no coordinator has confirmed the extension yet");
    }
    return claim.phase() == LockClaim.Phase.HELD;
  }

  @Override
  public void close() {
    if (released.getAndSet(true)) {
      return;
    }
    try {
      ThreadGrants.leave(this);
    } finally {
      releaseAsync();
    }
    // A lost release would cost a run its result, and keep a persistent lock far beyond the TTL.
    if (claim.terms().job() != null || claim.terms().persistent() || engine.isForTests()) {
      awaitRelease();
    }
  }

  private void awaitRelease() {
    try {
      awaitResponse(each -> each.phase() == LockClaim.Phase.OVER, System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String toString() {
    return "lock " + name() + " of group " + group + ", epoch " + epoch();
  }
}
