package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.RedisGroup.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts {@code baton run} on Redis servers that had data, or another manager, before. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.REDIS, Need.SENTINEL})
@WithTestbed
@Timeout(600)
final class RedisAdoptionIT {
  private final Testbed testbed;
  private final int sentinelPort = FreePorts.one();
  private RedisGroup group;

  RedisAdoptionIT(Testbed testbed) {
    this.testbed = testbed;
  }

  @Test
  void newNodesThatStartFirstYieldToTheExistingDatabase() throws Exception {
    createGroup();
    addWithData("old");
    group.add("a", "repl-ping-replica-period 1");
    group.add("b");
    group.start("a");
    group.view.awaitActive("a");
    group.start("b");
    group.awaitFollowing("b");
    // The primary's PINGs advance the offsets, although nobody writes.
    until(() -> group.copy("b").getOffset() > 3);

    group.start("old");

    until(() -> group.view.actives().contains("old") || group.copy("old").getFollowing());
    assertThat(group.server("old").cli("DBSIZE")).isEqualTo("1000");
    for (String id : List.of("a", "b")) {
      group.awaitKeys(id, 1000);
      group.awaitFollowing(id);
    }
    assertThat(group.status()).contains("GROUP cache OK active old");
  }

  static List<Arguments> orders() {
    Page concept = Page.of(Checkout.root().resolve("docs/concepts/replication.md"));
    String failover = concept.section("When no member qualifies").shellCommands().get(0);
    return List.of(
        arguments("baton reclone cache b", "a", "b", "baton-replaced-"),
        arguments(
            failover.replace("GROUP", "cache").replace("MEMBER", "b"),
            "b",
            "a",
            "baton-diverged-"));
  }

  @ParameterizedTest
  @MethodSource("orders")
  void unrelatedDataIsReplacedOnlyByAnOrderThatTheStatusNames(
      String order, String kept, String replaced, String copy) throws Exception {
    createGroup();
    addWithData("a");
    addWithData("b");
    group.start("a");
    group.view.awaitActive("a");

    group.start("b");

    until(() -> !group.copy("b").getWarning().isEmpty() || group.copy("b").getFollowing());
    assertThat(group.server("b").cli("GET", "b1")).isEqualTo("1");
    assertThat(group.status()).contains("never been in this group", order);

    if (kept.equals("b")) {
      group.process("a").close();
      until(() -> group.view.group().getLeasesCount() == 0 && group.view.isReady("b"));
    }
    testbed.shell().run(order + " --timeout 120s");
    if (kept.equals("b")) {
      group.start("a");
    }

    until(() -> group.server(replaced).cli("GET", kept + "1").equals("1"));
    until(() -> group.copy(replaced).getWarning().contains(copy));
    assertThat(group.status()).contains(group.server(replaced).directory() + "/" + copy);
  }

  @ParameterizedTest
  @CsvSource({
    "appendonly no, b, a",
    "save 3600 1, a, b",
    "appendonly yes, b, a",
    "appendonly yes, a, b"
  })
  void aClusterOfSentinelIsAdoptedInEitherOrder(String persistence, String first, String second)
      throws Exception {
    createGroup();
    Redis a = group.add("a", persistence);
    Redis b = group.add("b", persistence, "replicaof " + a.address().replace(':', ' '));
    ChildProcess sentinel = failOverWithSentinel(a, b);
    CompletableFuture<Long> acknowledged = countUntilFailure(b, a, "adoption");

    // These are the steps of the guide.
    sentinel.stop();
    for (Redis server : List.of(b, a)) {
      group.awaitSaved(server == a ? "a" : "b");
      assertThat(server.cli("CONFIG", "SET", "shutdown-on-sigterm", "save")).isEqualTo("OK");
      assertThat(server.process().stop()).isZero();
    }
    group.start(first);
    until(() -> !group.view.actives().isEmpty() || !group.copy(first).getWarning().isEmpty());
    if (first.equals("a")) {
      assertThat(group.view.actives()).as("the former replica, before its primary").isEmpty();
      assertThat(group.status()).contains("was a replica of " + b.address());
    }
    group.start(second);

    group.view.awaitActive("b");
    group.awaitFollowing("a");
    assertThat(counter(b, "adoption")).isGreaterThanOrEqualTo(acknowledged.get());
    if (!persistence.equals("appendonly yes")) {
      assertThat(group.status()).contains("GROUP cache OK");
    }

    acknowledged = countUntilFailure(b, a, "switchover");
    group.view.switchoverTo("a");
    group.view.awaitActive("a");
    assertThat(counter(a, "switchover")).isGreaterThanOrEqualTo(acknowledged.get());

    group.awaitFollowing("b");
    group.write("a", "last");
    group.awaitKeys("b", 2002);
    RedisGroup.crashServerIn(a.directory());
    group.view.awaitActive("b");
    assertThat(b.cli("DBSIZE")).isEqualTo("2002");
    group.awaitFollowing("a");
    group.awaitKeys("a", 2002);
  }

  @Test
  void aSentinelThatStillRunsIsReportedUntilItStops() throws Exception {
    RedisNode node = new RedisNode(testbed.machine("a")).startAsPrimary();

    ChildProcess sentinel = startSentinel(node.fixture);

    until(() -> node.request("PUBSUB CHANNELS").contains("sentinel"));
    assertThat(node.run("probe").get("warning")).contains("Sentinel");
    sentinel.stop();
    until(() -> !node.run("probe").containsKey("warning"));
  }

  private void createGroup() throws InterruptedException {
    group = new RedisGroup(testbed, ClusterPlan.of(1), Duration.ofSeconds(10));
  }

  /** Adds a stopped server whose 1,000 keys begin with its ID. */
  private void addWithData(String id) throws InterruptedException {
    Redis server = group.add(id, "save 3600 1");
    server.start();
    RedisGroup.write(server, id);
    assertThat(server.process().stop()).isZero();
  }

  /** Returns once Sentinel has reversed the roles after a crash, and has rewritten both files. */
  private ChildProcess failOverWithSentinel(Redis primary, Redis replica) throws Exception {
    primary.start();
    replica.start();
    RedisGroup.write(primary, "first");
    until(() -> replica.cli("DBSIZE").equals("1000"));
    ChildProcess sentinel = startSentinel(primary);
    until(() -> askSentinel("REPLICAS", "cache").contains("master-link-status\nok"));

    primary.close();
    until(() -> askSentinel("GET-MASTER-ADDR-BY-NAME", "cache").endsWith("\n" + replica.port()));
    primary.start();

    until(() -> primary.cli("INFO", "replication").contains("master_link_status:up"));
    assertThat(Files.readString(primary.configuration())).contains("CONFIG REWRITE", "replicaof");
    assertThat(Files.readString(replica.configuration())).doesNotContain("replicaof");
    return sentinel;
  }

  private ChildProcess startSentinel(Redis primary) {
    Machine machine = testbed.machine("sentinel");
    machine.write(
        "sentinel.conf",
        """
        bind %s
        port %d
        sentinel monitor cache %s 1
        sentinel down-after-milliseconds cache 2000
        sentinel failover-timeout cache 10000
        """
            .formatted(machine.address(), sentinelPort, primary.address().replace(':', ' ')));
    return machine.start("sentinel", List.of("redis-sentinel", "sentinel.conf"));
  }

  private String askSentinel(String subcommand, String service) {
    Machine machine = testbed.machine("sentinel");
    String port = Integer.toString(sentinelPort);
    return machine
        .tryRun(
            List.of(
                "redis-cli", "-h", machine.address(), "-p", port, "SENTINEL", subcommand, service))
        .output();
  }

  /** Increments a key until a request fails, and completes with the last acknowledged value. */
  private static CompletableFuture<Long> countUntilFailure(
      Redis primary, Redis replica, String key) {
    CompletableFuture<Long> acknowledged =
        CompletableFuture.supplyAsync(() ->
            primary
                .cli("-e", "-r", "-1", "-i", "0.005", "INCR", key)
                .lines()
                .filter(line -> line.matches("\\d+"))
                .count());
    until(() -> replica.cli("EXISTS", key).equals("1"));
    return acknowledged;
  }

  private static long counter(Redis server, String key) {
    return Long.parseLong(server.cli("GET", key));
  }
}
