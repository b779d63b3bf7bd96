package io.baton.simulation;

import io.baton.agent.internal.protocol.Outbound;

/**
 * A closing agent reports no stop, and does not end its session, while work is still running. If it
 * gives up, its leases therefore last until their TTL has run out.
 */
final class CloseReportsNoFalseStop extends Invariant {
  void sent(SimAgent agent, Outbound message) {
    if (!agent.isClosing()) {
      return;
    }
    for (Work work : agent.work().unfinished()) {
      boolean reported =
          message instanceof Outbound.Report report
              && report.stopped().stream().anyMatch(each -> each.epoch() == work.epoch());
      if (reported || message instanceof Outbound.CloseSession) {
        violated(agent.id() + " sends " + message + " while epoch " + work.epoch() + " is in use");
      }
    }
  }
}
