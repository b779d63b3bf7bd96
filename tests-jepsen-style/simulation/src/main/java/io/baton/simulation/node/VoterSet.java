package io.baton.simulation.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Raft configuration. A node uses the last one in its log, whether or not it is committed.
 *
 * @param index the index of its log entry, or 0 for the founders
 * @param current the voters, in the order of their addresses
 * @param previous the outgoing voters during joint consensus, and otherwise empty
 */
record VoterSet(long index, List<Voter> current, List<Voter> previous) {
  static VoterSet founders(int count) {
    return new VoterSet(
        0,
        IntStream.range(0, count).mapToObj(i -> new Voter(i, SimCoordinator.idOf(i))).toList(),
        List.of());
  }

  boolean isJoint() {
    return !previous.isEmpty();
  }

  List<Voter> all() {
    return isJoint()
        ? Stream.concat(current.stream(), previous.stream()).distinct().toList()
        : current;
  }

  /** Returns the joint configuration in which the given voter replaces the one at its address. */
  VoterSet beginSwap(long entry, Voter incoming) {
    List<Voter> next = new ArrayList<>(current);
    next.set(incoming.address(), incoming);
    return new VoterSet(entry, List.copyOf(next), current);
  }

  VoterSet endSwap(long entry) {
    return new VoterSet(entry, current, List.of());
  }

  boolean isQuorum(Set<Voter> voters) {
    return reachedByQuorum(voter -> voters.contains(voter) ? 1 : 0) == 1;
  }

  /**
   * Returns the highest value that a majority has reached, in both halves of a joint configuration.
   */
  long reachedByQuorum(ToLongFunction<Voter> value) {
    long reached = reachedByMajority(current, value);
    return isJoint() ? Math.min(reached, reachedByMajority(previous, value)) : reached;
  }

  private static long reachedByMajority(List<Voter> voters, ToLongFunction<Voter> value) {
    long[] values = new long[voters.size()];
    Arrays.setAll(values, i -> value.applyAsLong(voters.get(i)));
    Arrays.sort(values);
    return values[(values.length - 1) / 2];
  }
}
