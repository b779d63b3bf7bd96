package io.baton.simulation.node;

import io.baton.coordinator.raft.VoterId;

/**
 * A Raft peer. Several peers have the same address if a coordinator has had several disks.
 *
 * @param address the index of the coordinator
 * @param id the text form of a {@link VoterId}, which is all that Ratis knows of it
 */
record Voter(int address, String id) {
  static Voter of(int address, VoterId id) {
    return new Voter(address, id.toString());
  }
}
