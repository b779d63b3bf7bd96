package io.baton.simulation.invariant;

import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * In one process onActive and onPassive alternate for each slot; and a holder that said that it
 * stopped has no callback running (rule 16).
 */
public final class CallbacksArePaired extends Invariant {
  private record SlotOfProcess(SimProcess process, SimSlot slot) {}

  private final Set<SlotOfProcess> active = new HashSet<>();

  public void started(SimAgent agent, SimSlot slot) {
    if (!active.add(new SlotOfProcess(agent.life(), slot))) {
      violated(agent.id() + " gets onActive twice in a row");
    }
  }

  /** A lease has ended since its holder said that it stopped. */
  public void handedOn(long epoch, List<SimAgent> agents) {
    for (SimAgent agent : agents) {
      if (agent.isBusyWith(epoch)) {
        violated(agent.id() + " said that it stopped epoch " + epoch + ", and has not");
      }
    }
  }

  public void ended(SimAgent agent, SimSlot slot) {
    if (!active.remove(new SlotOfProcess(agent.life(), slot))) {
      violated(agent.id() + " gets onPassive without onActive");
    }
  }
}
