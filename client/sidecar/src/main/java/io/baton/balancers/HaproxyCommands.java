package io.baton.balancers;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the runtime API commands that route an HAProxy backend to the active members. The
 * backend's servers must have the same names as the members. Performs no I/O.
 */
record HaproxyCommands(String backend) {
  /**
   * Returns the commands for the given view of the group. Inactive members are marked down before
   * active ones are marked up. An inactive member's connections are closed once another member is
   * active, unless it is still finishing its work for a planned handover. HAProxy's own health
   * checks keep running, in case this updater stops.
   *
   * @param servers the names of the backend's servers
   */
  List<String> commandsFor(GroupSnapshot group, Set<String> servers) {
    Map<String, ActiveMember> active = started(group);
    Set<String> outdated = toDisconnect(group, servers);
    List<String> commands = new ArrayList<>();
    for (String server : inactive(group, servers)) {
      commands.add("set server " + qualifiedName(server) + " health down");
      if (outdated.contains(server)) {
        commands.add("shutdown sessions server " + qualifiedName(server));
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

  /** Returns the servers whose connections must be closed. */
  static Set<String> toDisconnect(GroupSnapshot group, Set<String> servers) {
    if (started(group).isEmpty()) {
      return Set.of();
    }
    Set<String> outdated = inactive(group, servers);
    group.releasing().values().forEach(holder -> outdated.remove(holder.member()));
    return outdated;
  }

  /**
   * Returns the servers that are known not to be active. If a lease holder has no server with its
   * name, any server that is not named after a member may be that holder.
   */
  private static Set<String> inactive(GroupSnapshot group, Set<String> servers) {
    Set<String> inactive = new TreeSet<>(servers);
    inactive.removeAll(started(group).keySet());
    if (Stream.concat(group.actives().values().stream(), group.releasing().values().stream())
        .anyMatch(holder -> !servers.contains(holder.member()))) {
      inactive.retainAll(group.members().keySet());
    }
    return inactive;
  }

  private static Map<String, ActiveMember> started(GroupSnapshot group) {
    return group.actives().values().stream()
        .filter(ActiveMember::started)
        .collect(Collectors.toMap(ActiveMember::member, member -> member, (one, other) -> one));
  }

  /**
   * Describes what keeps the commands from routing to a member, now or after a failover.
   *
   * @param servers whether each of the backend's servers is enabled, by name
   */
  List<String> problems(GroupSnapshot group, Map<String, Boolean> servers) {
    List<String> problems = new ArrayList<>();
    Set<String> missing = new TreeSet<>(group.members().keySet());
    missing.removeAll(servers.keySet());
    if (!missing.isEmpty()) {
      problems.add(
          "HAProxy backend %s has no server named %s; name its servers (%s) after the member IDs"
              .formatted(backend, String.join(", ", missing), String.join(", ", servers.keySet())));
    }
    for (String member : started(group).keySet()) {
      if (!servers.getOrDefault(member, true)) {
        problems.add(
            "HAProxy server "
                + qualifiedName(member)
                + " is in maintenance or draining, although its member is active");
      }
    }
    return problems;
  }

  private String qualifiedName(String server) {
    return backend + "/" + server;
  }

  /**
   * Returns the command that sets the server's address, or empty if the member advertises no IP
   * address. HAProxy accepts only IP addresses here, so for a host name the configured address
   * stays in effect. The same goes for a wildcard address, which would make HAProxy connect to the
   * address that the client connected to.
   */
  private Optional<String> addressCommand(ActiveMember member) {
    return member
        .socketAddress()
        .filter(address -> address.getHostString().matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*"))
        .filter(address -> !address.getHostString().matches("[0.:]+"))
        .map(address ->
            "set server %s addr %s port %d"
                .formatted(
                    qualifiedName(member.member()), address.getHostString(), address.getPort()));
  }
}
