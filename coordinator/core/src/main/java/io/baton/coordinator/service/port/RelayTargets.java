package io.baton.coordinator.service.port;

import java.util.List;
import java.util.Optional;

/**
 * The Raft addresses to which a coordinator may relay calls. The methods run on network threads, so
 * they must not wait for a disk, or for a thread or lock that does.
 */
public interface RelayTargets {
  /** Returns the leader's address, or empty if this coordinator leads or knows no leader. */
  Optional<String> leader();

  boolean isLeader();

  /** Returns the addresses of those that could become the next leader. */
  List<String> otherVoters();
}
