package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.single.SingleFault;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the time bound of a {@link SingleFault} (guarantee 7). It looks only at what the services
 * do, and never at the coordinators' leases or timers. A slot works while a running member has
 * started it and accepts work for it. With replication, writes must also be acknowledged.
 */
public final class RecoversInTime extends Invariant {
  private static final long INTERVAL_NANOS = 20 * SimScheduler.MILLI;

  /** Clients write several times within this period. */
  private static final long WRITE_PERIOD_NANOS = 700 * SimScheduler.MILLI;

  private final SimulatedCluster cluster;
  private final SingleFault fault;
  private final long faultAt;
  private Set<Long> epochsBefore = Set.of();
  private @Nullable SimCoordinator leaderBefore;
  private boolean recovered;

  public RecoversInTime(SimulatedCluster cluster, SingleFault fault) {
    this.cluster = cluster;
    this.fault = fault;
    this.faultAt = fault.startMillis(cluster.seed()) * SimScheduler.MILLI;
  }

  /** Schedules the checks, and returns the time of the last one. */
  public long begin() {
    cluster.scheduler().at(faultAt - 1, this::beforeFault);
    return faultAt + fault.endMillis() * SimScheduler.MILLI;
  }

  private void beforeFault() {
    epochsBefore = workingEpochs();
    leaderBefore = cluster.raft().leader();
    int slots = fault.layout().spec().slots();
    if (epochsBefore.size() != (slots == 0 ? fault.layout().members() : slots)) {
      recordViolation("the group has not started before the fault: " + describeWork());
    }
    cluster.recordCase(CoverageCase.RECOVERY_TIMED);
    cluster.scheduler().at(faultAt, this::check);
  }

  private void check() {
    long millis = (cluster.scheduler().now() - faultAt) / SimScheduler.MILLI;
    if (recovered != hasResult()) {
      recovered = !recovered;
      cluster.trace(
          "bound", () -> "%s is %s after %d ms".formatted(fault.result(), recovered, millis));
    }
    if (!recovered && millis >= fault.boundMillis()) {
      recordViolation(
          "\"%s\" Expected %s within %d ms, but after %d ms: %s"
              .formatted(
                  fault.promise(), fault.result(), fault.boundMillis(), millis, describeWork()));
    }
    cluster.scheduler().after(INTERVAL_NANOS, this::check);
  }

  private boolean hasResult() {
    Set<Long> epochs = workingEpochs();
    return switch (fault.result()) {
      case SUCCESSOR_WORKS -> epochs.size() == epochsBefore.size() && !epochs.equals(epochsBefore);
      case HOLDER_WORKS -> epochs.equals(epochsBefore);
      case GROUP_WORKS -> epochs.size() == epochsBefore.size();
      case LEADER_STEPS_DOWN -> leaderBefore != null && !leaderBefore.isReady();
    };
  }

  /** Returns the newest epoch that works for each slot. */
  private Set<Long> workingEpochs() {
    Map<Integer, Long> epochs = new TreeMap<>();
    for (SimAgent agent : cluster.agents()) {
      for (LeaseLifecycle lease : agent.validLeases()) {
        if (agent.process().isRunning() && acceptsWork(lease) && acknowledgesWrites(lease)) {
          epochs.merge(lease.slot(), lease.epoch(), Math::max);
        }
      }
    }
    return new HashSet<>(epochs.values());
  }

  /** Returns whether the service has started under the lease, and is not being asked to stop. */
  public static boolean acceptsWork(LeaseLifecycle lease) {
    return lease.phase() == LeaseLifecycle.Phase.ACTIVE && !lease.isReleaseRequested();
  }

  private boolean acknowledgesWrites(LeaseLifecycle lease) {
    return !cluster.isReplicated(lease.group())
        || cluster.replication().tracker().acknowledgedAt(lease.epoch())
            > cluster.scheduler().now() - WRITE_PERIOD_NANOS;
  }

  private String describeWork() {
    return "the working epochs are %s, and were %s".formatted(workingEpochs(), epochsBefore);
  }
}
