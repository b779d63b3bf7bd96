package io.baton.balancers;

import io.baton.agent.watch.GroupSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Keeps a backend of HAProxy's on whoever is active. */
public final class HaproxyBalancer implements AutoCloseable {
  private final String backend;
  private final HaproxySocket socket;
  private final HaproxyCommands commands;
  private final BalancerUpdater following;

  /**
   * Begins at once.
   *
   * @param where HAProxy's runtime API: a path, or host:port; of level admin
   * @param backend whose servers are named like the members
   */
  public HaproxyBalancer(List<String> endpoints, String group, String where, String backend) {
    this.backend = backend;
    this.socket = new HaproxySocket(where);
    this.commands = new HaproxyCommands(backend);
    this.following = new BalancerUpdater(endpoints, group, "HAProxy", this::tell);
  }

  private String tell(GroupSnapshot group) throws IOException {
    return String.join("; ", socket.tell(commands.of(group, socket.servers(backend))));
  }

  /** What is wrong; empty if nothing is known. */
  public Optional<String> problem() {
    return following.problem();
  }

  /** HAProxy stays as it is. */
  @Override
  public void close() {
    following.close();
  }
}
