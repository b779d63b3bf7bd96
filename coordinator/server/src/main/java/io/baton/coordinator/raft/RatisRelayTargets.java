package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.service.port.RelayTargets;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;

/**
 * Finds the addresses at which Ratis reaches the other coordinators. Nothing that it reads is
 * guarded by the server's lock. Thread-safe.
 */
final class RatisRelayTargets implements RelayTargets {
  private final RaftConfig config;
  private final RaftServer.Division division;
  private final List<RaftPeer> founders;

  RatisRelayTargets(RaftConfig config, DirectoryMarker marker, RaftServer.Division division) {
    this.config = config;
    this.division = division;
    this.founders = RaftPeers.founders(config, marker);
  }

  @Override
  public Optional<String> leader() {
    return Optional.ofNullable(division.getInfo().getLeaderId())
        .filter(id -> !id.equals(division.getId()))
        .map(id -> division.getRaftConf().getPeer(id))
        .map(this::address);
  }

  @Override
  public boolean isLeader() {
    return division.getInfo().isLeader();
  }

  @Override
  public List<String> otherVoters() {
    return division.getRaftConf().getCurrentPeers().stream()
        .filter(peer -> !peer.getId().equals(division.getId()))
        .map(this::address)
        .toList();
  }

  /** Ratis keeps the first address that it sees, which for a founder is the configured one. */
  private String address(RaftPeer peer) {
    RaftPeer first =
        founders.stream()
            .filter(each -> each.getId().equals(peer.getId()))
            .findFirst()
            .orElse(peer);
    return config
        .raftAddressOverrides()
        .getOrDefault(RaftPeers.name(peer.getId()), first.getAddress());
  }
}
