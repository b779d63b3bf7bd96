package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LockClaim;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Simulates the lock usage of one service process, which acquires and releases locks at random intervals.
 */
public final class SimLocks {
  private static final int MOST = 3;

  private final SimulatedCluster world;
  private final SimAgent agent;
  private final SimProcess life;
  private final DriftingClock clock;
  private final List<LockClaim> claims = new ArrayList<>();

  SimLocks(SimulatedCluster world, SimAgent agent, SimProcess life, DriftingClock clock) {
    this.world = world;
    this.agent = agent;
    this.life = life;
    this.clock = clock;
  }

  /**
   * Returns the claims that the process currently considers valid by its own clock, even if it is paused.
   */
  public List<LockClaim> beliefs() {
    return claims.isEmpty() || !life.alive()
        ? List.of()
        : claims.stream().filter(claim -> claim.isValidAt(clock.nanos())).toList();
  }

  /**
   * Requests locks periodically until the faults end or the process dies.
   */
  void keepAsking() {
    later(
        world.random().nextInt(1_500),
        () -> {
          if (claims.size() < MOST) {
            agent.claim(terms(), this::asked);
          }
          if (world.wantsLocks()) {
            keepAsking();
          }
        });
  }

  private LockClaim.Terms terms() {
    RandomGenerator random = world.random();
    long atLeast = random.nextInt(4) == 0 ? random.nextLong(SimScheduler.SECOND) : 0;
    return new LockClaim.Terms(
        "Job/" + random.nextInt(3),
        List.of(1, 1, 1, 2, Integer.MAX_VALUE).get(random.nextInt(5)),
        random.nextInt(4) == 0 ? atLeast + random.nextLong(SimScheduler.SECOND) : Long.MAX_VALUE,
        atLeast,
        random.nextBoolean());
  }

  /**
   * Tracks a new claim and schedules its release. Some locks are held for longer than a TTL.
   */
  private void asked(LockClaim claim) {
    claims.add(claim);
    later(
        world.random().nextInt(world.random().nextInt(4) == 0 ? 12_000 : 2_000),
        () -> {
          world.covered(CoverageCase.LOCK_HELD, claim.wasHeld());
          world.covered(CoverageCase.LOCK_WAITED_FOR, claim.wasHeld() && claim.isQueued());
          world.covered(
              CoverageCase.LOCK_LOST,
              claim.wasHeld()
                  && claim.terms().atMostNanos() == Long.MAX_VALUE
                  && !claim.isValidAt(clock.nanos()));
          claims.remove(claim);
          agent.release(claim);
        });
  }

  private void later(long millis, Runnable action) {
    world.scheduler().after(millis * SimScheduler.MILLI, () -> life.run(action));
  }
}
