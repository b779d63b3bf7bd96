package io.baton.jepsen.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A Redis cluster under three sentinels on their own machines, with the same timeout as Baton. */
final class SentinelManager implements FailoverManager {
  private static final int PORT = 26379;
  private static final int SENTINELS = 3;
  private static final String SERVICE = "trial";
  private static final String DEFAULT_PRIORITY = "100";
  private static final String DEFAULT_INFO_PERIOD_MILLIS = "10000";

  /** With the default failover-timeout, a split vote would cost six minutes. */
  private static final String SETTINGS =
      """
      bind %1$s
      requirepass %2$s
      sentinel monitor %3$s %4$s 2
      sentinel auth-pass %3$s %2$s
      sentinel down-after-milliseconds %3$s %5$d
      sentinel failover-timeout %3$s %5$d
      """;

  @FunctionalInterface
  private interface Condition {
    boolean holds() throws IOException;
  }

  private final Redis redis = new Redis();
  private final List<Machine> machines;
  private final List<Machine> sentinels = new ArrayList<>();

  SentinelManager(Testbed testbed, String name, List<Machine> machines) throws IOException {
    this.machines = machines;
    String primary = machines.get(0).address() + " " + Redis.PORT;
    redis.prepare(machines.get(0), true);
    for (Machine replica : machines.subList(1, machines.size())) {
      redis.prepare(replica, false);
      replica.write(Redis.FILE, Redis.settings(replica) + "replicaof " + primary + "\n");
    }
    for (int i = 1; i <= SENTINELS; i++) {
      Machine sentinel = testbed.newMachine(name, "s" + i);
      sentinel.write(
          "sentinel.conf",
          SETTINGS.formatted(
              sentinel.address(), Database.PASSWORD, SERVICE, primary, TTL.toMillis()));
      sentinels.add(sentinel);
    }
    for (Machine sentinel : sentinels) {
      sentinel.boot(List.of("redis-sentinel", "sentinel.conf"), Map.of());
    }
  }

  /** A server that exits is restarted after 100 ms, as under Debian's systemd unit. */
  @Override
  public void start(Machine machine) {
    String server = String.join(" ", redis.command(machine));
    machine.boot(List.of("sh", "-c", "while :; do " + server + "; sleep 0.1; done"), Map.of());
  }

  @Override
  public Optional<String> settledPrimary() throws IOException {
    Set<String> addresses = new HashSet<>();
    int count = machines.size() - 1;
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
    return machines.stream()
        .filter(machine -> addresses.equals(Set.of(machine.address())))
        .map(Machine::name)
        .findFirst();
  }

  /** SENTINEL FAILOVER takes no target, so the target temporarily gets the best priority. */
  @Override
  public String switchover(Machine from, Machine to) throws IOException, InterruptedException {
    Machine sentinel = sentinels.get(0);
    request(to, Redis.PORT, "CONFIG", "SET", "replica-priority", "1");
    // A stalled target would fall further behind while the sentinel waits for its next poll.
    request(sentinel, PORT, "SENTINEL", "DEBUG", "INFO-PERIOD", "100");
    await("the new priority", () -> has(ask(sentinel, "REPLICAS"), 1, "slave-priority", "1"));
    request(sentinel, PORT, "SENTINEL", "DEBUG", "INFO-PERIOD", DEFAULT_INFO_PERIOD_MILLIS);
    try {
      List<String> response = ask(sentinel, "FAILOVER");
      await("the end of the failover", () -> has(ask(sentinel, "MASTER"), 1, "flags", "master"));
      return response.toString();
    } catch (RedisConnection.ErrorReplyException refused) {
      return refused.toString();
    } finally {
      request(to, Redis.PORT, "CONFIG", "SET", "replica-priority", DEFAULT_PRIORITY);
      // The promotion has stored the temporary priority in the configuration file.
      request(to, Redis.PORT, "CONFIG", "REWRITE");
    }
  }

  @Override
  public List<String> coordinatorAddresses() {
    return sentinels.stream().map(Machine::address).toList();
  }

  @Override
  public String explain() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Machine sentinel : sentinels) {
      lines.add(sentinel + ": " + ask(sentinel, "MASTER") + " " + ask(sentinel, "REPLICAS"));
    }
    return String.join("\n", lines);
  }

  @Override
  public void close() {
    sentinels.forEach(Machine::kill);
  }

  private static void await(String description, Condition condition)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (!condition.holds()) {
      if (System.nanoTime() - start > TTL.multipliedBy(6).toNanos()) {
        throw new IOException("the sentinel did not report " + description);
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
