package io.baton.jepsen.replication;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.server.Server;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A Redis cluster under three sentinels on their own machines, with the same timeout as Baton. */
final class SentinelManager implements FailoverManager {
  private static final int PORT = FreePorts.one();
  private static final int SENTINELS = 3;
  private static final String SERVICE = "trial";
  private static final String DEFAULT_PRIORITY = "100";
  private static final String DEFAULT_INFO_PERIOD_MILLIS = "10000";

  /** With the default failover-timeout, a split vote would cost six minutes. */
  private static final String SETTINGS =
      """
      bind %1$s
      port %6$d
      requirepass %2$s
      sentinel monitor %3$s %4$s 2
      sentinel auth-pass %3$s %2$s
      sentinel down-after-milliseconds %3$s %5$d
      sentinel failover-timeout %3$s %5$d
      """;

  private final DatabaseCluster cluster;
  private final List<Machine> sentinels = new ArrayList<>();

  SentinelManager(DatabaseCluster cluster) {
    this.cluster = cluster;
    Server first = cluster.nodes.get(0);
    String primary = first.address().replace(':', ' ');
    cluster.others(first).forEach(node -> ((Redis) node).configure("replicaof " + primary));
    for (int i = 1; i <= SENTINELS; i++) {
      Machine sentinel = cluster.newMachine("sentinel" + i);
      sentinel.write(
          "sentinel.conf",
          SETTINGS.formatted(
              sentinel.address(), Database.PASSWORD, SERVICE, primary, TTL.toMillis(), PORT));
      sentinels.add(sentinel);
      startCoordinator(sentinel);
    }
  }

  @Override
  public void startCoordinator(Machine machine) {
    machine.start("sentinel", List.of("redis-sentinel", "sentinel.conf"));
  }

  /** A server that exits is restarted after 100 ms, as under Debian's systemd unit. */
  @Override
  public ProcessHandle start(Server node) {
    String loop = "while :; do " + String.join(" ", node.command()) + "; sleep 0.1; done";
    return node.machine().start("redis", List.of("sh", "-c", loop)).process().toHandle();
  }

  @Override
  public Optional<String> settledPrimary() throws IOException {
    Set<String> addresses = new HashSet<>();
    int count = cluster.nodes.size() - 1;
    for (Machine sentinel : sentinels) {
      List<String> primary = ask(sentinel, "MASTER");
      List<String> replicas = ask(sentinel, "REPLICAS");
      if (!has(primary, 1, "flags", "master")
          || !has(ask(sentinel, "SENTINELS"), SENTINELS - 1, "flags", "sentinel")
          || !has(replicas, count, "flags", "slave")
          || !has(replicas, count, "master-link-status", "ok")
          || !has(replicas, count, "master-host", values(primary, "ip").get(0))
          || !has(replicas, count, "slave-priority", DEFAULT_PRIORITY)) {
        return Optional.empty();
      }
      addresses.addAll(values(primary, "ip"));
    }
    return cluster.nodes.stream()
        .map(Server::machine)
        .filter(machine -> addresses.equals(Set.of(machine.address())))
        .map(Machine::name)
        .findFirst();
  }

  /** SENTINEL FAILOVER takes no target, so the target temporarily gets the best priority. */
  @Override
  public String switchover(Server from, Server to) throws IOException, InterruptedException {
    Machine sentinel = sentinels.get(0);
    request(to.machine(), to.port(), "CONFIG", "SET", "replica-priority", "1");
    // A stalled target would fall further behind while the sentinel waits for its next poll.
    request(sentinel, PORT, "SENTINEL", "DEBUG", "INFO-PERIOD", "100");
    awaitField(sentinel, "REPLICAS", "slave-priority", "1");
    request(sentinel, PORT, "SENTINEL", "DEBUG", "INFO-PERIOD", DEFAULT_INFO_PERIOD_MILLIS);
    try {
      List<String> response = ask(sentinel, "FAILOVER");
      awaitField(sentinel, "MASTER", "flags", "master");
      return response.toString();
    } catch (RedisConnection.ErrorReplyException refused) {
      return refused.toString();
    } finally {
      request(to.machine(), to.port(), "CONFIG", "SET", "replica-priority", DEFAULT_PRIORITY);
      // The promotion has stored the temporary priority in the configuration file.
      request(to.machine(), to.port(), "CONFIG", "REWRITE");
    }
  }

  @Override
  public List<Machine> coordinators() {
    return sentinels;
  }

  @Override
  public String explain() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Machine sentinel : sentinels) {
      lines.add(sentinel + ": " + ask(sentinel, "MASTER") + " " + ask(sentinel, "REPLICAS"));
    }
    return String.join("\n", lines);
  }

  private static void awaitField(Machine sentinel, String subcommand, String field, String value)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (!has(ask(sentinel, subcommand), 1, field, value)) {
      if (System.nanoTime() - start > TTL.multipliedBy(6).toNanos()) {
        throw new IOException("the sentinel did not report " + field + " " + value);
      }
      FaultProcedures.sleep(Duration.ofMillis(50));
    }
  }

  /** Returns whether exactly {@code count} of the reply's servers have that value in the field. */
  private static boolean has(List<String> reply, int count, String field, String value) {
    return Collections.frequency(values(reply, field), value) == count;
  }

  private static List<String> values(List<String> reply, String field) {
    return IntStream.range(0, reply.size() / 2)
        .filter(pair -> reply.get(2 * pair).equals(field))
        .mapToObj(pair -> reply.get(2 * pair + 1))
        .toList();
  }

  private static List<String> ask(Machine sentinel, String subcommand) throws IOException {
    return request(sentinel, PORT, "SENTINEL", subcommand, SERVICE);
  }

  private static List<String> request(Machine machine, int port, String... words)
      throws IOException {
    try (RedisConnection connection = RedisConnection.open(machine, port, TTL)) {
      return connection.request(words);
    }
  }
}
