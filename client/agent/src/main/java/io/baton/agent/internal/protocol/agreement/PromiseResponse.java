package io.baton.agent.internal.protocol.agreement;

/**
 * The response to a {@link PromiseRequest}.
 *
 * @param millis how long the requester may rely on the promise, counted from when it sent the
 *     request, or 0 if the peer refused
 * @param refusal a human-readable reason for the refusal, or an empty string if the peer promised
 * @param permitsRestart whether the peer remembers every later epoch that it has heard of, so that
 *     its promise also shows that nobody has taken over during a gap (protocol rule 43)
 */
public record PromiseResponse(long millis, String refusal, boolean permitsRestart) {
  static PromiseResponse of(long millis) {
    return new PromiseResponse(millis, "", true);
  }

  public static PromiseResponse refused(String reason) {
    return new PromiseResponse(0, reason, false);
  }

  /** Returns the same promise for a lease that has had no gap. */
  public PromiseResponse withoutRestart() {
    return new PromiseResponse(millis, refusal, false);
  }
}
