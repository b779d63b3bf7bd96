package io.baton.coordinator.rpc.relay;

import io.grpc.Context;

/** Tells a service how its client can reach the leader. */
public final class CallRoute {
  private static final Context.Key<Boolean> CAN_USE_RELAY =
      Context.keyWithDefault("baton-route", false);

  private CallRoute() {}

  /**
   * Returns whether the client of the gRPC method on the current thread asks for relays, also if
   * this call did not need one.
   */
  public static boolean canUseRelay() {
    return CAN_USE_RELAY.get();
  }

  static Context withRelay(Context context) {
    return context.withValue(CAN_USE_RELAY, true);
  }
}
