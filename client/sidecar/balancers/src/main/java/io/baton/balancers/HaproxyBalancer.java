package io.baton.balancers;

import io.baton.agent.watch.GroupSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Keeps an HAProxy backend pointed at the active members of a group. */
public final class HaproxyBalancer implements AutoCloseable {
  private final String backend;
  private final HaproxySocket socket;
  private final HaproxyCommands commands;
  private final BalancerUpdater updater;

  /**
   * Starts watching the group and updating HAProxy.
   *
   * @param socketAddress the address of HAProxy's runtime API, as a socket path or host:port; the
   *     socket must have level admin
   * @param backend the backend to update; its servers must have the same names as the members
   */
  public HaproxyBalancer(
      List<String> endpoints, String group, String socketAddress, String backend) {
    this.backend = backend;
    this.socket = new HaproxySocket(socketAddress);
    this.commands = new HaproxyCommands(backend);
    this.updater =
        new BalancerUpdater(endpoints, group, "HAProxy", (view, clusterId) -> update(view));
  }

  private String update(GroupSnapshot group) throws IOException {
    return String.join("; ", socket.execute(commands.commandsFor(group, socket.servers(backend))));
  }

  /** Returns the current problem with the updates or the watch, or empty if none is known. */
  public Optional<String> problem() {
    return updater.problem();
  }

  /** Stops updating. HAProxy keeps its current state. */
  @Override
  public void close() {
    updater.close();
  }
}
