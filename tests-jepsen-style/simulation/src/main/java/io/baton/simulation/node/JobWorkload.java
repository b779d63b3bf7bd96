package io.baton.simulation.node;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.InvariantFailure;
import io.baton.simulation.invariant.LockWaitsForRemainingTime;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.JobLedger;
import io.baton.simulation.tracking.JobTracker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The workload of {@link Feature#JOBS}: members run jobs, while an operator releases locks and
 * deletes run records. Without that feature, it schedules nothing.
 */
public final class JobWorkload {
  private static final long RECOVERY_NANOS = 60 * SimScheduler.SECOND;
  private static final long PROGRESS_NANOS = 30 * SimScheduler.SECOND;
  private static final long MAX_COMMAND_INTERVAL_NANOS = 12 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final JobTracker tracker;
  private final LockWaitsForRemainingTime remaining = new LockWaitsForRemainingTime();
  private boolean running;

  public JobWorkload(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.tracker = new JobTracker(cluster);
    this.running = cluster.has(Feature.JOBS);
  }

  public JobTracker tracker() {
    return tracker;
  }

  public List<Invariant> invariants() {
    return Stream.concat(Stream.of(remaining), tracker.invariants().stream()).toList();
  }

  LockWaitsForRemainingTime remainingTimes() {
    return remaining;
  }

  boolean isRunning() {
    return running;
  }

  /** Skews the wall clocks and starts the operator, for faults that end at the given time. */
  public void begin(long endMillis) {
    if (running) {
      int correct = cluster.has(Feature.RESTORES) ? cluster.coordinatorCount() : 0;
      cluster.wallClocks().skew(cluster.random(), endMillis, correct);
      operate();
    }
  }

  void onStarted(SimMembership membership) {
    if (running) {
      SimJob.ALL.forEach(job -> new SimJobDriver(cluster, membership, job).step());
    }
  }

  public void onAgentStep(SimAgent agent) {
    if (running) {
      agent.memberships().forEach(each -> remaining.check(each, cluster));
    }
  }

  void afterFirstApply(Round round, ClusterState state) {
    if (state.jobs().size() > 0 && !round.requests().isEmpty()) {
      tracker.afterRound(round.atMillis(), state);
    }
  }

  private void operate() {
    if (cluster.isSettling()) {
      return;
    }
    SimCoordinator leader = cluster.raft().leader();
    if (cluster.random().nextInt(15) == 0) {
      cluster
          .operator()
          .sendWithRetries(
              new JobCommand.DeleteJob(pick(cluster.groups()), pick(SimJob.ALL).name()));
    } else if (leader != null && !leader.state().locks().claims().isEmpty()) {
      LockClaimState claim = pick(List.copyOf(leader.state().locks().claims()));
      cluster.operator().sendWithRetries(new LockCommand.RevokeLock(claim.group(), claim.name()));
    }
    cluster.scheduler().after(cluster.random().nextLong(MAX_COMMAND_INTERVAL_NANOS), this::operate);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(cluster.random().nextInt(choices.size()));
  }

  /** Lets the cluster recover, checks that every job then succeeds again, and stops the jobs. */
  public void runWithoutFaults() {
    if (!running) {
      return;
    }
    SimScheduler scheduler = cluster.scheduler();
    scheduler.runUntil(scheduler.now() + RECOVERY_NANOS);
    Map<JobLedger, Integer> successes = new LinkedHashMap<>();
    cluster.agents().stream()
        .filter(agent -> !cluster.isTwin(agent))
        .flatMap(agent -> agent.groups().stream())
        .flatMap(group -> SimJob.ALL.stream().map(job -> tracker.ledger(group, job.name())))
        .forEach(ledger -> successes.put(ledger, ledger.succeeded.size()));
    scheduler.runUntil(scheduler.now() + PROGRESS_NANOS);
    successes.forEach((ledger, before) -> {
      if (ledger.succeeded.size() == before) {
        throw new InvariantFailure(
            "Progress", scheduler.now(), ledger + " no longer succeeds: " + ledger.record());
      }
    });
    running = false;
  }
}
