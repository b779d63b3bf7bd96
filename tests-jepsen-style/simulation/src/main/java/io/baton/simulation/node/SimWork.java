package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the work of one membership, from {@code onActive} until {@code onPassive} returns. If
 * the agent handles release requests, a request may find a task in flight, and a stop may take many
 * TTLs, or throw and leave the work running.
 */
public final class SimWork {
  private static final int LONGEST_MILLIS = 30_000;

  private final SimulatedCluster cluster;
  private final SimAgent agent;
  private final RandomGenerator random;
  private final Runnable taskReturned;
  private final Map<Long, LeaseWork> unfinished = new LinkedHashMap<>();

  /** The work whose last {@code onPassive} has thrown. It runs on for a while. */
  private final List<LeaseWork> abandoned = new ArrayList<>();

  /**
   * Creates an instance without any work.
   *
   * @param taskReturned runs in the agent's process after each task
   */
  SimWork(SimulatedCluster cluster, SimAgent agent, Runnable taskReturned) {
    this.cluster = cluster;
    this.agent = agent;
    this.random = cluster.random();
    this.taskReturned = taskReturned;
  }

  /** Returns the work of every lease whose {@code onPassive} has not returned. */
  public Collection<LeaseWork> unfinished() {
    return unfinished.values();
  }

  /** Returns all work that has not stopped, including that on which the agent has given up. */
  public List<LeaseWork> running() {
    return Stream.concat(unfinished().stream(), abandoned.stream()).toList();
  }

  public @Nullable LeaseWork of(long epoch) {
    return unfinished.get(epoch);
  }

  void begin(LeaseLifecycle lifecycle) {
    LeaseWork work = new LeaseWork(lifecycle);
    unfinished.put(lifecycle.epoch(), work);
    cluster.releases().onActive(agent, work);
  }

  private LeaseWork of(LeaseLifecycle lifecycle) {
    LeaseWork work = of(lifecycle.epoch());
    if (work == null) {
      throw new IllegalStateException("no work is running under " + lifecycle);
    }
    return work;
  }

  // ------------------------------------------------------------------ tasks

  /**
   * Handles the start or withdrawal of a release. A release that starts may find a task in flight.
   */
  void admissionChanged(LeaseLifecycle lifecycle) {
    LeaseWork work = of(lifecycle);
    cluster.recordCase(CoverageCase.RESUMED_AFTER_ABORT, !lifecycle.isReleaseRequested());
    work.cutShort &= lifecycle.isReleaseRequested();
    boolean active = lifecycle.phase() == LeaseLifecycle.Phase.ACTIVE;
    if (lifecycle.isReleaseRequested() && active && !work.taskRunning && !agent.isSupervised()) {
      long injected = cluster.faults().takeLongTask();
      if (injected > 0 || isSlow()) {
        work.taskRunning = true;
        work.ignoresInterrupts = injected > 0;
        cluster.recordCase(CoverageCase.TASK_IN_FLIGHT);
        endTask(work, injected > 0 ? injected : slowNanos());
      }
    }
  }

  boolean hasTask(LeaseLifecycle lifecycle) {
    LeaseWork work = of(lifecycle.epoch());
    return work != null && work.taskRunning;
  }

  /** Interrupts the lease's task, if there is one. Most tasks respond to the interrupt. */
  void interruptTask(LeaseLifecycle lifecycle) {
    if (hasTask(lifecycle)) {
      interrupted(lifecycle);
      if (!of(lifecycle).ignoresInterrupts && random.nextInt(5) != 0) {
        endTask(of(lifecycle), SimScheduler.MILLI);
      }
    }
  }

  /** Returns whether the lease's stop waits for its task, without holding up other slots. */
  boolean stopsAlone(LeaseLifecycle lifecycle) {
    LeaseWork work = of(lifecycle.epoch());
    return work != null && work.isolated && work.taskRunning;
  }

  boolean isHung(LeaseLifecycle lifecycle) {
    LeaseWork work = of(lifecycle.epoch());
    return work != null && work.hung;
  }

  /** Lets a task that has hung return. */
  void wake(LeaseWork work) {
    work.hung = false;
    work.taskRunning = false;
    work.runningSince = Long.MAX_VALUE;
    taskReturned.run();
  }

  private void endTask(LeaseWork work, long afterNanos) {
    SimProcess process = agent.process();
    Runnable end =
        () -> {
          if (work.taskRunning && !work.hung) {
            work.taskRunning = false;
            taskReturned.run();
          }
        };
    cluster.scheduler().after(afterNanos, () -> process.run(end));
  }

  // ------------------------------------------------------------------ onPassive

  void beginSupervisedStop(LeaseLifecycle lifecycle) {
    of(lifecycle).onPassiveBegan = true;
  }

  /** Begins onPassive, and returns how long it takes. */
  long beginStop(List<LeaseLifecycle> lifecycles) {
    lifecycles.forEach(lifecycle -> of(lifecycle).onPassiveBegan = true);
    return lifecycles.get(0).isReleaseRequested() && isSlow()
        ? slowNanos()
        : cluster.faults().callbackNanos();
  }

  /**
   * Randomly decides whether an {@code onPassive} call that was not interrupted had to stop the
   * service by force.
   */
  boolean stopsByForce() {
    return cluster.faults().shouldFailCallback();
  }

  /** Randomly decides whether an {@code onPassive} call throws. Such calls come in series. */
  boolean stopThrows(LeaseLifecycle lifecycle) {
    return cluster.faults().allowsSlowWork()
        && (hasStopFailed(lifecycle) ? random.nextInt(4) != 0 : random.nextInt(10) == 0);
  }

  boolean hasStopFailed(LeaseLifecycle lifecycle) {
    LeaseWork work = of(lifecycle.epoch());
    return work != null && work.stopFailed;
  }

  /** Records that a task or the {@code onPassive} call of this lease was interrupted. */
  void interrupted(LeaseLifecycle lifecycle) {
    LeaseWork work = of(lifecycle);
    work.cutShort = true;
    cluster.releases().onInterrupted(agent, work);
  }

  void endStop(List<LeaseLifecycle> lifecycles, boolean clean) {
    for (LeaseLifecycle lifecycle : lifecycles) {
      of(lifecycle).cutShort |= !clean;
      unfinished.remove(lifecycle.epoch());
    }
  }

  /** Handles an {@code onPassive} that has thrown. */
  void failStop(List<LeaseLifecycle> lifecycles) {
    for (LeaseLifecycle lifecycle : lifecycles) {
      cluster.recordCase(CoverageCase.STOP_REPEATED, of(lifecycle).stopFailed);
      of(lifecycle).cutShort = true;
      of(lifecycle).stopFailed = true;
    }
  }

  /** Handles a lease that the agent counts as stopped, which its work need not be. */
  void onStopped(LeaseLifecycle lifecycle) {
    LeaseWork work = unfinished.remove(lifecycle.epoch());
    if (work != null) {
      abandoned.add(work);
      cluster.scheduler().after(LONGEST_MILLIS * SimScheduler.MILLI, () -> abandoned.remove(work));
    }
  }

  // ------------------------------------------------------------------ the service's own decisions

  void resigned(long agentNanos, boolean failed) {
    unfinished().stream()
        .filter(work -> !work.lifecycle.hasEnded())
        .forEach(work -> {
          work.resignedAt = Math.min(work.resignedAt, agentNanos);
          work.taskFailed |= failed;
        });
  }

  void closing() {
    unfinished().forEach(work -> work.agentClosing = true);
  }

  void failed() {
    unfinished().stream()
        .filter(work -> !work.lifecycle.hasEnded())
        .forEach(work -> work.serviceFailed = true);
  }

  private boolean isSlow() {
    return cluster.faults().allowsSlowWork() && random.nextInt(3) == 0;
  }

  private long slowNanos() {
    return random.nextInt(random.nextBoolean() ? LONGEST_MILLIS : LONGEST_MILLIS / 6)
        * SimScheduler.MILLI;
  }
}
