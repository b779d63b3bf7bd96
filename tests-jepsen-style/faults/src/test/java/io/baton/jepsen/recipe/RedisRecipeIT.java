package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.RedisNode.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the actions of the Redis recipe against real servers. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.REDIS)
@WithTestbed
@Timeout(180)
final class RedisRecipeIT {
  private static final String AOF = "appendonly yes\nappendfsync always";

  private final Machine machine;

  RedisRecipeIT(Testbed testbed) {
    machine = testbed.machine("a path with spaces");
  }

  @Test
  void aPrimaryRestartsReadOnlyWithANewDataIdEvenAfterConfigRewrite() throws Exception {
    RedisNode node = primary();
    String dataId = node.run("probe").get("data");
    node.request("CONFIG SET replica-read-only no");
    assertThat(node.request("CONFIG REWRITE")).isEqualTo("OK");

    node.crashAndRestart();

    assertThat(node.request("SET key other")).startsWith("READONLY");
    assertThat(node.run("probe"))
        .containsEntry("role", "replica")
        .doesNotContainEntry("data", dataId)
        .doesNotContainKey("following");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestartedPrimaryDoesNotWipeAReplicaThatReconnects(boolean oldSnapshot) throws Exception {
    RedisNode primary = primary();
    RedisNode replica = node().start().follow(primary);
    if (oldSnapshot) {
      primary.request("SAVE");
    }
    primary.request("SET key latest");
    replica.awaitValue("key", "latest");

    primary.crashAndRestart();
    eventually(() -> primary.request("INFO commandstats").contains("cmdstat_psync"));

    assertThat(primary.request("INFO stats")).contains("sync_full:0");
    assertThat(replica.failureOf("follow")).contains("is not a primary");
    assertThat(replica.request("GET key")).isEqualTo("latest");
    assertThat(replica.offset()).isGreaterThan(primary.offset());
  }

  @ParameterizedTest
  @ValueSource(strings = {"appendonly no", AOF})
  void afterAllRestartThePrimaryOutranksAStaleAndAnEmptyCopy(String persistence) throws Exception {
    RedisNode primary = primary(persistence);
    RedisNode stale = node(persistence).start().follow(primary);
    stale.awaitBackgroundSaves();
    stale.crashAndRestart();
    primary.request("SET key latest");
    primary.request("SAVE");

    primary.crashAndRestart();

    long offset = primary.offset();
    assertThat(stale.offset()).isLessThan(offset).isGreaterThan(node().start().offset());
    primary.run("promote");
    assertThat(primary.offset()).isGreaterThanOrEqualTo(offset);
    assertThat(stale.follow(primary).offset()).isGreaterThanOrEqualTo(offset);
  }

  @Test
  void theOffsetOfAPrimaryWithoutReplicasCountsItsWrites() throws Exception {
    RedisNode primary = primary("repl-diskless-sync-delay 5");
    long before = primary.offset();

    primary.request("SET key " + "x".repeat(100));

    assertThat(primary.offset()).isGreaterThan(before + 100);
  }

  @Test
  void followWaitsForASlowTransfer() throws Exception {
    RedisNode replica = node().start().follow(primary("repl-diskless-sync-delay 10"));

    assertThat(replica.request("GET key")).isEqualTo("value");
  }

  @Test
  void aStalledReplicaReachesTheFinalOffsetAfterTheDemotion() throws Exception {
    RedisNode first = primary("repl-ping-replica-period 1");
    RedisNode second = node().start().follow(first);
    first.request("SET key streaming");
    second.awaitValue("key", "streaming");
    second.server().freeze();
    // These 30 MB exceed the socket buffers and the backlog.
    first.request("EVAL redis.call('SET','large',string.rep('x',3e7)) 0");
    first.request("SET key last");

    first.run("demote");
    long finalOffset = first.offset();
    assertThat(first.request("SET key rejected")).startsWith("READONLY");
    second.server().releaseAll();

    eventually(() -> second.offset() == finalOffset);
    eventually(() -> second.request("INFO").matches("(?s).*master_last_io_seconds_ago:[2-9].*"));
    assertThat(first.offset()).as("the offset after a PING period").isEqualTo(finalOffset);
    second.run("promote");
    assertThat(second.offset()).isGreaterThanOrEqualTo(finalOffset);
    assertThat(second.request("GET key")).isEqualTo("last");
    assertThat(first.follow(second).run("probe")).containsEntry("following", "yes");
    assertThat(second.request("INFO stats")).contains("sync_full:0");
    assertThat(first.savedCopies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PING", "SUBSCRIBE channel"})
  void aDemotionDisconnectsClients(String command) throws Exception {
    RedisNode primary = primary();
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), primary.fixture.port())) {
      client.setSoTimeout(30_000);
      client.getOutputStream().write((command + "\r\n").getBytes(US_ASCII));
      assertThat(client.getInputStream().read()).isPositive();

      primary.run("demote");

      assertThat(client.getInputStream().readAllBytes()).endsWith('\n');
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica-serve-stale-data no", AOF})
  void divergedDataIsSavedOnceDespiteRetriesAndRestarts(String setting) throws Exception {
    RedisNode former = primary(setting);
    RedisNode successor = node().start().follow(former);
    successor.run("promote");
    former.request("SET key unique");
    former.run("demote");
    successor.request("ACL SETUSER default -psync -sync");

    assertThat(former.withPrimary(successor).failureOf("follow")).contains("does not replicate");
    former.crashAndRestart();
    successor.request("ACL SETUSER default +@all");
    former.follow(successor);

    assertThat(former.request("GET key")).isEqualTo("value");
    assertThat(former.savedCopies()).hasSize(1);
    RedisNode restored = node();
    Files.copy(former.savedCopies().get(0), restored.directory.resolve("dump.rdb"));
    assertThat(restored.start().request("GET key")).isEqualTo("unique");
  }

  @Test
  void theThreeLatestSavedCopiesAreKeptAndReported() throws Exception {
    RedisNode former = primary();
    for (int age = 1; age <= 3; age++) {
      Path copy = Files.createFile(former.directory.resolve("baton-diverged-old-" + age + ".rdb"));
      Files.setLastModifiedTime(copy, FileTime.from(Instant.now().minusSeconds(60L * age)));
    }
    former.run("demote");

    former.follow(primary());

    assertThat(former.run("probe").get("warning"))
        .contains(former.directory.toRealPath() + "/baton-diverged-");
    assertThat(former.savedCopies())
        .hasSize(3)
        .noneMatch(copy -> copy.toString().contains("old-3"));
    for (Path copy : former.savedCopies()) {
      Files.delete(copy);
    }
    assertThat(former.run("probe")).doesNotContainKey("warning");
  }

  @Test
  void aReplicaIsNotEmptiedByAPrimaryThatIsForcedBackWithoutItsData() throws Exception {
    RedisNode primary = primary();
    RedisNode replica = node().start().follow(primary);
    primary.crashAndRestart();
    replica.run("probe");

    primary.run("promote");

    assertThat(replica.request("INFO replication")).contains("master_port:0");
    assertThat(replica.reasonOf("follow")).contains("baton reclone");
    assertThat(replica.request("GET key")).isEqualTo("value");
    assertThat(primary.run("probe")).containsEntry("role", "primary");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEL key", "FLUSHALL"})
  void aPrimaryThatClientsHaveEmptiedDoesNotYieldToOtherData(String command) throws Exception {
    RedisNode other = node("daemonize no");
    other.fixture.start();
    other.fixture.cli("SET", "key", "other");
    other.fixture.cli("SHUTDOWN", "SAVE");
    other.fixture.process().awaitExit();
    RedisNode emptied = primary("save 3600 1");
    emptied.request(command);

    assertThat(other.start().withPrimary(emptied).reasonOf("follow")).contains("never been");

    assertThat(other.request("GET key")).isEqualTo("other");
    assertThat(emptied.run("probe")).containsEntry("role", "primary");
  }

  @Test
  void aReplicaThatRestartsFromItsAppendOnlyFileSavesNoCopy() throws Exception {
    RedisNode primary = primary();
    RedisNode replica = node(AOF).start().follow(primary);
    replica.awaitBackgroundSaves();

    replica.crashAndRestart();

    assertThat(replica.request("GET key")).isEqualTo("value");
    assertThat(replica.follow(primary).savedCopies()).isEmpty();
  }

  @Test
  void dataThatCannotBeSavedIsReplacedOnlyOnRequest() throws Exception {
    RedisNode former = primary("save 3600 1");
    former.request("SET key unique");
    former.run("demote");
    Path obstacle = Files.createDirectory(former.directory.resolve("dump.rdb"));

    assertThat(former.withPrimary(primary()).failureOf("follow")).contains("cannot save");
    assertThat(former.request("GET key")).isEqualTo("unique");
    assertThat(former.run("probe")).doesNotContainKey("ready");

    Files.delete(obstacle);
    former.environment.put("BATON_REDIS_KEEP_DATA", "no");
    former.run("follow");
    assertThat(former.savedCopies()).isEmpty();
  }

  @Test
  void aLoadingServerIsNotReadyAndHasNoPosition() throws Exception {
    RedisNode node = primary("rdbcompression no");
    node.request("-r 5000 EVAL redis.call('SET',redis.call('INCR','n'),string.rep('x',1024)) 0");
    node.request("SAVE");
    node.server().kill9();
    node.fixture.configure("key-load-delay 50000", "loading-process-events-interval-bytes 1024");

    node.launch();
    eventually(() -> node.run("probe").get("role").equals("replica"));

    assertThat(node.run("probe")).containsOnlyKeys("role", "detail");
  }

  @Test
  void actionsFailOnErrorRepliesAndOnAFrozenServer() throws Exception {
    RedisNode node = primary();
    node.request("ACL SETUSER default -replicaof");
    assertThat(node.reasonOf("demote")).matches("REPLICAOF failed on \\S+ \\(NOPERM\\)");

    node.server().freeze();
    assertThat(node.reasonOf("probe")).endsWith("(no response)");
  }

  @ParameterizedTest
  @ValueSource(strings = {AOF, AOF + "\nsave 3600 1"})
  void aFormerPrimaryRanksBelowItsSuccessorAndAsAReplicaOnceItHasRejoined(String persistence)
      throws Exception {
    RedisNode first = primary(persistence);
    RedisNode second = node(persistence).start().follow(first);
    second.awaitBackgroundSaves();
    first.run("demote");
    second.run("promote");
    first.crashAndRestart();
    long demoted = first.offset();
    second.run("demote");
    second.crashAndRestart();

    assertThat(demoted).isPositive().isLessThan(second.offset());

    second.run("promote");
    first.follow(second).awaitBackgroundSaves();
    first.crashAndRestart();
    assertThat(first.offset()).isPositive().isLessThan(demoted);
  }

  @Test
  void theOriginsOfRelease030KeepTheirOrder() throws Exception {
    RedisNode node = primary(AOF);
    node.crashAndRestart();
    Path origin = node.directory.resolve("baton-origin");
    Files.writeString(origin, "primary\n");
    long primary = node.offset();

    for (String other : List.of("saved\n", "replica 0123abcd\n")) {
      Files.writeString(origin, other);
      assertThat(node.offset()).isPositive().isLessThan(primary);
    }
  }

  @Test
  void aPrimaryWithoutPersistenceRestartsWithOffsetZero() throws Exception {
    RedisNode node = primary();

    node.crashAndRestart();

    assertThat(node.offset()).isZero();
  }

  @Test
  void aPromotedReplicaDoesNotRestartFromTheSnapshotOfItsFirstTransfer() throws Exception {
    RedisNode first = primary();
    RedisNode second = node("save 3600 1").start().follow(first);
    first.request("SET key later");
    second.awaitValue("key", "later");

    second.run("promote");
    second.awaitBackgroundSaves();
    second.crashAndRestart();

    assertThat(second.request("GET key")).isEqualTo("later");
  }

  @Test
  void aDetachedReplicaKeepsItsOffsetAndReceivesNothing() throws Exception {
    RedisNode primary = primary();
    RedisNode detached = node().start().follow(primary);
    RedisNode other = node().start().follow(primary);
    primary.request("SET key before");
    detached.awaitValue("key", "before");
    long before = detached.offset();

    detached.run("detach");
    long after = detached.offset();
    primary.request("SET key after");
    other.awaitValue("key", "after");

    assertThat(detached.offset()).isEqualTo(after).isGreaterThanOrEqualTo(before);
    assertThat(detached.request("GET key")).isEqualTo("before");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"dbfilename other.rdb", AOF + "\nappenddirname log\nappendfilename other.aof"})
  void aRecloneMovesTheDataAsideOnlyIfThePrimaryResponds(String persistence) throws Exception {
    RedisNode replica = primary(persistence);
    assertThat(replica.request("SAVE")).isEqualTo("OK");
    replica.server().kill9();
    RedisNode source = node().start();
    replica.withPrimary(source).environment.put("BATON_RECLONE", "yes");

    assertThat(replica.failureOf("follow")).contains("is not a primary");
    assertThat(replica.start().request("GET key")).isEqualTo("value");

    replica.server().kill9();
    source.run("promote");
    replica.run("follow");
    assertThat(replica.start().offset()).isZero();
    assertThat(replica.directory)
        .isDirectoryRecursivelyContaining("glob:**/baton-replaced-*/other.*");
  }

  private RedisNode node(String... settings) {
    return new RedisNode(machine, settings);
  }

  private RedisNode primary(String... settings) throws Exception {
    return node(settings).startAsPrimary();
  }
}
