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
 * The simulated service of one membership. Tracks the leases that the service holds, and writes to
 * their fenced resources.
 */
final class SimService {
  /**
   * The number of ended leases that are kept, so that the invariants would detect one becoming
   * valid again.
   */
  private static final int ENDED_LEASES_KEPT = 3;

  private final SimulatedCluster cluster;
  private final SimAgent agent;
  private final DriftingClock clock;
  private final List<LeaseLifecycle> held = new ArrayList<>();

  SimService(SimulatedCluster cluster, SimAgent agent, DriftingClock clock) {
    this.cluster = cluster;
    this.agent = agent;
    this.clock = clock;
  }

  // ------------------------------------------------------------------ queries

  /** Returns the leases that are currently valid by the service's own clock. */
  List<LeaseLifecycle> validLeases() {
    if (held.isEmpty()) {
      return held;
    }
    long now = clock.nanos();
    List<LeaseLifecycle> valid = new ArrayList<>(held.size());
    for (LeaseLifecycle lifecycle : held) {
      if (lifecycle.isValidAt(now)) {
        valid.add(lifecycle);
      }
    }
    return valid;
  }

  /** Returns whether a callback for the epoch is running or still has to run. */
  boolean isBusyWith(long epoch) {
    for (LeaseLifecycle lifecycle : held) {
      if (lifecycle.epoch() == epoch) {
        return lifecycle.phase() != LeaseLifecycle.Phase.STOPPED;
      }
    }
    return false;
  }

  /** Returns whether the service has started the given lease. */
  boolean hasStarted(LeaseLifecycle lifecycle) {
    return held.contains(lifecycle);
  }

  // ------------------------------------------------------------------ lifecycle

  /** Starts work under a new lease. */
  void begin(LeaseLifecycle lifecycle) {
    evictOldest();
    held.add(lifecycle);
    cluster.observer().onActive(agent, lifecycle);
  }

  private void evictOldest() {
    long ended = held.stream().filter(t -> t.phase() == LeaseLifecycle.Phase.STOPPED).count();
    for (int i = 0; ended >= ENDED_LEASES_KEPT && i < held.size(); i++) {
      if (held.get(i).phase() == LeaseLifecycle.Phase.STOPPED) {
        held.remove(i);
        return;
      }
    }
  }

  /** Writes at random intervals for as long as the process is alive and holds the lease. */
  void keepWriting(SimProcess process, LeaseLifecycle lifecycle) {
    long pause = (150 + cluster.random().nextInt(400)) * SimScheduler.MILLI;
    cluster
        .scheduler()
        .after(
            pause,
            () ->
                process.run(() -> {
                  long now = clock.nanos();
                  if (lifecycle.isHeldAt(now)) {
                    cluster.recordCase(CoverageCase.WORKED_ON, !lifecycle.isValidAt(now));
                    if (!agent.membership(lifecycle.group()).work().isHung(lifecycle)) {
                      write(process, lifecycle);
                    }
                    keepWriting(process, lifecycle);
                  }
                }));
  }

  /** Performs the write for which work had checked its lease before it hung. */
  void writeAfterHang(LeaseLifecycle lifecycle) {
    boolean valid = lifecycle.isValidAt(clock.nanos());
    boolean accepted = cluster.observer().onWrite(agent, agent.process(), lifecycle, valid);
    cluster.recordCase(CoverageCase.WOKEN_WRITE_REFUSED, !accepted);
  }

  /**
   * Performs a write, occasionally after a long delay. Anything can happen between the lease check
   * and the write.
   */
  private void write(SimProcess process, LeaseLifecycle lifecycle) {
    boolean slow = cluster.random().nextInt(30) == 0;
    long delay = slow ? (long) (cluster.random().nextDouble() * 6 * SimScheduler.SECOND) : 100_000;
    cluster
        .scheduler()
        .after(
            delay,
            () ->
                process.run(() ->
                    cluster
                        .observer()
                        .onWrite(agent, process, lifecycle, lifecycle.isValidAt(clock.nanos()))));
  }
}
