package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.RedisNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the Redis recipe treats a real server that refuses requests as alive. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.REDIS)
@WithTestbed
@Timeout(180)
final class RedisRefusalIT {
  private final Machine machine;

  RedisRefusalIT(Testbed testbed) {
    machine = testbed.machine("a");
  }

  @ParameterizedTest
  @CsvSource({
    "CONFIG SET requirepass other, detail, rejects the password",
    "ACL SETUSER default -info, detail, NOPERM",
    "CONFIG SET maxmemory 1, warning, maxmemory",
    "CONFIG SET min-replicas-to-write 1, warning, min-replicas-to-write"
  })
  void aRefusalIsReported(String cause, String key, String text) throws Exception {
    RedisNode primary = new RedisNode(machine).startAsPrimary();

    primary.request(cause);

    eventually(() -> primary.run("probe").getOrDefault(key, "").contains(text));
    assertThat(primary.run("probe"))
        .containsEntry(
            key.equals("detail") ? "role" : "ready", key.equals("detail") ? "busy" : "yes");
  }

  @Test
  void aPrimaryAtItsConnectionLimitIsBusyAndItsDemotionLosesNothing() throws Exception {
    RedisNode primary = new RedisNode(machine, "save 3600 1").startAsPrimary();
    try (Socket client = RedisGroup.takeAllConnections(primary.fixture)) {
      // The server's error races with the reset of the connection.
      for (int i = 0; i < 20; i++) {
        assertThat(primary.run("probe")).containsEntry("role", "busy");
      }

      primary.run("demote");

      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(primary.server().awaitExit()).isZero();
    assertThat(primary.start().request("GET key")).isEqualTo("value");
  }

  @Test
  void aPrimaryThatRunsAScriptIsBusy() throws Exception {
    RedisNode primary = new RedisNode(machine, "busy-reply-threshold 10").startAsPrimary();
    String cli = primary.environment.get("BATON_REDIS_CLI");
    machine.start(
        "script",
        List.of(cli, "-p", "" + primary.fixture.port(), "EVAL", "while true do end", "0"));

    eventually(() -> primary.run("probe").getOrDefault("detail", "").contains("SCRIPT KILL"));

    assertThat(primary.run("probe")).containsEntry("role", "busy");
    primary.request("SCRIPT KILL");
    primary.run("demote");
    assertThat(primary.run("probe")).containsEntry("role", "replica");
  }

  @Test
  void aPrimaryThatCannotSaveHasAWarningAndIsDemotedWithItsData() throws Exception {
    RedisNode primary = new RedisNode(machine, "save 3600 1").startAsPrimary();
    Files.deleteIfExists(primary.directory.resolve("dump.rdb"));
    Files.createDirectory(primary.directory.resolve("dump.rdb"));
    primary.request("BGSAVE");
    primary.awaitBackgroundSaves();

    assertThat(primary.run("probe"))
        .containsEntry("role", "primary")
        .containsKey("warning")
        .doesNotContainKey("ready");
    primary.run("demote");
    assertThat(primary.request("GET key")).isEqualTo("value");
  }

  /** Sentinel never promotes such a replica, so its users rely on the setting. */
  @Test
  void replicaPriorityZeroIsReported() throws Exception {
    RedisNode replica = new RedisNode(machine, "replica-priority 0").start();

    assertThat(replica.run("probe").get("warning")).contains("negative priority");
  }
}
