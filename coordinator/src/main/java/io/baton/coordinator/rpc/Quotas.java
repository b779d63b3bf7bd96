package io.baton.coordinator.rpc;

import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.state.Outcome;
import io.baton.proto.v1.ErrorDetail;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** What each client uses of its limits now. One that uses nothing takes no memory. Thread-safe. */
final class Quotas {
  private final ClientLimits limits;
  private final Ticker ticker;
  private final Map<String, Integer> connections = new HashMap<>();
  private final Map<String, Integer> streams = new HashMap<>();
  private final Map<String, Integer> begun = new HashMap<>();
  private long secondNanos;

  Quotas(ClientLimits limits, Ticker ticker) {
    this.limits = limits;
    this.ticker = ticker;
    this.secondNanos = ticker.nanos();
  }

  /** Counts a connection, or says why there is no room for it. */
  synchronized Optional<ErrorDetail> connect(String address) {
    return take(
        connections, address, "connections", limits.connections(), "connections of one address");
  }

  synchronized void disconnect(String address) {
    giveBack(connections, address);
  }

  /** Counts a call, or says why there is no room for it. */
  synchronized Optional<ErrorDetail> begin(String client, int mostStreams) {
    long now = ticker.nanos();
    if (now - secondNanos >= TimeUnit.SECONDS.toNanos(1)) {
      secondNanos = now;
      begun.clear();
    }
    Optional<ErrorDetail> hasty =
        take(begun, client, "rate", limits.rate(), "calls a second of one client");
    return hasty.isPresent()
        ? hasty
        : take(streams, client, "streams", mostStreams, "open calls of one client");
  }

  synchronized void end(String client) {
    giveBack(streams, client);
  }

  private static Optional<ErrorDetail> take(
      Map<String, Integer> counts, String whose, String limit, int most, String what) {
    int count = counts.getOrDefault(whose, 0);
    if (count >= most) {
      return Optional.of(Errors.detail(reached(limit, most, what)));
    }
    counts.put(whose, count + 1);
    return Optional.empty();
  }

  private static void giveBack(Map<String, Integer> counts, String whose) {
    counts.computeIfPresent(whose, (same, count) -> count == 1 ? null : count - 1);
  }

  /** Names the limit as the configuration does. */
  static Outcome.Rejected reached(String limit, int most, String what) {
    return new Outcome.Rejected(
        Outcome.Code.LIMIT,
        "limits." + limit,
        "at most " + most + " " + what + " are taken; nothing was done");
  }
}
