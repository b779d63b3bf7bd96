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

/** Records which keepalives and joins of one process were acknowledged, and when they were sent. */
public final class AcknowledgedRenewals {
  /** An acknowledged request, with its true send time and the TTL of the acknowledgement. */
  public record Acknowledged(long sentAt, long ttlNanos) {}

  private final Map<Long, Long> keepalives = new HashMap<>();
  private final Map<Long, Long> joins = new HashMap<>();
  private final Map<Long, Acknowledged> tickets = new HashMap<>();
  private final NavigableMap<Long, Acknowledged> byArrival =
      new TreeMap<>(Map.of(Long.MIN_VALUE, new Acknowledged(0, 0)));
  private long confirmedAt;

  /** Returns the send time of the last request that has renewed or extended the leases. */
  public long confirmedAt() {
    return confirmedAt;
  }

  /** Records that a renewal or an extension, which was sent at the given time, was confirmed. */
  public void onConfirmed(long sentAt) {
    confirmedAt = Math.max(confirmedAt, sentAt);
  }

  /** Returns the last acknowledgement that had arrived by the given time. */
  public Acknowledged lastAt(long time) {
    return Objects.requireNonNull(byArrival.floorEntry(time)).getValue();
  }

  Acknowledged ofTicket(long index) {
    return Objects.requireNonNull(tickets.get(index));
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
    if (message instanceof InboundMessage.Ack ack && !ack.covered().isEmpty()) {
      record(keepalives.remove(ack.number()), ack.covered().get(0), ack.ticket(), now);
    } else if (message instanceof InboundMessage.JoinAnswer answer && answer.joined() != null) {
      record(joins.get(answer.joinId()), answer.joined(), answer.ticket(), now);
    }
  }

  private void record(
      @Nullable Long sentAt, InboundMessage.Coverage coverage, @Nullable Ticket ticket, long now) {
    if (sentAt != null) {
      Acknowledged last = new Acknowledged(sentAt, coverage.ttlMillis() * SimScheduler.MILLI);
      byArrival.put(now, last);
      onConfirmed(sentAt);
      if (ticket != null) {
        tickets.put(ticket.index(), last);
      }
    }
  }
}
