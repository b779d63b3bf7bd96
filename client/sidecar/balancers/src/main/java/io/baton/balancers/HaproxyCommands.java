package io.baton.balancers;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What HAProxy has to be told so that a backend leads to whoever is active; its servers are named
 * like the members. Pure.
 */
final class HaproxyCommands {
  private final String backend;

  HaproxyCommands(String backend) {
    this.backend = backend;
  }

  /**
   * Marks inactive members down before it marks active ones up. An inactive member's connections
   * are closed once another member is active, unless it is still finishing its work for a planned
   * handover. HAProxy's own health checks keep running, in case this updater stops.
   *
   * @param servers those that the backend has
   */
  List<String> of(GroupSnapshot group, Set<String> servers) {
    Map<String, ActiveMember> active =
        group.actives().values().stream()
            .filter(ActiveMember::started)
            .collect(Collectors.toMap(ActiveMember::member, member -> member, (one, other) -> one));
    Set<String> releasing =
        group.releasing().values().stream().map(ActiveMember::member).collect(Collectors.toSet());
    List<String> commands = new ArrayList<>();
    for (String server : servers) {
      if (!active.containsKey(server)) {
        commands.add("set server " + name(server) + " health down");
        if (!active.isEmpty() && !releasing.contains(server)) {
          commands.add("shutdown sessions server " + name(server));
        }
      }
    }
    for (String server : servers) {
      ActiveMember member = active.get(server);
      if (member != null) {
        address(member).ifPresent(commands::add);
        commands.add("set server " + name(server) + " health up");
      }
    }
    return commands;
  }

  private String name(String server) {
    return backend + "/" + server;
  }

  /** HAProxy takes addresses only; a name stays what its configuration says. */
  private Optional<String> address(ActiveMember member) {
    return member
        .socketAddress()
        .filter(address -> address.getHostString().matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*"))
        .map(
            address ->
                "set server %s addr %s port %d"
                    .formatted(name(member.member()), address.getHostString(), address.getPort()));
  }
}
