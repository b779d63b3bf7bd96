package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.RedisGroup.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs Redis under {@code baton run}, through restarts of all nodes, refusals and routine work. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.REDIS)
@WithTestbed
@Timeout(600)
final class RedisGroupIT {
  private static final String AOF = "appendonly yes\nappendfsync always";
  private static final String RDB = "save 3600 1";

  private final Testbed testbed;
  private RedisGroup group;

  RedisGroupIT(Testbed testbed) {
    this.testbed = testbed;
  }

  @Test
  void theLatestPrimaryWinsInSeveralOrdersOfShutdownAndStart() throws Exception {
    group = new RedisGroup(testbed, ClusterPlan.of(1), AOF, RDB);
    stopThePrimaryFirst();
    assertThat(startInOrder("a", "b")).isEqualTo("b");
    group.awaitKeys("a", 2000);

    // Neither primary gets to record that its term has ended.
    group.awaitFollowing("a");
    group.process("b").killNode();
    group.write("a", "third");
    group.process("a").killNode();
    assertThat(startInOrder("b", "a")).isEqualTo("a");
    group.awaitKeys("b", 3000);

    // The former primary has rejoined, and stops first.
    group.awaitFollowing("b");
    group.view.switchoverTo("b");
    group.view.awaitActive("b");
    group.awaitFollowing("a");
    group.process("a").close();
    group.write("b", "fourth");
    group.process("b").close();
    assertThat(startInOrder("a", "b")).isEqualTo("b");
    group.awaitKeys("a", 4000);
  }

  @Test
  void aCrashOfTheLatestPrimaryLosesNothingThatItsPredecessorHasSaved() throws Exception {
    group = new RedisGroup(testbed, ClusterPlan.of(1), RDB);
    group.write("a", "first");
    group.process("a").close();
    group.view.awaitActive("b");
    group.awaitSaved("b");
    group.process("b").killNode();

    String primary = startInOrder("a", "b");

    assertThat(group.server(primary).cli("DBSIZE")).isEqualTo("1000");
  }

  @Test
  void aPrimaryAtItsConnectionLimitKeepsItsLeaseButAFrozenOneDoesNot() throws Exception {
    group = new RedisGroup(testbed, ClusterPlan.of(1));
    group.write("a", "first");
    try (Socket client = RedisGroup.takeAllConnections(group.server("a"))) {
      until(() -> group.copy("a").getWarning().contains("maxclients"));
      // Three failed probes would take three seconds.
      await()
          .during(Duration.ofSeconds(6))
          .atMost(Duration.ofMinutes(1))
          .until(() -> group.view.actives().equals(List.of("a")));

      group.view.switchoverTo("b");

      group.view.awaitActive("b");
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(group.server("b").cli("DBSIZE")).isEqualTo("1000");
    group.awaitFollowing("a");

    String name = RedisNode.RECIPE_NAME + "-server";
    Signals.send(
        "STOP",
        group.process("b").node().stream()
            .filter(process ->
                process.info().command().orElse("").matches(".*/(" + name + "|redis-check-rdb)"))
            .toList());

    group.view.awaitActive("a");
    assertThat(group.server("a").cli("DBSIZE")).isEqualTo("1000");
  }

  /** Users of Sentinel have reported lost writes in both cases. */
  @Test
  void neitherASwitchoverUnderLoadNorAPrimaryThatRestartsEmptyLosesWrites() throws Exception {
    group = new RedisGroup(testbed, ClusterPlan.of(1));
    CompletableFuture<String> replies =
        CompletableFuture.supplyAsync(
            () -> group.server("a").cli("-e", "-r", "-1", "-i", "0.001", "INCR", "n"));
    until(() -> group.server("b").cli("EXISTS", "n").equals("1"));

    group.view.switchoverTo("b");
    group.view.awaitActive("b");

    long acknowledged = replies.get().lines().filter(line -> line.matches("\\d+")).count();
    String counter = group.server("b").cli("GET", "n");
    assertThat(Long.parseLong(counter)).isGreaterThanOrEqualTo(acknowledged);

    group.awaitFollowing("a");
    Files.deleteIfExists(group.server("b").directory().resolve("dump.rdb"));
    group.server("b").cli("SHUTDOWN", "NOSAVE", "NOW");

    group.view.awaitActive("a");
    until(() -> group.server("b").cli("GET", "n").equals(counter));
  }

  @Test
  void aRecloneRepairsCorruptFilesAndARestartIsRefused() throws Exception {
    group = new RedisGroup(testbed, ClusterPlan.of(1), AOF);
    group.write("a", "first");
    String dataId = group.copy("a").getDataId();
    Files.writeString(
        group.server("b").directory().resolve("appendonlydir/appendonly.aof.manifest"), "corrupt");
    group.server("b").cli("SHUTDOWN", "NOSAVE", "NOW");
    until(() -> !group.view.isReady("b"));

    testbed.shell().run("baton --timeout 120s reclone cache b");

    group.awaitKeys("b", 1000);
    assertThat(testbed.shell().run("! baton restart cache a 2>&1")).contains("not support");
    assertThat(group.server("a").cli("INFO", "server")).contains(dataId);
  }

  private void stopThePrimaryFirst() throws InterruptedException {
    group.write("a", "first");
    group.process("a").close();
    group.write("b", "second");
    group.process("b").close();
  }

  /** Starts the second member once the first is ready but not promoted, and returns the primary. */
  private String startInOrder(String first, String second) throws InterruptedException {
    String dataId = group.copy(first).getDataId();
    group.start(first);
    until(() -> !group.copy(first).getDataId().equals(dataId) && group.view.isReady(first));
    // The lease of a member that has crashed lasts for a while.
    until(() -> group.view.group().getLeasesCount() == 0);
    group.start(second);
    return group.view.awaitActiveAmong(List.of(first, second));
  }
}
