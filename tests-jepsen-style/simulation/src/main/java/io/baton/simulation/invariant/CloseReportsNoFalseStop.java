package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;

/**
 * Checks that a closing agent neither reports a stop nor ends its session while work is still
 * running. That also holds after the close timeout.
 */
public final class CloseReportsNoFalseStop extends Invariant {
  public void onSent(SimAgent agent, OutboundMessage message) {
    if (!agent.isClosing()) {
      return;
    }
    for (LeaseWork work : agent.unfinishedWork()) {
      boolean reported =
          message instanceof OutboundMessage.Report report
              && report.stopped().stream().anyMatch(each -> each.epoch() == work.epoch());
      if (reported || message instanceof OutboundMessage.CloseSession) {
        recordViolation(
            agent.id() + " sends " + message + " while epoch " + work.epoch() + " is in use");
      }
    }
  }
}
