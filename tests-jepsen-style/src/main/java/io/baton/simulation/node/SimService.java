package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;

/** The service in one node: what it is active for, by its own clock, and what it writes. */
final class SimService {
  /** Tenures whose validity is still looked at, though they have ended. */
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

  // ------------------------------------------------------------------ looks

  /** What it says it is active for, if asked now. */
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

  /** Whether a callback of that epoch runs, or has still to. */
  boolean isBusyWith(long epoch) {
    for (LeaseLifecycle tenure : held) {
      if (tenure.epoch() == epoch) {
        return tenure.phase() != LeaseLifecycle.Phase.STOPPED;
      }
    }
    return false;
  }

  /** Whether that grant was ever started. */
  boolean started(LeaseLifecycle tenure) {
    return held.contains(tenure);
  }

  // ------------------------------------------------------------------ its life

  /** Begins with a new grant. */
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

  /** The process is gone. */
  void forget() {
    held.clear();
  }

  /** Writes now and then, for as long as this process lives and holds; now and then slowly. */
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

  /** Between the look at the lease and the write anything may happen. */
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
