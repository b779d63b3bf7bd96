package io.baton.simulation.tracking;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes a lower bound for how long one membership's leases are confirmed, from the keepalives
 * that it sent and the acknowledgements that it received. All times are on the agent's clock.
 */
public final class ConfirmationTracker {
  private static final long MIN_MARGIN_NANOS = 250 * SimScheduler.MILLI;

  /**
   * The fraction of the TTL that remains after the drift bound on both sides and a small margin.
   */
  private static final double SAFE_TTL_FRACTION = 0.97;

  private final String group;
  private final Map<Long, Long> sentAt = new HashMap<>();
  private long until = Long.MIN_VALUE;
  private long joinRevision;

  public ConfirmationTracker(String group) {
    this.group = group;
  }

  public long until() {
    return until;
  }

  public void onSent(OutboundMessage message, long now) {
    if (message instanceof OutboundMessage.KeepAlive keepAlive) {
      sentAt.putIfAbsent(keepAlive.number(), now);
    }
  }

  /** Records a message that was received on the current stream. */
  public void received(InboundMessage message) {
    if (message instanceof InboundMessage.JoinAnswer answer && answer.group().equals(group)) {
      follow(answer.joined());
    } else if (message instanceof InboundMessage.Ack ack) {
      Long sendTime = sentAt.remove(ack.number());
      InboundMessage.Coverage coverage = AcknowledgedRenewals.coverageOf(group, ack);
      follow(coverage);
      if (sendTime != null && coverage != null) {
        long ttl = coverage.ttlMillis() * SimScheduler.MILLI;
        until =
            Math.max(
                until,
                sendTime + (long) (ttl * SAFE_TTL_FRACTION) - Math.max(MIN_MARGIN_NANOS, ttl / 10));
      }
    }
  }

  /** A new membership, as in a group that was created again, inherits no confirmation. */
  private void follow(InboundMessage.@Nullable Coverage coverage) {
    if (coverage != null && coverage.joinRevision() != joinRevision) {
      joinRevision = coverage.joinRevision();
      until = Long.MIN_VALUE;
    }
  }

  /**
   * Discards all confirmations, because a keepalive sent before a suspension confirms nothing after
   * it (protocol rule 12).
   */
  public void suspended() {
    sentAt.clear();
    until = Long.MIN_VALUE;
  }
}
