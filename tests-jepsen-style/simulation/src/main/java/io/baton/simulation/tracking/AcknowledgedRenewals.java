package io.baton.simulation.tracking;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records which keepalives and joins were acknowledged for one membership, and when they were sent.
 */
public final class AcknowledgedRenewals {
  /** An acknowledged request, with its true send time and the TTL of the acknowledgement. */
  public record Acknowledged(long sentAt, long ttlNanos) {}

  /** The ticket of a renewal, which an extension prolongs. */
  record Extendable(long session, long ticket, Acknowledged renewal) {}

  private final String group;
  private final Map<Long, Long> keepalives = new HashMap<>();
  private final Map<Long, Long> joins = new HashMap<>();
  private final NavigableMap<Long, Acknowledged> byArrival =
      new TreeMap<>(Map.of(Long.MIN_VALUE, new Acknowledged(0, 0)));
  private @Nullable Extendable extendable;
  private long confirmedAt;

  /** The send time of each acknowledged keepalive, by its arrival. */
  private final NavigableMap<Long, Long> sessionRenewals =
      new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

  public AcknowledgedRenewals(String group) {
    this.group = group;
  }

  /** Returns the send time of the last request that has renewed or extended the leases. */
  public long confirmedAt() {
    return confirmedAt;
  }

  /**
   * Records a confirmed extension. It does not cover a group that its session has never renewed.
   */
  public void onExtended(long session, long sentAt) {
    if (extendable != null && extendable.session() == session) {
      onConfirmed(sentAt);
    }
  }

  private void onConfirmed(long sentAt) {
    confirmedAt = Math.max(confirmedAt, sentAt);
  }

  /** Returns the last acknowledgement that had arrived by the given time. */
  public Acknowledged lastAt(long time) {
    return Objects.requireNonNull(byArrival.floorEntry(time)).getValue();
  }

  /** Returns the send time of the last keepalive that was acknowledged by the given time. */
  public long lastKeepaliveAt(long time) {
    return Objects.requireNonNull(sessionRenewals.floorEntry(time)).getValue();
  }

  /** Returns the last renewal that came with a ticket, if there is one. */
  @Nullable Extendable extendable() {
    return extendable;
  }

  public void onSent(OutboundMessage message, long now) {
    if (message instanceof OutboundMessage.KeepAlive keepAlive) {
      keepalives.put(keepAlive.number(), now);
    } else if (message instanceof OutboundMessage.Join join) {
      joins.put(join.joinId(), now);
    }
  }

  /** Forgets the requests in flight, whose responses must renew nothing (protocol rule 12). */
  public void onSuspended() {
    keepalives.clear();
    joins.clear();
  }

  /** Records a message that was received on the current stream. */
  public void onReceived(InboundMessage message, long now) {
    if (message instanceof InboundMessage.Ack ack) {
      Long sentAt = keepalives.remove(ack.number());
      if (sentAt != null) {
        sessionRenewals.put(now, sentAt);
      }
      record(sentAt, ack.session(), coverageOf(group, ack), ack.ticket(), now);
    } else if (message instanceof InboundMessage.JoinAnswer answer
        && answer.group().equals(group)) {
      record(joins.get(answer.joinId()), answer.session(), answer.joined(), answer.ticket(), now);
    }
  }

  static InboundMessage.@Nullable Coverage coverageOf(String group, InboundMessage.Ack ack) {
    for (InboundMessage.Coverage each : ack.covered()) {
      if (each.group().equals(group)) {
        return each;
      }
    }
    return null;
  }

  private void record(
      @Nullable Long sentAt,
      long session,
      InboundMessage.@Nullable Coverage coverage,
      @Nullable Ticket ticket,
      long now) {
    if (sentAt != null && coverage != null) {
      Acknowledged last = new Acknowledged(sentAt, coverage.ttlMillis() * SimScheduler.MILLI);
      byArrival.put(now, last);
      onConfirmed(sentAt);
      if (ticket != null) {
        extendable = new Extendable(session, ticket.index(), last);
      }
    }
  }
}
