package io.baton.simulation.tracking;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * A lower bound for how long one process's leases are confirmed, computed from the keepalives that
 * it sent and the acknowledgements that it received. Times are by the agent's clock.
 */
public final class ConfirmationTracker {
  private static final long LEAST_MARGIN = 250 * SimScheduler.MILLI;

  /** The drift bound on both sides, and a little more. */
  private static final double SURE = 0.97;

  private final Map<Long, Long> sentAt = new HashMap<>();
  private long until = Long.MIN_VALUE;

  public long until() {
    return until;
  }

  public void sent(OutboundMessage message, long now) {
    if (message instanceof OutboundMessage.KeepAlive keepAlive) {
      sentAt.putIfAbsent(keepAlive.number(), now);
    }
  }

  /** A message on the current stream. */
  public void received(InboundMessage message) {
    if (message instanceof InboundMessage.Ack ack) {
      Long sent = sentAt.remove(ack.number());
      if (sent != null && !ack.covered().isEmpty()) {
        long ttl = ack.covered().get(0).ttlMillis() * SimScheduler.MILLI;
        until = Math.max(until, sent + (long) (ttl * SURE) - Math.max(LEAST_MARGIN, ttl / 10));
      }
    }
  }

  /** Nothing that was sent before a suspension confirms anything after it (rule 12). */
  public void suspended() {
    sentAt.clear();
    until = Long.MIN_VALUE;
  }
}
