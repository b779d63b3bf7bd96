package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the Redis recipe reads a configuration as the real server does. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.REDIS)
@WithTestbed
@Timeout(180)
final class RedisSettingsIT {
  private final Machine machine;

  RedisSettingsIT(Testbed testbed) {
    machine = testbed.machine("a path with spaces");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"s3cret \\\"$x' \\\\ \\x41\"",
        "'s3cret \\' \"\\n'",
        "s3cret#*",
        "\"s3cret\\$s\"",
        "s3\"cr et\""
      })
  void requirepassInAnIncludedFileIsEnoughToReplicate(String password) throws Exception {
    machine.write("auth.conf", "RequirePass " + password);
    RedisNode replica = node("include ../auth*.conf").start();

    replica.follow(node("include ../auth.conf").startAsPrimary()).awaitValue("key", "value");

    replica.environment.put("REDISCLI_AUTH", "wrong-s3cret");
    assertThat(replica.run("probe")).containsEntry("role", "busy");
    assertThat(replica.failureOf("follow")).contains("WRONGPASS").doesNotContain("s3cret");
  }

  @Test
  void aPasswordCanHaveAnyBytes() throws Exception {
    assertThat(node("requirepass \"a\\nb\\xff\"").start().run("probe"))
        .containsEntry("role", "replica");
  }

  @Test
  void aReplicaWithOtherPersistenceHasAWarningUntilThatIsChanged() throws Exception {
    RedisNode replica = node().start().follow(node("appendonly yes").startAsPrimary());
    assertThat(replica.run("probe").get("warning")).contains("appendonly differs");

    replica.request("CONFIG SET appendonly yes");

    assertThat(replica.run("probe")).doesNotContainKey("warning");
  }

  @Test
  void optionsOverrideTheFile() throws Exception {
    RedisNode node = node("requirepass first", "bind 127.0.0.2");
    Files.createDirectory(node.directory.resolve("nested"));
    node.options.addAll(
        List.of("--requirepass", "--a b", "--dir nested", "--bind", "127.0.0.1", "--save"));

    assertThat(node.run("check"))
        .containsEntry("env.BATON_REDIS_REQUIREPASS", "--a b")
        .containsEntry("env.BATON_REDIS_HOST", "127.0.0.1")
        .containsEntry("env.BATON_REDIS_DIR", node.directory.toRealPath() + "/nested");
  }

  @Test
  void checkLeavesTheDataAlone() throws Exception {
    RedisNode node =
        node(
            "appendonly yes", "save 1 1", "shutdown-on-sigterm save", "pidfile pid", "logfile log");
    node.startAsPrimary().server().stop();
    String listing = "find . -type f ! -name 'std*' -printf '%p %s %T@\\n' | sort";
    String before = machine.run(listing);

    node.run("check");

    assertThat(machine.run(listing)).contains("dump.rdb").isEqualTo(before);
  }

  @Test
  void aChangedPasswordIsReadAgainAndUsedForReplication() throws Exception {
    RedisNode primary = node("requirepass old").startAsPrimary();
    RedisNode replica = node("requirepass old").start().follow(primary);

    for (RedisNode node : List.of(primary, replica)) {
      node.request("CONFIG SET requirepass new");
      assertThat(node.run("probe").get("detail")).contains("update requirepass");
      node.fixture.configure("requirepass new");
      assertThat(node.run("probe")).containsEntry("ready", "yes");
    }
    replica.run("detach");

    assertThat(replica.follow(primary).run("probe")).containsEntry("following", "yes");
    assertThat(machine.run(List.of("stat", "-c%a", replica.directory + "/baton-password")))
        .isEqualTo("600");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAclUserNeedsOnlyTheDocumentedCommands(boolean inAclFile) throws Exception {
    String users =
        "user default off\nuser baton on >s3cret +info +ping +replicaof +client|kill +config|get"
            + " +config|set +bgsave +sync +psync +replconf +pubsub|numsub\n";
    machine.write("users.acl", users);
    RedisNode first = node(inAclFile ? "aclfile ../users.acl" : users);
    RedisNode second = node(inAclFile ? "aclfile ../users.acl" : users);
    for (RedisNode node : List.of(first, second)) {
      node.environment.put("BATON_REDIS_USER", "baton");
      node.environment.put("REDISCLI_AUTH", "s3cret");
      node.start();
    }

    first.run("promote");
    second.follow(first);
    first.run("demote");
    second.run("detach");
    second.run("promote");

    assertThat(first.follow(second).run("probe")).containsEntry("following", "yes");
  }

  @Test
  void replicationWorksIfAnAclFileOverridesRequirepass() throws Exception {
    machine.write("users.acl", "user default on nopass ~* &* +@all\n");
    RedisNode primary = node("aclfile ../users.acl", "requirepass ignored").start();
    primary.run("promote");

    RedisNode replica = node("aclfile ../users.acl", "requirepass ignored").start();

    assertThat(replica.follow(primary).run("probe")).containsEntry("following", "yes");
  }

  @ParameterizedTest
  @CsvSource({
    "dir missing, dir: No such file or directory",
    "include redis.conf, includes itself",
    "requirepass s3cret more, requirepass: wrong number of arguments",
    "rename-command PSYNC hidden, needs the command PSYNC"
  })
  void checkRejectsAnUnusableConfiguration(String setting, String message) throws Exception {
    assertThat(node(setting).failureOf("check")).contains(message).doesNotContain("s3cret");
  }

  @Test
  void checkRejectsAPortOnWhichAServerAlreadyListens() throws Exception {
    assertThat(node().start().failureOf("check")).contains("another server listens");
  }

  private RedisNode node(String... settings) {
    return new RedisNode(machine, settings);
  }
}
