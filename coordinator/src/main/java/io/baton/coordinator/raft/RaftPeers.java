package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.state.model.CoordinatorInfo;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;

/**
 * Converts coordinators to Ratis peers. All peers have the same priority. Ratis does not use the
 * client address here, so that field carries the API address. A coordinator can thus reach the peer
 * service of a coordinator that is not in its configuration file.
 */
final class RaftPeers {
  private RaftPeers() {}

  /**
   * Returns the initial voters. The list is empty for a coordinator that was added later, which
   * learns the voters from the leader.
   */
  static List<RaftPeer> founders(RaftConfig config, DirectoryMarker marker) {
    return config.coordinators().stream()
        .filter(peer -> marker.founders().containsKey(peer.id()))
        .map(
            peer ->
                peer(
                    peer.id(),
                    config.raftAddressOverrides().getOrDefault(peer.id(), peer.raftAddress()),
                    peer.apiAddress()))
        .toList();
  }

  /** Returns the peers for which this coordinator has a Raft address override. */
  static List<RaftPeer> withAddressOverrides(RaftConfig config) {
    return config.raftAddressOverrides().entrySet().stream()
        .map(e -> RaftPeer.newBuilder().setId(e.getKey()).setAddress(e.getValue()).build())
        .toList();
  }

  static RaftPeer peer(CoordinatorInfo coordinator) {
    return peer(coordinator.id(), coordinator.raftAddress(), coordinator.apiAddress());
  }

  private static RaftPeer peer(String id, String raftAddress, String apiAddress) {
    return RaftPeer.newBuilder()
        .setId(id)
        .setAddress(raftAddress)
        .setClientAddress(apiAddress)
        .build();
  }
}
