package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the work of one service process, from {@code onActive} until {@code onPassive} returns. If the agent handles release requests, a request may find a task in flight, and a stop may take many TTLs.
 */
public final class SimWork {
  private static final int LONGEST_MILLIS = 30_000;

  private final SimulatedCluster world;
  private final SimAgent agent;
  private final RandomGenerator random;
  private final Runnable taskReturned;
  private final Map<Long, LeaseWork> unfinished = new LinkedHashMap<>();

  /**
   * Creates an instance without any work.
   * @param taskReturned runs in the agent's process after each task
   */
  SimWork(SimulatedCluster world, SimAgent agent, Runnable taskReturned) {
    this.world = world;
    this.agent = agent;
    this.random = world.random();
    this.taskReturned = taskReturned;
  }

  /**
   * Returns the work of every lease whose {@code onPassive} has not returned.
   */
  public Collection<LeaseWork> unfinished() {
    return unfinished.values();
  }

  public @Nullable LeaseWork of(long epoch) {
    return unfinished.get(epoch);
  }

  void begin(LeaseLifecycle tenure) {
    LeaseWork work = new LeaseWork(tenure);
    unfinished.put(tenure.epoch(), work);
    world.releases().began(agent, work);
  }

  private LeaseWork of(LeaseLifecycle tenure) {
    LeaseWork work = of(tenure.epoch());
    if (work == null) {
      throw new IllegalStateException("no work is running under " + tenure);
    }
    return work;
  }

  // ------------------------------------------------------------------ tasks

  /**
   * Handles the start or withdrawal of a release. A release that starts may find a task in flight.
   */
  void admissionChanged(LeaseLifecycle tenure) {
    LeaseWork work = of(tenure);
    world.covered(CoverageCase.RESUMED_AFTER_ABORT, !tenure.isReleaseRequested());
    boolean active = tenure.phase() == LeaseLifecycle.Phase.ACTIVE;
    if (tenure.isReleaseRequested() && active && !work.taskRunning && isSlow()) {
      work.taskRunning = true;
      world.covered(CoverageCase.TASK_IN_FLIGHT);
      endTask(work, slowNanos());
    }
  }

  boolean hasTask(LeaseLifecycle tenure) {
    LeaseWork work = of(tenure.epoch());
    return work != null && work.taskRunning;
  }

  /**
   * Interrupts the lease's task, if there is one. Most tasks respond to the interrupt.
   */
  void interruptTask(LeaseLifecycle tenure) {
    if (hasTask(tenure)) {
      interrupted(tenure);
      if (random.nextInt(5) != 0) {
        endTask(of(tenure), SimScheduler.MILLI);
      }
    }
  }

  private void endTask(LeaseWork work, long afterNanos) {
    SimProcess process = agent.life();
    Runnable end =
        () -> {
          if (work.taskRunning) {
            work.taskRunning = false;
            taskReturned.run();
          }
        };
    world.scheduler().after(afterNanos, () -> process.run(end));
  }

  // ------------------------------------------------------------------ onPassive

  /** Begins onPassive, and returns how long it takes. */
  long beginStop(List<LeaseLifecycle> tenures) {
    tenures.forEach(tenure -> of(tenure).onPassiveBegan = true);
    return tenures.get(0).isReleaseRequested() && isSlow()
        ? slowNanos()
        : world.faults().callbackNanos();
  }

  /**
   * Randomly decides whether an {@code onPassive} call that was not interrupted had to stop the service by force.
   */
  boolean stopsByForce() {
    return agent.handlesReleaseRequests() && world.faults().callbackFails();
  }

  /**
   * Records that a task or the {@code onPassive} call of this lease was interrupted.
   */
  void interrupted(LeaseLifecycle tenure) {
    LeaseWork work = of(tenure);
    work.cutShort = true;
    world.releases().interrupted(agent, work);
  }

  void endStop(List<LeaseLifecycle> tenures, boolean clean) {
    for (LeaseLifecycle tenure : tenures) {
      of(tenure).cutShort |= !clean;
      unfinished.remove(tenure.epoch());
    }
  }

  // ------------------------------------------------------------------ the service's own decisions

  void resigned(long agentNanos) {
    unfinished().stream()
        .filter(work -> !work.tenure.hasEnded())
        .forEach(work -> work.resignedAt = Math.min(work.resignedAt, agentNanos));
  }

  void closing() {
    unfinished().forEach(work -> work.agentClosing = true);
  }

  void failed() {
    unfinished().stream()
        .filter(work -> !work.tenure.hasEnded())
        .forEach(work -> work.serviceFailed = true);
  }

  private boolean isSlow() {
    return world.faults().allowsSlowWork() && random.nextInt(3) == 0;
  }

  private long slowNanos() {
    return random.nextInt(random.nextBoolean() ? LONGEST_MILLIS : LONGEST_MILLIS / 6)
        * SimScheduler.MILLI;
  }
}
