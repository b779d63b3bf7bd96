package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.supervised.SimCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a supervised program runs only under a lease that its member holds, and never beside
 * the work of another member. It must be gone when the agent counts the lease as stopped, and at
 * the latest deadline that the lease has had, even if the supervisor is paused.
 */
public final class ProgramsRunUnderLeases extends Invariant {
  /** The rounding between an agent's clock and true time. */
  private static final long ROUNDING_NANOS = 10;

  private final SimulatedCluster cluster;
  private final List<SimCommand> programs = new ArrayList<>();

  /** The latest true time until which each lease has ever let its work run. */
  private final Map<LeaseLifecycle, Long> deadlines = new HashMap<>();

  public ProgramsRunUnderLeases(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public void onStarted(SimCommand program) {
    cluster.recordCase(CoverageCase.PROGRAM_STARTED);
    programs.add(program);
    check(program.agent());
  }

  /** Checks all programs, after an agent has processed an input. */
  public void check(SimAgent agent) {
    for (LeaseWork work : agent.unfinishedWork()) {
      if (work.lifecycle.remainingToStopAt(agent.nanos()) > 0) {
        deadlines.merge(work.lifecycle, agent.trueStopOf(work.lifecycle), Math::max);
      }
    }
    programs.removeIf(each -> !each.isRunning());
    for (SimCommand program : programs) {
      LeaseLifecycle lease = program.lease();
      if (lease.phase() == LeaseLifecycle.Phase.STOPPED) {
        recordViolation("the program of %s runs under %s".formatted(program.agent().id(), lease));
      } else if (!cluster.releases().wasFenced(lease.epoch())) {
        checkDeadline(program);
        if (program.agent() != agent && cluster.guaranteesOneHolder(lease.group())) {
          checkOverlap(program, agent);
        }
      }
    }
  }

  private void checkDeadline(SimCommand program) {
    if (cluster.scheduler().now() > deadlines.getOrDefault(program.lease(), 0L) + ROUNDING_NANOS) {
      recordViolation(
          "the program of %s runs after the deadline of %s"
              .formatted(program.agent().id(), program.lease()));
    }
  }

  private void checkOverlap(SimCommand program, SimAgent other) {
    SimSlot slot = SimSlot.of(program.lease());
    boolean overlaps =
        other.validLeases().stream().anyMatch(each -> SimSlot.of(each).equals(slot))
            || programs.stream()
                .filter(each -> each.agent() == other && SimSlot.of(each.lease()).equals(slot))
                .anyMatch(each -> !cluster.releases().wasFenced(each.lease().epoch()));
    if (overlaps) {
      recordViolation(
          "%s works in %s, while the program of %s still runs"
              .formatted(other.id(), slot, program.agent().id()));
    }
  }
}
