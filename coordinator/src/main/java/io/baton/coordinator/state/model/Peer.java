package io.baton.coordinator.state.model;

import io.baton.coordinator.state.command.AgentCommand;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One start of a member's process, as another member asks it.
 *
 * @param address where it answers other members
 */
public record Peer(String member, String incarnation, String directory, String address) {
  public static Peer of(Member member) {
    return new Peer(
        member.id(), member.incarnation(), member.directory(), member.site().peerAddress());
  }

  /** Who they are, for people. */
  public static String names(List<Peer> peers) {
    return peers.stream().map(Peer::member).collect(Collectors.joining(","));
  }

  boolean is(Member other) {
    return member.equals(other.id()) && incarnation.equals(other.incarnation());
  }

  /** The same member's next process, where the joining one proves that this one is dead. */
  public Peer succeededBy(AgentCommand.Join join) {
    return new Peer(member, join.incarnation(), join.directory(), join.site().peerAddress());
  }
}
