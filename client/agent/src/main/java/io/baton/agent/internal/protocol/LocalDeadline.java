package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.extension.Extendable;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.jspecify.annotations.Nullable;

/**
 * The time until which the coordinators have confirmed a membership's leases and locks. Renewals
 * and extensions move it forward, and only a suspension of the machine moves it back.
 */
final class LocalDeadline {
  private final String group;
  private final long joinRevision;
  private final LeaseDurations durations;
  private long ttlMillis;
  private long acknowledgedTtlMillis;
  private long keepaliveMillis;
  private long deadline = NanoTimes.DISTANT_PAST;
  private long overdueAt = NanoTimes.DISTANT_PAST;
  private @Nullable Extendable extendable;

  LocalDeadline(String group, long joinRevision, long ttlMillis, LeaseDurations durations) {
    this.group = group;
    this.joinRevision = joinRevision;
    this.ttlMillis = ttlMillis;
    this.acknowledgedTtlMillis = ttlMillis;
    this.durations = durations;
  }

  long at() {
    return deadline;
  }

  /**
   * Extends the deadline by the granted TTL, counted from the time at which the acknowledged
   * message was sent (protocol rule 11).
   */
  void renew(long sentAt, long grantedTtlMillis, @Nullable Ticket ticket, boolean holds) {
    ttlMillis = grantedTtlMillis;
    acknowledgedTtlMillis = grantedTtlMillis;
    extendable =
        ticket == null
            ? null
            : new Extendable(
                group,
                joinRevision,
                ticket,
                ttlMillis,
                durations.extensionLimit(sentAt, ttlMillis, ticket.maxTtlMillis()));
    expectNextAfter(sentAt, grantedTtlMillis, holds);
    deadline = Math.max(deadline, durations.deadline(sentAt, grantedTtlMillis));
  }

  /**
   * Counts an earlier acknowledgement again, from the send time of its extension and up to its
   * limit (protocol rule 21). If the limit cuts the extension short, the next one is due that much
   * sooner, in case a newer ticket arrives.
   */
  void extend(long sentAt, Extendable confirmed) {
    long extended = durations.deadline(sentAt, confirmed.ttlMillis());
    long cut = Math.max(0, extended - confirmed.limit());
    expectNextAfter(sentAt - cut, confirmed.ttlMillis(), true);
    deadline = Math.max(deadline, extended - cut);
  }

  void onSuspension(long now) {
    deadline = Math.min(deadline, now);
    extendable = null; // its limit may have passed unnoticed
  }

  /** Returns the acknowledgement that an extension would prolong, if there is one. */
  @Nullable Extendable extendable() {
    return extendable == null || deadline >= extendable.limit() ? null : extendable;
  }

  void dropSpentTicket(long now) {
    if (extendable != null && now >= extendable.limit()) {
      extendable = null;
    }
  }

  long overdueAt() {
    return overdueAt;
  }

  private void expectNextAfter(long sentAt, long grantedTtlMillis, boolean holds) {
    long keepAlive = Math.min(timing(holds).keepAlive(), grantedTtlMillis * NanoTimes.MILLI / 3);
    long delay = durations.overdueAfter(grantedTtlMillis, keepAlive);
    overdueAt = Math.max(overdueAt, sentAt + keepAlive + delay);
  }

  void configure(InboundMessage.Timing timing) {
    ttlMillis = timing.ttlMillis();
    keepaliveMillis = timing.keepaliveMillis();
  }

  long ttlMillis() {
    return ttlMillis;
  }

  /**
   * Returns the keepalive interval and connect timeout that the membership needs. Until a raised
   * TTL is acknowledged, the deadline still follows from the old one, and so must the interval.
   */
  SessionTiming timing(boolean holds) {
    long configured = keepaliveMillis * NanoTimes.MILLI;
    SessionTiming timing =
        configured != 0
            ? new SessionTiming(configured, 2 * configured)
            : NanoTimes.defaultTiming(ttlMillis, holds);
    return acknowledgedTtlMillis < ttlMillis
        ? timing.min(NanoTimes.defaultTiming(acknowledgedTtlMillis, holds))
        : timing;
  }
}
