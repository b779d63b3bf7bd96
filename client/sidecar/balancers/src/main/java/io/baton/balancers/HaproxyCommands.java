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
 * Builds the runtime API commands that route an HAProxy backend to the active members. The
 * backend's servers must have the same names as the members. Performs no I/O.
 */
final class HaproxyCommands {
  private final String backend;

  HaproxyCommands(String backend) {
    this.backend = backend;
  }

  /**
   * Returns the commands for the given view of the group. Inactive members are marked down before
   * active ones are marked up. An inactive member's connections are closed once another member is
   * active, unless it is still finishing its work for a planned handover. HAProxy's own health
   * checks keep running, in case this updater stops.
   *
   * @param servers the names of the backend's servers
   */
  List<String> commandsFor(GroupSnapshot group, Set<String> servers) {
    Map<String, ActiveMember> active =
        group.actives().values().stream()
            .filter(ActiveMember::started)
            .collect(Collectors.toMap(ActiveMember::member, member -> member, (one, other) -> one));
    Set<String> releasing =
        group.releasing().values().stream().map(ActiveMember::member).collect(Collectors.toSet());
    List<String> commands = new ArrayList<>();
    for (String server : servers) {
      if (!active.containsKey(server)) {
        commands.add("set server " + qualifiedName(server) + " health down");
        if (!active.isEmpty() && !releasing.contains(server)) {
          commands.add("shutdown sessions server " + qualifiedName(server));
        }
      }
    }
    for (String server : servers) {
      ActiveMember member = active.get(server);
      if (member != null) {
        addressCommand(member).ifPresent(commands::add);
        commands.add("set server " + qualifiedName(server) + " health up");
      }
    }
    return commands;
  }

  private String qualifiedName(String server) {
    return backend + "/" + server;
  }

  /**
   * Returns the command that sets the server's address, or empty if the member advertises no IP
   * address. HAProxy accepts only IP addresses here, so for a host name the configured address
   * stays in effect.
   */
  private Optional<String> addressCommand(ActiveMember member) {
    return member
        .socketAddress()
        .filter(address -> address.getHostString().matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*"))
        .map(
            address ->
                "set server %s addr %s port %d"
                    .formatted(
                        qualifiedName(member.member()),
                        address.getHostString(),
                        address.getPort()));
  }
}
