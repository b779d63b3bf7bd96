package io.baton.agent.internal.protocol.time;

import io.baton.files.internal.LeaseFormulas;

/**
 * Computes how long a lease lasts on the agent's side: the TTL minus the clock drift bound and the
 * margin (protocol rule 11).
 */
public final class LeaseDurations {
  private final long configuredMargin;
  private int driftPermille = LeaseFormulas.DRIFT_PERMILLE;

  /** Creates an instance. A margin of 0 selects max(250 ms, TTL / 10). */
  public LeaseDurations(long configuredMarginNanos) {
    this.configuredMargin = configuredMarginNanos;
  }

  public void setDriftPermille(int permille) {
    driftPermille = permille;
  }

  public long deadline(long sentAt, long ttlMillis) {
    long ttl = ttlMillis * NanoTimes.MILLI;
    return sentAt + ttl - ttl / 1000 * driftPermille - margin(ttlMillis);
  }

  /** Returns the latest deadline that extensions of an acknowledged message may reach. */
  public long extensionLimit(long sentAt, long ttlMillis, long maxTtlMillis) {
    return deadline(sentAt, maxTtlMillis) + margin(maxTtlMillis) - margin(ttlMillis);
  }

  /**
   * Returns how late an acknowledgement may be before the agent asks for an extension. That is more
   * than the leader's batching delay, and leaves most of the lease's spare time for retries.
   */
  public long overdueAfter(long ttlMillis, long keepAliveNanos) {
    long spare = Math.max(0, deadline(0, ttlMillis) - keepAliveNanos);
    return Math.min(LeaseFormulas.defaultKeepaliveNanos(ttlMillis) / 2, spare / 3);
  }

  /**
   * Returns the longest time, in local nanoseconds, that the given milliseconds on another
   * machine's clock can take.
   */
  public long maxLocalNanos(long millis) {
    long nanos = millis * NanoTimes.MILLI;
    return nanos + nanos / 1000 * driftPermille;
  }

  /**
   * Returns a description of the problem if the configured margin lets a lease expire between two
   * renewals, and an empty string otherwise.
   */
  public String marginProblem(long ttlMillis, long keepAliveNanos) {
    long slack = deadline(0, ttlMillis) - keepAliveNanos;
    if (configuredMargin == 0 || slack > 0) {
      return "";
    }
    return "the margin of %d ms is too long for the group's TTL of %d ms; set it well below %d ms, leave it out, or raise the TTL"
        .formatted(
            configuredMargin / NanoTimes.MILLI,
            ttlMillis,
            (configuredMargin + slack) / NanoTimes.MILLI);
  }

  public long margin(long ttlMillis) {
    return configuredMargin != 0 ? configuredMargin : LeaseFormulas.defaultMarginNanos(ttlMillis);
  }
}
