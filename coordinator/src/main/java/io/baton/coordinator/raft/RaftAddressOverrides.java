package io.baton.coordinator.raft;

import io.baton.coordinator.raft.tuning.RatisFields;
import java.io.IOException;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Makes Ratis connect to peers at this coordinator's own addresses for them, such as those of a
 * tunnel.
 *
 * <p>Ratis keeps the first address that it sees for a peer id (Ratis pitfall 24). The id of a
 * rejoined coordinator is not known in advance, and Ratis has no hook for opening connections, so
 * this class wraps its connection factory by reflection.
 */
final class RaftAddressOverrides {
  private RaftAddressOverrides() {}

  /** Applies the addresses, by coordinator name, to a server that has not been started. */
  @SuppressWarnings("unchecked") // The type of the field, without its type variable.
  static void install(RaftServer server, Map<String, String> addresses) {
    if (addresses.isEmpty()) {
      return;
    }
    PeerProxyMap<?> proxies = ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
    CheckedFunction<RaftPeer, Object, IOException> original =
        RatisFields.get(proxies, "createProxy", CheckedFunction.class);
    CheckedFunction<RaftPeer, Object, IOException> redirecting =
        peer -> original.apply(redirect(peer, addresses));
    RatisFields.set(proxies, "createProxy", redirecting);
  }

  private static RaftPeer redirect(RaftPeer peer, Map<String, String> addresses) {
    return RaftPeer.newBuilder(peer)
        .setAddress(addresses.getOrDefault(RaftPeers.name(peer.getId()), peer.getAddress()))
        .build();
  }
}
