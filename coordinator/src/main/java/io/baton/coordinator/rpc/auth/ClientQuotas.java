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

/** What each client uses of its limits now. One that uses nothing takes no memory. Thread-safe. */
public final class ClientQuotas {
  /** Connections of an address beyond its limit, which are kept to be told so. */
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

  /** What one connection takes. */
  final class Place {
    private final String address;
    private volatile boolean served;
    private boolean left;

    private Place(String address, boolean served) {
      this.address = address;
      this.served = served;
    }

    /** One beyond the limit is, once another has left. */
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

  /** Counts a connection; empty: there is no room even to tell it so. */
  synchronized Optional<Place> connect(String address) {
    boolean served = take(connections, address, limits.connections());
    return served || take(surplus, address, SURPLUS)
        ? Optional.of(new Place(address, served))
        : Optional.empty();
  }

  ErrorDetail tooManyConnections() {
    return GrpcErrors.detail(
        reached("connections", limits.connections(), "connections of one address"));
  }

  /** Counts a call against the rate alone, or says that it is one too many. */
  synchronized Optional<ErrorDetail> count(String client) {
    long now = ticker.nanos();
    if (now - secondNanos >= TimeUnit.SECONDS.toNanos(1)) {
      secondNanos = now;
      begun.clear();
    }
    return take(begun, client, limits.rate())
        ? Optional.empty()
        : Optional.of(
            GrpcErrors.detail(reached("rate", limits.rate(), "calls a second of one client")));
  }

  /** Counts a call, or says why there is no room for it. */
  synchronized Optional<ErrorDetail> begin(String client, int mostStreams) {
    Optional<ErrorDetail> tooFast = count(client);
    if (tooFast.isPresent()) {
      return tooFast;
    }
    return take(streams, client, mostStreams)
        ? Optional.empty()
        : Optional.of(
            GrpcErrors.detail(reached("streams", mostStreams, "open calls of one client")));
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

  /** Names the limit as the configuration does. */
  public static Outcome.Rejected reached(String limit, int most, String what) {
    return new Outcome.Rejected(
        Outcome.Code.LIMIT,
        "limits." + limit,
        "at most " + most + " " + what + " are taken; nothing was done");
  }
}
