package io.baton.coordinator.rpc.relay;

import io.grpc.Context;
import java.util.function.BooleanSupplier;

/**
 * Tells a service how its client can reach the leader.
 *
 * @param canUseRelay whether the client asks for relays, also if this call did not need one
 * @param relayFailed whether the call was cancelled by a failure of its relay, and not by its
 *     client
 */
public record CallRoute(boolean canUseRelay, BooleanSupplier relayFailed) {
  static final CallRoute RELAY_UNUSED = new CallRoute(true, () -> false);

  private static final Context.Key<CallRoute> KEY =
      Context.keyWithDefault("baton-route", new CallRoute(false, () -> false));

  /** Returns the route of the gRPC method that is running on the current thread. */
  public static CallRoute current() {
    return KEY.get();
  }

  Context addTo(Context context) {
    return context.withValue(KEY, this);
  }
}
