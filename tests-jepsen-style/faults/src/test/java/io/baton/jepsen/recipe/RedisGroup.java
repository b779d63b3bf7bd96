package io.baton.jepsen.recipe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.Replication;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** Redis servers under {@code baton run} with a real coordinator. */
final class RedisGroup {
  final TestGroup view;
  final Map<String, String> environment = new HashMap<>();
  private final Testbed testbed;
  private final Map<String, Redis> servers = new HashMap<>();
  private final Map<String, SupervisorProcess> processes = new HashMap<>();

  /** Creates the group without any server. */
  RedisGroup(Testbed testbed, ClusterPlan plan, Duration ttl) throws InterruptedException {
    this.testbed = testbed;
    testbed.startCluster(plan);
    GroupSpec.Builder spec =
        GroupSpec.newBuilder().setTtlMillis(ttl.toMillis()).setCatchUpDeadlineMillis(10_000);
    view =
        testbed.createGroup(
            "cache", spec.setReplication(Replication.REPLICATION_ASYNCHRONOUS).build());
  }

  /** Returns once a is the primary, and b its replica. */
  RedisGroup(Testbed testbed, ClusterPlan plan, String... settings) throws InterruptedException {
    this(testbed, plan, Duration.ofSeconds(10));
    add("a", settings);
    add("b", settings);
    start("a");
    view.awaitActive("a");
    start("b");
    awaitFollowing("b");
  }

  static void until(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(200)).atMost(Duration.ofMinutes(2)).until(condition);
  }

  /** Lowers maxclients to one, and returns the connection that takes that place. */
  static Socket takeAllConnections(Redis server) throws IOException {
    Socket client = new Socket(server.machine().address(), server.port());
    client.setSoTimeout(60_000);
    client.getOutputStream().write("CONFIG SET maxclients 1\r\n".getBytes(US_ASCII));
    assertThat(client.getInputStream().readNBytes(5)).asString(US_ASCII).isEqualTo("+OK\r\n");
    return client;
  }

  /** Adds a server without persistence, unless the settings have some, and does not start it. */
  Redis add(String id, String... settings) {
    servers.put(id, new Redis(testbed.machine(id), "save \"\"").configure(settings));
    return server(id);
  }

  Redis server(String id) {
    return servers.get(id);
  }

  SupervisorProcess process(String id) {
    return processes.get(id);
  }

  void start(String id) {
    Redis server = server(id);
    Member member =
        testbed
            .member("cache", id)
            .options("--recipe=" + RedisNode.RECIPE_NAME, "--address=" + server.address());
    environment.forEach(member::variable);
    processes.put(id, member.start(server.command()));
  }

  /** Kills the server with that data directory. Its supervisor then starts it again. */
  static void crashServerIn(Path directory) throws IOException {
    String pid = Files.readString(directory.resolve("baton-pid")).strip();
    ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
  }

  /** Returns the output of {@code baton status}, on one line. */
  String status() throws InterruptedException {
    return testbed.shell().run("baton status cache").replaceAll("\\s+", " ");
  }

  /** Returns the coordinators' record of the member's copy. */
  Replica copy(String id) {
    return view.group().getReplication().getReplicasList().stream()
        .filter(replica -> replica.getMember().equals(id))
        .findFirst()
        .orElse(Replica.getDefaultInstance());
  }

  /** Waits until the member follows the primary, and has written what it has received to disk. */
  void awaitFollowing(String id) {
    until(() -> view.isReady(id) && copy(id).getFollowing() && copy(id).hasLag());
    awaitSaved(id);
  }

  void awaitSaved(String id) {
    until(() ->
        !server(id)
            .cli("INFO")
            .matches("(?s).*(aof_rewrite|rdb_bgsave)_(in_progress|scheduled):1.*"));
  }

  /** Waits until the member is the primary, and adds 1,000 keys there. */
  void write(String id, String prefix) throws InterruptedException {
    view.awaitActive(id);
    write(server(id), prefix);
  }

  static void write(Redis server, String prefix) {
    String script = "for i = 1, 1000 do redis.call('SET', ARGV[1] .. i, i) end return 'written'";
    assertThat(server.cli("EVAL", script, "0", prefix)).isEqualTo("written");
  }

  void awaitKeys(String id, int count) {
    until(() -> server(id).cli("DBSIZE").equals(Integer.toString(count)));
  }
}
