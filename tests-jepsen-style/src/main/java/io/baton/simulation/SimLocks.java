package io.baton.simulation;

import io.baton.agent.internal.protocol.Claim;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The locks that the service in one process wants: it asks now and then, and lets go later. */
final class SimLocks {
  private static final int MOST = 3;

  private final World world;
  private final SimAgent agent;
  private final SimProcess life;
  private final Clock clock;
  private final List<Claim> claims = new ArrayList<>();

  SimLocks(World world, SimAgent agent, SimProcess life, Clock clock) {
    this.world = world;
    this.agent = agent;
    this.life = life;
    this.clock = clock;
  }

  /** What it says it holds, if asked now: by its clock, whether it runs or not. */
  List<Claim> beliefs() {
    return claims.isEmpty() || !life.alive()
        ? List.of()
        : claims.stream().filter(claim -> claim.isValidAt(clock.nanos())).toList();
  }

  /** Goes on until faults stop, or its process does. */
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

  private Claim.Terms terms() {
    RandomGenerator random = world.random();
    long atLeast = random.nextInt(4) == 0 ? random.nextLong(Scheduler.SECOND) : 0;
    return new Claim.Terms(
        "Job/" + random.nextInt(3),
        List.of(1, 1, 1, 2, Integer.MAX_VALUE).get(random.nextInt(5)),
        random.nextInt(4) == 0 ? atLeast + random.nextLong(Scheduler.SECOND) : Long.MAX_VALUE,
        atLeast,
        random.nextBoolean());
  }

  /** Some are held for longer than a TTL. */
  private void asked(Claim claim) {
    claims.add(claim);
    later(
        world.random().nextInt(world.random().nextInt(4) == 0 ? 12_000 : 2_000),
        () -> {
          world.covered(Case.LOCK_HELD, claim.wasHeld());
          world.covered(Case.LOCK_WAITED_FOR, claim.wasHeld() && claim.isQueued());
          world.covered(
              Case.LOCK_LOST,
              claim.wasHeld()
                  && claim.terms().atMostNanos() == Long.MAX_VALUE
                  && !claim.isValidAt(clock.nanos()));
          claims.remove(claim);
          agent.release(claim);
        });
  }

  private void later(long millis, Runnable action) {
    world.scheduler().after(millis * Scheduler.MILLI, () -> life.run(action));
  }
}
