package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.platform.SimProcess;
import java.util.HashMap;
import java.util.Map;

/**
 * A crash report never ends the session of a live process, even if it is paused, cut off, or a
 * successor of the dead one.
 */
public final class OnlyTheDeadAreReported extends Invariant {
  private final Map<String, SimProcess> processByAgent = new HashMap<>();
  private final Map<Long, String> agentBySession = new HashMap<>();

  public void onStarted(String agent, SimProcess process) {
    processByAgent.put(agent, process);
  }

  public void onEvent(HistoryEvent event) {
    if (event.type() == HistoryEvent.Type.SESSION_OPENED) {
      agentBySession.put(event.session(), event.details().getOrDefault("agent", ""));
    } else if (event.type() == HistoryEvent.Type.SESSION_ENDED
        && event.cause() == ChangeCause.CRASHED) {
      SimProcess process = processByAgent.get(agentBySession.getOrDefault(event.session(), ""));
      if (process == null || process.alive()) {
        recordViolation(
            "session " + event.session() + " ended as crashed, but its process is alive");
      }
    }
  }
}
