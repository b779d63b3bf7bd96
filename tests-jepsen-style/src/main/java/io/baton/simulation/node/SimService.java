package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;

/**
 * The simulated service on one node. Tracks the leases that the service holds, and writes to their fenced resources.
 */
final class SimService {
  /**
   * The number of ended leases that are kept, so that the invariants would detect one becoming valid again.
   */
  private static final int REMEMBERED = 3;

  private final SimulatedCluster world;
  private final SimAgent agent;
  private final DriftingClock clock;
  private final List<LeaseLifecycle> held = new ArrayList<>();

  SimService(SimulatedCluster world, SimAgent agent, DriftingClock clock) {
    this.world = world;
    this.agent = agent;
    this.clock = clock;
  }

  // ------------------------------------------------------------------ queries

  /**
   * Returns the leases that are currently valid by the service's own clock.
   */
  List<LeaseLifecycle> beliefs() {
    if (held.isEmpty()) {
      return held;
    }
    long now = clock.nanos();
    List<LeaseLifecycle> valid = new ArrayList<>(held.size());
    for (LeaseLifecycle tenure : held) {
      if (tenure.isValidAt(now)) {
        valid.add(tenure);
      }
    }
    return valid;
  }

  /**
   * Returns whether a callback for the epoch is running or still has to run.
   */
  boolean isBusyWith(long epoch) {
    for (LeaseLifecycle tenure : held) {
      if (tenure.epoch() == epoch) {
        return tenure.phase() != LeaseLifecycle.Phase.STOPPED;
      }
    }
    return false;
  }

  /**
   * Returns whether the service has started the given lease.
   */
  boolean started(LeaseLifecycle tenure) {
    return held.contains(tenure);
  }

  // ------------------------------------------------------------------ lifecycle

  /**
   * Starts work under a new lease.
   */
  void begin(LeaseLifecycle tenure) {
    forgetOldest();
    held.add(tenure);
    world.observer().started(agent, tenure);
  }

  private void forgetOldest() {
    long ended = held.stream().filter(t -> t.phase() == LeaseLifecycle.Phase.STOPPED).count();
    for (int i = 0; ended >= REMEMBERED && i < held.size(); i++) {
      if (held.get(i).phase() == LeaseLifecycle.Phase.STOPPED) {
        held.remove(i);
        return;
      }
    }
  }

  /**
   * Discards all leases after the process has died.
   */
  void forget() {
    held.clear();
  }

  /**
   * Writes at random intervals for as long as the process is alive and holds the lease.
   */
  void keepWriting(SimProcess mine, LeaseLifecycle tenure) {
    long pause = (150 + world.random().nextInt(400)) * SimScheduler.MILLI;
    world
        .scheduler()
        .after(
            pause,
            () ->
                mine.run(
                    () -> {
                      long now = clock.nanos();
                      if (tenure.isHeldAt(now)) {
                        world.covered(CoverageCase.WORKED_ON, !tenure.isValidAt(now));
                        write(mine, tenure);
                        keepWriting(mine, tenure);
                      }
                    }));
  }

  /**
   * Performs a write, occasionally after a long delay. Anything can happen between the lease check and the write.
   */
  private void write(SimProcess mine, LeaseLifecycle tenure) {
    boolean slow = world.random().nextInt(30) == 0;
    long delay = slow ? (long) (world.random().nextDouble() * 6 * SimScheduler.SECOND) : 100_000;
    world
        .scheduler()
        .after(
            delay,
            () ->
                mine.run(
                    () ->
                        world
                            .observer()
                            .written(agent, mine, tenure, tenure.isValidAt(clock.nanos()))));
  }
}
