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
  private final TrialCluster stage;
  private final TrialMember from;
  private final List<TrialMember> to;
  private final int position;
  private final UnaffectedMembers others;

  /**
   * Records the members' state before the handover.
   *
   * @param to the possible successors
   */
  public TimedHandover(TrialCluster stage, TrialMember from, List<TrialMember> to) {
    this.stage = stage;
    this.from = from;
    this.to = to;
    this.position = from.process().position();
    this.others =
        new UnaffectedMembers(
            stage.members().stream().filter(m -> m != from && !to.contains(m)).toList());
  }

  /** Runs the command that starts the handover, and measures from that moment. */
  public TrialResult by(Runnable command) throws InterruptedException {
    long asked = System.nanoTime();
    command.run();
    return since(asked);
  }

  /** Waits for the handover to finish, and returns its result, measured from the given time. */
  public TrialResult since(long nanos) throws InterruptedException {
    long activated = stage.awaitActivation(to, nanos);
    AgentEvent told = from.process().await(Kind.PASSIVATING, TrialCluster.PATIENCE, position);
    AgentEvent stopped = from.process().await(Kind.PASSIVE, TrialCluster.PATIENCE, position);
    List<String> broken = new ArrayList<>(stage.broken());
    broken.addAll(HandoverOrderCheck.brokenIn(stage.lives(), nanos));
    broken.addAll(others.disturbed());
    String gap =
        String.format(
            Locale.ROOT, "no active member for %.1f ms", (activated - stopped.nanos()) / 1e6);
    long leaving = stopped.nanos() - told.nanos();
    return TrialResult.of(activated - nanos - leaving, gap, broken);
  }
}
