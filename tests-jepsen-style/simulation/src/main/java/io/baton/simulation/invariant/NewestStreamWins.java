package io.baton.simulation.invariant;

import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimProcess;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that only the newest stream of a session counts (protocol rule 13). Within a term, a
 * leader never returns to an older stream, and an agent never treats a lease as lost while it is
 * still assigned.
 */
public final class NewestStreamWins extends Invariant {
  private record SessionKey(SimProcess coordinator, long term, SimProcess agent, long session) {}

  private final Map<SessionKey, Long> newest = new HashMap<>();

  /**
   * Checks an agent that has stopped being active.
   *
   * @param wronglyLost whether the agent treated the lease as lost although it is neither ended nor
   *     revoked
   */
  public void onPassive(SimAgent agent, long epoch, boolean wronglyLost) {
    if (wronglyLost) {
      recordViolation(agent.id() + " treats epoch " + epoch + " as lost, but still holds it");
    }
  }

  public void onStreamAccepted(
      SimCoordinator coordinator,
      SimProcess coordinatorProcess,
      SimAgent agent,
      SimProcess agentProcess,
      long session,
      long number) {
    Long before =
        newest.put(
            new SessionKey(coordinatorProcess, coordinator.raft().term(), agentProcess, session),
            number);
    if (before != null && before > number) {
      recordViolation(
          coordinator.id()
              + " accepted stream "
              + number
              + " of "
              + agent.id()
              + " after stream "
              + before);
    }
  }
}
