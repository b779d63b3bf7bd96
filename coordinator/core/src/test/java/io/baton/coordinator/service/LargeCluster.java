package io.baton.coordinator.service;

import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A {@link Cluster} with many {@link ObedientAgent}s, whose groups have a TTL of 10 s. The renewals
 * are spread evenly over the keepalive interval. A transfer of leadership takes half a second, and
 * the agents take one more keepalive interval to reconnect.
 */
final class LargeCluster {
  static final long TTL_MILLIS = 10_000;
  static final long STEP_MILLIS = 50;

  private static final long KEEPALIVE_MILLIS = 2_000;
  private static final long TRANSFER_MILLIS = 500;
  private static final int STEPS_PER_KEEPALIVE = (int) (KEEPALIVE_MILLIS / STEP_MILLIS);

  final Cluster cluster;
  private final Queue<ObedientAgent> responders = new ArrayDeque<>();
  private final List<Connection> connections = new ArrayList<>();
  private long millis;
  private long electionAtMillis = Long.MAX_VALUE;
  private int transfers;

  /** An agent's path to the cluster. */
  private static final class Connection {
    final ObedientAgent agent;
    MemoryCoordinator leader;
    List<MemoryCoordinator> unreachable = List.of();
    long renewedAtMillis;
    long longestSilenceMillis;

    Connection(ObedientAgent agent, MemoryCoordinator leader, long millis) {
      this.agent = agent;
      this.leader = leader;
      this.renewedAtMillis = millis;
    }
  }

  LargeCluster(int coordinators) {
    cluster = new Cluster(coordinators);
  }

  void createGroup(String name) {
    cluster.accept(new GroupCommand.CreateGroup(name, GroupSpec.DEFAULT.withTtlMillis(TTL_MILLIS)));
  }

  /** Starts an agent that is a member of the given groups. */
  ObedientAgent agent(String id, List<String> groups) {
    ObedientAgent agent = new ObedientAgent(id, cluster.leader(), responders);
    connections.add(new Connection(agent, cluster.leader(), millis));
    settle();
    groups.forEach(agent::join);
    settle();
    return agent;
  }

  /** Commits the pending rounds and lets the agents respond, until nothing more happens. */
  void settle() {
    cluster.commit();
    while (!responders.isEmpty()) {
      while (!responders.isEmpty()) {
        responders.remove().respond();
      }
      cluster.commit();
    }
  }

  /** Breaks the agents' connections, and keeps them from reaching the given coordinators. */
  void cutOff(List<ObedientAgent> agents, List<MemoryCoordinator> coordinators) {
    Set<ObedientAgent> chosen = Set.copyOf(agents);
    agents.forEach(ObedientAgent::disconnect);
    connections.stream()
        .filter(each -> chosen.contains(each.agent))
        .forEach(each -> each.unreachable = coordinators);
  }

  void run(long durationMillis) {
    for (long end = millis + durationMillis; millis < end; ) {
      step();
    }
  }

  /** Runs until the condition holds, but for three TTLs at most, and returns how long that took. */
  long millisUntil(BooleanSupplier condition) {
    long start = millis;
    while (!condition.getAsBoolean() && millis - start < 3 * TTL_MILLIS) {
      step();
    }
    return millis - start;
  }

  private void step() {
    millis += STEP_MILLIS;
    int first = (int) (millis / STEP_MILLIS % STEPS_PER_KEEPALIVE);
    for (int i = first; i < connections.size(); i += STEPS_PER_KEEPALIVE) {
      renew(connections.get(i));
    }
    cluster.jump(STEP_MILLIS);
    settle();
    List<String> requests = cluster.leader().log.transfers;
    if (!requests.isEmpty()) {
      requests.clear();
      transfers++;
      electionAtMillis = millis + TRANSFER_MILLIS;
    }
    if (millis == electionAtMillis) {
      List<MemoryCoordinator> all = cluster.servers;
      cluster.elect(all.get((all.indexOf(cluster.leader()) + 1) % all.size()));
    }
  }

  private void renew(Connection connection) {
    if (connection.unreachable.contains(cluster.leader())) {
      return;
    }
    connection.longestSilenceMillis =
        Math.max(connection.longestSilenceMillis, millis - connection.renewedAtMillis);
    connection.renewedAtMillis = millis;
    if (connection.leader.equals(cluster.leader())) {
      connection.agent.keepAlive();
    } else {
      connection.leader = cluster.leader();
      connection.agent.reconnect(cluster.leader());
    }
  }

  int transfers() {
    return transfers;
  }

  /** Returns the longest time between two renewals of an agent. */
  long longestSilenceMillis() {
    return connections.stream().mapToLong(each -> each.longestSilenceMillis).max().orElse(0);
  }
}
