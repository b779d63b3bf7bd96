package io.baton.balancers;

import io.baton.agent.watch.GroupSnapshot;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps an HAProxy backend pointed at the active members of a group. */
public final class HaproxyBalancer implements AutoCloseable {
  private final String backend;
  private final HaproxySocket socket;
  private final @Nullable HaproxyMaster master;
  private final HaproxyCommands commands;
  private final BalancerUpdater updater;

  /**
   * Starts watching the group and updating HAProxy.
   *
   * @param socketAddress the address of HAProxy's runtime API, as a socket path or host:port; the
   *     socket must have level admin
   * @param masterAddress the address of HAProxy's master CLI, or an empty string
   * @param backend the backend to update; its servers must have the same names as the members
   * @throws IllegalArgumentException if an address or the name of the backend is invalid
   */
  public HaproxyBalancer(
      List<String> endpoints,
      String group,
      String socketAddress,
      String masterAddress,
      String backend) {
    if (!backend.matches("[A-Za-z0-9_.:-]+")) {
      throw new IllegalArgumentException(
          "'" + backend + "' is not a valid name for an HAProxy backend; set --backend");
    }
    this.master = masterAddress.isEmpty() ? null : new HaproxyMaster(masterAddress);
    this.backend = backend;
    this.socket = new HaproxySocket(socketAddress);
    this.commands = new HaproxyCommands(backend);
    this.updater =
        new BalancerUpdater(endpoints, group, "HAProxy", (view, clusterId) -> update(view));
  }

  private String update(GroupSnapshot group) throws IOException {
    Map<String, Boolean> servers = socket.servers(backend);
    Set<String> problems = new LinkedHashSet<>(commands.problems(group, servers));
    problems.addAll(socket.execute(commands.commandsFor(group, servers.keySet())));
    if (master != null) {
      problems.addAll(
          master.closeOldSessions(backend, names -> HaproxyCommands.toDisconnect(group, names)));
    }
    return String.join("; ", problems);
  }

  /** Returns the current problem with the updates or the watch, or empty if none is known. */
  public Optional<String> problem() {
    return updater.problem();
  }

  /** Returns whether only a restart of the process can resume the updates. */
  public boolean isBroken() {
    return updater.isBroken();
  }

  /** Stops updating. HAProxy keeps its current state. */
  @Override
  public void close() {
    updater.close();
  }
}
