package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that each grant is started at most once, despite duplicated or reordered messages and
 * restarts (protocol rule 13). The exception is a start after a gap in the peers' promises
 * (protocol rule 43): the same process has stopped at its deadline within a minute, has not
 * reported that, and no later epoch has started. {@link ValidLeaseIsCovered} checks that it has the
 * promises.
 */
public final class NeverActiveTwiceUnderOneEpoch extends Invariant {
  /** The manual's minute, and a margin for clock drift. */
  private static final long RESTART_WINDOW = 61 * SimScheduler.SECOND;

  private record Run(SimProcess process, LeaseLifecycle lifecycle) {}

  private record Reporter(SimProcess process, String group) {}

  private final Map<Long, Run> runs = new HashMap<>();
  private final Map<SimSlot, Long> highestStarted = new HashMap<>();
  private final Map<Reporter, Long> highestReportedStop = new HashMap<>();

  /** When each epoch that has peers last ended at its deadline, until it starts again. */
  private final Map<Long, Long> lapsedAt = new HashMap<>();

  /** Records the stops that a message reports, whether or not it arrives. */
  public void onSent(SimAgent agent, OutboundMessage message) {
    if (message instanceof OutboundMessage.Join join) {
      onStopReported(agent, join.member().group(), join.stoppedEpoch());
    } else if (message instanceof OutboundMessage.Report report) {
      onStopReported(agent, report.group(), report.stoppedEpoch());
      report.stopped().forEach(each -> onStopReported(agent, report.group(), each.epoch()));
    }
  }

  private void onStopReported(SimAgent agent, String group, long epoch) {
    highestReportedStop.merge(new Reporter(agent.process(), group), epoch, Math::max);
  }

  /** Records that a holder with peers has begun to stop at its deadline. */
  public void onLapsed(LeaseLifecycle lifecycle, long now) {
    lapsedAt.put(lifecycle.epoch(), now);
  }

  /** Returns whether an operator must still expect an epoch up to the given one to start again. */
  public boolean mayStartAgain(long highestEpoch, long now) {
    lapsedAt.values().removeIf(at -> now > at + RESTART_WINDOW);
    return lapsedAt.keySet().stream()
        .filter(epoch -> epoch <= highestEpoch)
        .map(runs::get)
        .anyMatch(run -> run != null && run.process().alive() && !isStopReported(run));
  }

  public void started(SimAgent agent, LeaseLifecycle lifecycle, SimulatedCluster cluster) {
    long epoch = lifecycle.epoch();
    Run earlier = runs.put(epoch, new Run(agent.process(), lifecycle));
    long highest = highestStarted.merge(SimSlot.of(lifecycle), epoch, Math::max);
    if (earlier == null) {
      return;
    }
    cluster.recordCase(CoverageCase.STARTED_AFTER_GAP);
    Long lapsed = lapsedAt.remove(epoch);
    if (lapsed == null
        || cluster.scheduler().now() > lapsed + RESTART_WINDOW
        || !earlier.process().equals(agent.process())
        || earlier.lifecycle().phase() != LeaseLifecycle.Phase.STOPPED
        || isStopReported(earlier)) {
      recordViolation(agent.id() + " starts epoch " + epoch + ", which was started before");
    } else if (highest > epoch && cluster.guaranteesOneHolder(lifecycle.group())) {
      recordViolation(agent.id() + " starts epoch " + epoch + " again after epoch " + highest);
    }
  }

  private boolean isStopReported(Run run) {
    Reporter reporter = new Reporter(run.process(), run.lifecycle().group());
    return highestReportedStop.getOrDefault(reporter, 0L) >= run.lifecycle().epoch();
  }
}
