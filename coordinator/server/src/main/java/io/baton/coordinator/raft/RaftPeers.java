package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.state.model.CoordinatorInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Converts coordinators to Ratis peers. All peers have the same priority. Ratis does not use the
 * client address here, so that field carries the API address. A coordinator can thus reach the peer
 * service of a coordinator that is not in its configuration file.
 */
public final class RaftPeers {
  private RaftPeers() {}

  /**
   * Returns the initial voters. The list is empty for a coordinator that was added later, which
   * learns the voters from the leader.
   */
  static List<RaftPeer> founders(RaftConfig config, DirectoryMarker marker) {
    return config.coordinators().stream()
        .filter(peer -> marker.founders().containsKey(peer.id()))
        .map(peer ->
            peer(
                peer.id(),
                config.raftAddressOverrides().getOrDefault(peer.id(), peer.raftAddress()),
                peer.apiAddress()))
        .toList();
  }

  /**
   * Returns the address at which Ratis reaches each peer. It keeps the first address that it sees,
   * which for a founder is the configured one.
   */
  static Function<RaftPeer, String> raftAddresses(RaftConfig config, DirectoryMarker marker) {
    List<RaftPeer> founders = founders(config, marker);
    return peer -> {
      RaftPeer first =
          founders.stream()
              .filter(each -> each.getId().equals(peer.getId()))
              .findFirst()
              .orElse(peer);
      return config.raftAddressOverrides().getOrDefault(name(peer.getId()), first.getAddress());
    };
  }

  public static VoterId voterId(RaftPeer peer) {
    return VoterId.parse(peer.getId().toString());
  }

  /** Returns the name of the coordinator that has the given Raft peer id. */
  public static String name(RaftPeerId id) {
    return VoterId.parse(id.toString()).name();
  }

  public static Optional<RaftPeer> find(List<RaftPeer> voters, String name) {
    return voters.stream().filter(peer -> name(peer.getId()).equals(name)).findFirst();
  }

  public static RaftPeer peer(CoordinatorInfo coordinator) {
    return peer(
        VoterId.of(coordinator).toString(), coordinator.raftAddress(), coordinator.apiAddress());
  }

  private static RaftPeer peer(String id, String raftAddress, String apiAddress) {
    return RaftPeer.newBuilder()
        .setId(id)
        .setAddress(raftAddress)
        .setClientAddress(apiAddress)
        .build();
  }
}
