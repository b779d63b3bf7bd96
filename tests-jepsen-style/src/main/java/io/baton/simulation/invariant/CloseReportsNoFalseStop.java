package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;

/**
 * A closing agent reports no stop, and does not end its session, while work is still running. If it
 * gives up, its leases therefore last until their TTL has run out.
 */
public final class CloseReportsNoFalseStop extends Invariant {
  public void sent(SimAgent agent, OutboundMessage message) {
    if (!agent.isClosing()) {
      return;
    }
    for (LeaseWork work : agent.work().unfinished()) {
      boolean reported =
          message instanceof OutboundMessage.Report report
              && report.stopped().stream().anyMatch(each -> each.epoch() == work.epoch());
      if (reported || message instanceof OutboundMessage.CloseSession) {
        violated(agent.id() + " sends " + message + " while epoch " + work.epoch() + " is in use");
      }
    }
  }
}
