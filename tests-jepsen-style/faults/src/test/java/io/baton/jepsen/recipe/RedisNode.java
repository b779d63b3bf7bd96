package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
 * does. The system property {@code redis.server} selects another program, such as valkey-server.
 */
final class RedisNode implements AutoCloseable {
  private static final String SERVER = System.getProperty("redis.server", "redis-server");
  private static final Path RECIPE =
      ClusterPlan.of(1)
          .home()
          .toAbsolutePath()
          .resolve(SERVER.endsWith("valkey-server") ? "recipes/valkey" : "recipes/redis");

  private record Result(int exitCode, String output, String errors) {}

  final Path directory;
  final Map<String, String> environment = new HashMap<>();
  private final String port = FreePorts.free(1).get(0).toString();
  private ChildProcess server;

  RedisNode(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    // Debian's configuration also has "daemonize yes".
    configure("bind 127.0.0.1", "daemonize yes", "save \"\"", "repl-diskless-sync-delay 0");
  }

  static void eventually(Callable<Boolean> condition) {
    await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60)).until(condition);
  }

  void configure(String... lines) throws IOException {
    Files.write(
        directory.resolve("redis.conf"),
        List.of(lines),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Starts the server, without waiting for it. */
  void launch() throws Exception {
    run("check").forEach((key, value) -> environment.put(key.replace("env.", ""), value));
    server =
        ChildProcess.start(
            "redis",
            recipe("start")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile()));
  }

  RedisNode start() throws Exception {
    launch();
    eventually(() -> run("probe").containsKey("ready"));
    return this;
  }

  void crashAndRestart() throws Exception {
    close();
    start();
  }

  ChildProcess server() {
    return server;
  }

  int port() {
    return Integer.parseInt(port);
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
    Result result = execute(recipe(action));
    assertThat(result.exitCode()).as("%s: %s", action, result).isOne();
    return result.errors();
  }

  /** Sends a command whose words are separated by spaces, and returns the reply. */
  String request(String words) throws Exception {
    List<String> command = new ArrayList<>(List.of(environment.get("BATON_REDIS_CLI"), "-p", port));
    if (environment.containsKey("BATON_REDIS_USER")) {
      command.addAll(List.of("--user", environment.get("BATON_REDIS_USER")));
    }
    command.addAll(List.of(words.split(" ")));
    return execute(process(command)).output().strip();
  }

  void awaitValue(String key, String value) {
    eventually(() -> request("GET " + key).equals(value));
  }

  List<Path> savedCopies() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().contains("baton-diverged-")).toList();
    }
  }

  private ProcessBuilder recipe(String action) {
    environment.put("BATON_SERVICE", server != null && server.isAlive() ? "running" : "stopped");
    return process(List.of(RECIPE.toString(), action, SERVER, "redis.conf", "--port", port));
  }

  private ProcessBuilder process(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().putAll(environment);
    return builder;
  }

  private Result execute(ProcessBuilder builder) throws Exception {
    Path output = directory.resolve("stdout");
    Path errors = directory.resolve("stderr");
    Process process =
        builder.redirectOutput(output.toFile()).redirectError(errors.toFile()).start();
    try {
      return new Result(process.waitFor(), Files.readString(output), Files.readString(errors));
    } finally {
      process.destroyForcibly();
    }
  }

  @Override
  public void close() {
    if (server != null && server.isAlive()) {
      server.kill9();
    }
  }
}
