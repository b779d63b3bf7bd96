package io.baton.simulation.node;

import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the lock usage of one membership, which acquires and releases locks at random
 * intervals, and runs one task at a time under a persistent lock.
 */
public final class SimLocks {
  private static final int MAX_CLAIMS = 3;

  private final SimulatedCluster cluster;
  private final SimMembership membership;
  private final SimProcess process;
  private final DriftingClock clock;
  private final List<LockClaim> claims = new ArrayList<>();
  private @Nullable SimPersistentTask task;
  private boolean taskStarted;

  SimLocks(
      SimulatedCluster cluster, SimMembership membership, SimProcess process, DriftingClock clock) {
    this.cluster = cluster;
    this.membership = membership;
    this.process = process;
    this.clock = clock;
  }

  /**
   * Returns the claims that the process currently considers valid by its own clock, even if it is
   * paused.
   */
  public List<LockClaim> validClaims() {
    return claims.isEmpty() || !process.alive()
        ? List.of()
        : claims.stream().filter(claim -> claim.isValidAt(clock.nanos())).toList();
  }

  /** Returns whether a claim is valid, or is granted and waits for a valid deadline. */
  public boolean dependOnDeadline() {
    return claims.stream()
        .anyMatch(claim ->
            claim.isValidAt(clock.nanos())
                || (claim.phase() == LockClaim.Phase.HELD && claim.hasReachedMaxHoldTime())
                || (claim.phase() == LockClaim.Phase.OPEN && claim.epoch() != 0));
  }

  /** Returns whether the process is alive and has not released the claim. */
  public boolean isInUse(LockClaim claim) {
    return process.alive() && claims.contains(claim);
  }

  /** Returns the true time at which the claim's remaining time runs out. */
  public long trueEndOf(LockClaim claim) {
    return clock.trueTimeOf(clock.nanos() + claim.remainingNanos(clock.nanos()));
  }

  /** Makes a claim visible to the invariants until it is released. */
  void track(LockClaim claim) {
    claims.add(claim);
  }

  void release(LockClaim claim) {
    claims.remove(claim);
    membership.release(claim);
  }

  /** Requests locks periodically until the faults or the membership end. */
  void keepClaiming() {
    runAfter(
        cluster.random().nextInt(1_500),
        () -> {
          if (claims.stream()
                  .filter(claim -> claim.terms().job() == null && !claim.terms().persistent())
                  .count()
              < MAX_CLAIMS) {
            membership.claim(terms(), () -> {}, this::onClaimed);
          }
          if (task == null && cluster.random().nextInt(3) == 0) {
            requestPersistentLock();
          }
          if (cluster.wantsLocks() && !membership.hasLeft()) {
            keepClaiming();
          }
        });
  }

  private LockClaim.Terms terms() {
    RandomGenerator random = cluster.random();
    long atLeast = random.nextInt(4) == 0 ? random.nextLong(SimScheduler.SECOND) : 0;
    return new LockClaim.Terms(
        "Job/" + random.nextInt(3),
        List.of(1, 1, 1, 2, Integer.MAX_VALUE).get(random.nextInt(5)),
        random.nextInt(4) == 0 ? atLeast + random.nextLong(SimScheduler.SECOND) : Long.MAX_VALUE,
        atLeast,
        random.nextBoolean());
  }

  /** Tracks a new claim and schedules its release. Some locks are held for longer than a TTL. */
  private void onClaimed(LockClaim claim) {
    track(claim);
    runAfter(
        cluster.random().nextInt(cluster.random().nextInt(4) == 0 ? 12_000 : 2_000),
        () -> {
          cluster.recordCase(CoverageCase.LOCK_HELD, claim.wasHeld());
          cluster.recordCase(CoverageCase.LOCK_WAITED_FOR, claim.wasHeld() && claim.isQueued());
          cluster.recordCase(
              CoverageCase.LOCK_LOST,
              claim.wasHeld()
                  && claim.terms().atMostNanos() == Long.MAX_VALUE
                  && !claim.isValidAt(clock.nanos()));
          release(claim);
        });
  }

  private void requestPersistentLock() {
    membership.claim(
        LockClaim.Terms.ofPersistent("Task", maxHoldNanos(), 0),
        () -> runAfter(0, this::startOrEndTask),
        claim -> {
          track(claim);
          task = new SimPersistentTask(claim, cluster.scheduler().now());
          taskStarted = false;
          runAfter(0, this::startOrEndTask);
        });
  }

  private long maxHoldNanos() {
    return cluster.random().nextLong(2 * SimScheduler.SECOND, 25 * SimScheduler.SECOND);
  }

  /** Runs the task if its lock has been granted, and forgets it if the lock was refused. */
  private void startOrEndTask() {
    SimPersistentTask current = task;
    if (current == null || taskStarted || current.claim().phase() == LockClaim.Phase.OPEN) {
      return;
    }
    taskStarted = true;
    if (!current.claim().isValidAt(clock.nanos())) {
      endTask(current);
      return;
    }
    cluster.persistentTasks().onStarted(membership, current);
    int millis = cluster.random().nextInt(1, 15_000);
    if (cluster.random().nextBoolean()) {
      runAfter(cluster.random().nextInt(millis), () -> extend(current));
    }
    runAfter(
        millis,
        () -> {
          cluster.recordCase(
              CoverageCase.PERSISTENT_TASK_OUTLIVED_SESSION,
              !current.claim().isValidAt(clock.nanos())
                  && cluster.scheduler().now() < current.protectedUntil());
          endTask(current);
        });
  }

  private void extend(SimPersistentTask current) {
    long nanos = maxHoldNanos();
    membership.extend(
        current.claim(),
        nanos,
        () -> {
          current.onExtensionRequested(cluster.scheduler().now(), nanos);
          long end = clock.trueTimeOf(clock.nanos() + nanos);
          cluster.jobs().remainingTimes().onHoldTimeSet(current.claim(), end);
        });
  }

  private void endTask(SimPersistentTask current) {
    task = null;
    release(current.claim());
  }

  private void runAfter(long millis, Runnable action) {
    cluster.scheduler().after(millis * SimScheduler.MILLI, () -> process.run(action));
  }
}
