package io.baton.proxy;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupMember;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * A member, as a target for connections.
 *
 * @param epoch the epoch of the member's lease, or 0 if it is passive. The same address with a
 *     different epoch is a different process, or one that was inactive in between.
 */
record Backend(InetSocketAddress address, long epoch) {
  /** Returns empty if the member does not advertise an address with a port. */
  static Optional<Backend> of(ActiveMember active) {
    return active.socketAddress().map(address -> new Backend(address, active.epoch()));
  }

  /** Returns empty if the member does not advertise an address with a port. */
  static Optional<Backend> of(GroupMember passive) {
    return of(new ActiveMember(0, 0, passive.id(), passive.address(), Map.of(), false));
  }

  /** Returns the member's role and address, for messages. */
  String describe() {
    String host = address.getHostString();
    return "the %s member at %s:%d"
        .formatted(
            epoch == 0 ? "passive" : "active",
            host.contains(":") ? "[" + host + "]" : host,
            address.getPort());
  }
}
