package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.state.command.Outcome;
import io.baton.proto.v1.ErrorDetail;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Tracks each client's connections, open calls and call rate against the configured limits. An idle client uses no memory. Thread-safe.
 */
public final class ClientQuotas {
  /**
   * The number of connections per address that are accepted beyond the limit, only so that their calls can fail with a clear error.
   */
  static final int SURPLUS = 16;

  private final ClientLimits limits;
  private final Ticker ticker;
  private final Map<String, Integer> connections = new HashMap<>();
  private final Map<String, Integer> surplus = new HashMap<>();
  private final Map<String, Integer> streams = new HashMap<>();
  private final Map<String, Integer> begun = new HashMap<>();
  private long secondNanos;

  ClientQuotas(ClientLimits limits, Ticker ticker) {
    this.limits = limits;
    this.ticker = ticker;
    this.secondNanos = ticker.nanos();
  }

  /**
   * One connection's share of the quota of its address.
   */
  final class Place {
    private final String address;
    private volatile boolean served;
    private boolean left;

    private Place(String address, boolean served) {
      this.address = address;
      this.served = served;
    }

    /**
     * Returns whether the connection is within the limit. An excess connection is promoted here if another connection has closed in the meantime.
     */
    boolean isServed() {
      return served || moveUp();
    }

    private boolean moveUp() {
      synchronized (ClientQuotas.this) {
        if (!served && !left && take(connections, address, limits.connections())) {
          giveBack(surplus, address);
          served = true;
        }
        return served;
      }
    }

    void leave() {
      synchronized (ClientQuotas.this) {
        left = true;
        giveBack(served ? connections : surplus, address);
      }
    }
  }

  /**
   * Counts a new connection. Returns empty if the address has also used up its excess connections.
   */
  synchronized Optional<Place> connect(String address) {
    boolean served = take(connections, address, limits.connections());
    return served || take(surplus, address, SURPLUS)
        ? Optional.of(new Place(address, served))
        : Optional.empty();
  }

  ErrorDetail tooManyConnections() {
    return GrpcErrors.detail(
        reached("connections", limits.connections(), "connections per address"));
  }

  /**
   * Counts a call against the rate limit only. Returns the error if the limit is exceeded.
   */
  synchronized Optional<ErrorDetail> count(String client) {
    long now = ticker.nanos();
    if (now - secondNanos >= TimeUnit.SECONDS.toNanos(1)) {
      secondNanos = now;
      begun.clear();
    }
    return take(begun, client, limits.rate())
        ? Optional.empty()
        : Optional.of(
            GrpcErrors.detail(reached("rate", limits.rate(), "calls per second per client")));
  }

  /**
   * Counts a call against the rate limit and the limit on open calls. Returns the error if either is exceeded.
   */
  synchronized Optional<ErrorDetail> begin(String client, int mostStreams) {
    Optional<ErrorDetail> tooFast = count(client);
    if (tooFast.isPresent()) {
      return tooFast;
    }
    return take(streams, client, mostStreams)
        ? Optional.empty()
        : Optional.of(
            GrpcErrors.detail(reached("streams", mostStreams, "open calls per client")));
  }

  synchronized void end(String client) {
    giveBack(streams, client);
  }

  private static boolean take(Map<String, Integer> counts, String whose, int most) {
    int count = counts.getOrDefault(whose, 0);
    if (count < most) {
      counts.put(whose, count + 1);
    }
    return count < most;
  }

  private static void giveBack(Map<String, Integer> counts, String whose) {
    counts.computeIfPresent(whose, (same, count) -> count == 1 ? null : count - 1);
  }

  /**
   * Returns the rejection for an exceeded limit. The rejection's field is the limit's configuration key.
   */
  public static Outcome.Rejected reached(String limit, int most, String what) {
    return new Outcome.Rejected(
        Outcome.Code.LIMIT,
        "limits." + limit,
        "the limit of " + most + " " + what + " has been reached; the request was not executed");
  }
}
