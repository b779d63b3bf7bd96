package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures and checks one planned handover from a live holder. The measured time lasts until the
 * successor's {@code onActive}, and excludes the duration of the holder's {@code onPassive}. No
 * member other than the holder and the possible successors may change its role.
 */
public final class TimedHandover {
  private final TrialCluster trialCluster;
  private final TrialMember from;
  private final List<TrialMember> to;
  private final int position;
  private final UnaffectedMembers others;

  /**
   * Records the members' state before the handover.
   *
   * @param to the possible successors
   */
  public TimedHandover(TrialCluster trialCluster, TrialMember from, List<TrialMember> to) {
    this.trialCluster = trialCluster;
    this.from = from;
    this.to = to;
    this.position = from.process().position();
    this.others =
        new UnaffectedMembers(
            trialCluster.members().stream().filter(m -> m != from && !to.contains(m)).toList());
  }

  /** Runs the command that starts the handover, and measures from that moment. */
  public TrialResult measure(Runnable command) throws InterruptedException {
    long requestedNanos = System.nanoTime();
    command.run();
    return measureSince(requestedNanos);
  }

  /** Waits for the handover to finish, and returns its result, measured from the given time. */
  public TrialResult measureSince(long nanos) throws InterruptedException {
    long activated = trialCluster.awaitActivation(to, nanos);
    AgentEvent passivating = from.process().await(Kind.PASSIVATING, TrialCluster.TIMEOUT, position);
    AgentEvent stopped = from.process().await(Kind.PASSIVE, TrialCluster.TIMEOUT, position);
    List<String> violations = new ArrayList<>(trialCluster.violations());
    violations.addAll(HandoverOrderCheck.violationsIn(trialCluster.lifetimes(), nanos));
    violations.addAll(others.roleChanges());
    String gap =
        String.format(
            Locale.ROOT, "no active member for %.1f ms", (activated - stopped.nanos()) / 1e6);
    long onPassiveNanos = stopped.nanos() - passivating.nanos();
    return TrialResult.of(activated - nanos - onPassiveNanos, gap, violations);
  }
}
