package io.baton.simulation.invariant;

import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that {@code onActive} and {@code onPassive} alternate for each slot within a process. Also
 * checks that a holder has no callback running once it has reported a stop, because that report
 * frees the slot (protocol rule 16).
 */
public final class CallbacksArePaired extends Invariant {
  private record SlotOfProcess(SimProcess process, SimSlot slot) {}

  private final Set<SlotOfProcess> active = new HashSet<>();

  public void onActive(SimAgent agent, SimSlot slot) {
    if (!active.add(new SlotOfProcess(agent.process(), slot))) {
      recordViolation(agent.id() + " received onActive twice in a row");
    }
  }

  /** Checks a lease that ended because its holder reported that it had stopped. */
  public void onStopReported(long epoch, List<SimAgent> agents) {
    for (SimAgent agent : agents) {
      if (agent.isBusyWith(epoch)) {
        recordViolation(
            agent.id()
                + " reported that epoch "
                + epoch
                + " had stopped, but its callbacks have not finished");
      }
    }
  }

  public void onPassive(SimAgent agent, SimSlot slot) {
    if (!active.remove(new SlotOfProcess(agent.process(), slot))) {
      recordViolation(agent.id() + " received onPassive without onActive");
    }
  }
}
