package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Redis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Redis server, controlled through the shipped recipe in the way that {@code baton run}
 * does.
 */
final class RedisNode {
  static final String RECIPE_NAME = Redis.PROGRAM.endsWith("valkey-server") ? "valkey" : "redis";
  private static final Path RECIPE = ClusterPlan.of(1).home().resolve("recipes/" + RECIPE_NAME);

  private record Result(int exitCode, String output, String errors) {}

  final Redis fixture;
  final Path directory;
  final Map<String, String> environment = new HashMap<>();
  final List<String> options = new ArrayList<>();
  private final String port;
  private ChildProcess server;

  RedisNode(Machine machine, String... settings) {
    // Debian's configuration also has "daemonize yes".
    fixture = new Redis(machine, "daemonize yes", "save \"\"").configure(settings);
    directory = fixture.directory();
    port = Integer.toString(fixture.port());
  }

  static void eventually(Callable<Boolean> condition) {
    await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60)).until(condition);
  }

  /** Starts the server, without waiting for it. */
  void launch() throws Exception {
    run("check").entrySet().stream()
        .filter(line -> line.getKey().startsWith("env."))
        .forEach(line -> environment.put(line.getKey().substring(4), line.getValue()));
    server = ChildProcess.start("redis", recipe("start"));
  }

  RedisNode start() throws Exception {
    launch();
    eventually(() -> run("probe").containsKey("ready"));
    return this;
  }

  /** Starts and promotes the server, and sets "key" to "value". */
  RedisNode startAsPrimary() throws Exception {
    start().run("promote");
    awaitBackgroundSaves();
    assertThat(request("SET key value")).isEqualTo("OK");
    return this;
  }

  void crashAndRestart() throws Exception {
    server.kill9();
    start();
  }

  ChildProcess server() {
    return server;
  }

  RedisNode withPrimary(RedisNode primary) {
    environment.put("BATON_PRIMARY_HOST", "127.0.0.1");
    environment.put("BATON_PRIMARY_PORT", primary.port);
    environment.put("BATON_PRIMARY_ADDRESS", "127.0.0.1:" + primary.port);
    return this;
  }

  RedisNode follow(RedisNode primary) throws Exception {
    withPrimary(primary).run("follow");
    return this;
  }

  long offset() throws Exception {
    return Long.parseLong(run("probe").get("offset"));
  }

  /** Runs an action that must succeed, and returns its results. */
  Map<String, String> run(String action) throws Exception {
    Result result = execute(recipe(action));
    assertThat(result.exitCode()).as("%s: %s", action, result.errors()).isZero();
    return result
        .output()
        .lines()
        .map(line -> line.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  /** Runs an action that must fail, and returns its error output. */
  String failureOf(String action) throws Exception {
    return failedRun(action).errors();
  }

  /** Runs an action that must fail, and returns the reason that it gives the cluster. */
  String reasonOf(String action) throws Exception {
    String output = failedRun(action).output().strip();
    assertThat(output).startsWith("reason=");
    return output.substring("reason=".length());
  }

  private Result failedRun(String action) throws Exception {
    Result result = execute(recipe(action));
    assertThat(result.exitCode()).as("%s: %s", action, result).isOne();
    return result;
  }

  /** Sends a command whose words are separated by spaces, and returns the reply. */
  String request(String words) throws Exception {
    List<String> command = new ArrayList<>(List.of(environment.get("BATON_REDIS_CLI"), "-p", port));
    if (environment.containsKey("BATON_REDIS_USER")) {
      command.addAll(List.of("--user", environment.get("BATON_REDIS_USER")));
    }
    command.addAll(List.of(words.split(" ")));
    ProcessBuilder builder = process(command);
    if (environment.containsKey("BATON_REDIS_REQUIREPASS")) {
      builder.environment().put("REDISCLI_AUTH", environment.get("BATON_REDIS_REQUIREPASS"));
    }
    return execute(builder).output().strip();
  }

  void awaitValue(String key, String value) {
    eventually(() -> request("GET " + key).equals(value));
  }

  void awaitBackgroundSaves() {
    eventually(() ->
        !request("INFO").matches("(?s).*(aof_rewrite|rdb_bgsave)_(in_progress|scheduled):1.*"));
  }

  List<Path> savedCopies() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().contains("baton-diverged-")).toList();
    }
  }

  private ProcessBuilder recipe(String action) {
    environment.put("BATON_SERVICE", server != null && server.isAlive() ? "running" : "stopped");
    List<String> command = List.of(RECIPE.toString(), action, Redis.PROGRAM, "redis.conf");
    return process(Stream.concat(command.stream(), options.stream()).toList());
  }

  private ProcessBuilder process(List<String> command) {
    ProcessBuilder builder =
        fixture.machine().command("redis-" + port, command).directory(directory.toFile());
    builder.environment().putAll(environment);
    return builder;
  }

  private Result execute(ProcessBuilder builder) throws Exception {
    Path output = directory.resolve("stdout");
    Path errors = directory.resolve("stderr");
    Process process =
        builder
            .redirectErrorStream(false)
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      return new Result(process.waitFor(), Files.readString(output), Files.readString(errors));
    } finally {
      process.destroyForcibly();
    }
  }
}
