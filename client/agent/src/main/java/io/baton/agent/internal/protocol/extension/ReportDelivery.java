package io.baton.agent.internal.protocol.extension;

import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * Tracks whether the leader has received a report. Reports are not acknowledged, but the leader
 * handles a stream's messages in order. The acknowledgement of a later keepalive therefore proves
 * it.
 */
public final class ReportDelivery {
  private long sentAt = NanoTimes.NEVER;
  private boolean delivered;

  /** Begins again, because there is something new to report. */
  public void onChanged() {
    sentAt = NanoTimes.NEVER;
    delivered = false;
  }

  /** Forgets that the report was sent, because the previous stream may have lost it. */
  public void onNewStream() {
    sentAt = NanoTimes.NEVER;
  }

  public void onSent(long now) {
    sentAt = Math.min(sentAt, now);
  }

  public void onRenewed(long keepAliveSentAt) {
    delivered |= keepAliveSentAt > sentAt;
  }

  public boolean isDelivered() {
    return delivered;
  }
}
