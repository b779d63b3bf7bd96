package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A real PostgreSQL server, controlled through the recipe in the way that baton run does. */
final class PostgresNode {
  private static final String PASSWORD = "it's a secret";
  private static final int STOP_AND_REPEAT = 10;

  /** A started process, and the file that has both of its outputs. */
  record Call(Process process, Path log) {
    String output() throws Exception {
      process.waitFor();
      return Files.readString(log).strip();
    }

    String expect(int exitCode) throws Exception {
      assertThat(process.waitFor()).as("%s", output()).isEqualTo(exitCode);
      return output();
    }
  }

  final Postgres fixture;
  final String port;
  final List<String> command = new ArrayList<>();
  final Map<String, String> environment = new HashMap<>();
  private final String member;
  private Call server;

  PostgresNode(String member, Machine machine) {
    this.member = member;
    fixture = new Postgres(machine, PASSWORD);
    port = Integer.toString(fixture.port());
    command.addAll(
        List.of("postgres", "-D", "data", "-p", port, "-k", machine.directory().toString()));
    command.add("--fsync=off");
    environment.putAll(fixture.credentials());
    environment.put("PATH", Postgres.programs() + ":" + System.getenv("PATH"));
    environment.put("BATON_JAVA_HOME", System.getProperty("java.home"));
    environment.put("BATON_MEMBER", member);
    environment.put("BATON_ADDRESS", "127.0.0.1:" + port);
  }

  static void eventually(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(200))
        .atMost(Duration.ofSeconds(90))
        .until(condition);
  }

  PostgresNode initdb() {
    fixture.initdb();
    return this;
  }

  /** Starts the server, and waits until it accepts connections. */
  PostgresNode start() throws Exception {
    run("check");
    server = call("start");
    eventually(() -> {
      assertThat(isRunning()).as("%s", Files.readString(server.log())).isTrue();
      return !run("probe").get("role").equals("stopped");
    });
    return this;
  }

  PostgresNode promote() throws Exception {
    awaitReady();
    run("standbys");
    run("promote");
    return this;
  }

  PostgresNode stop() throws Exception {
    run("demote");
    server.process().waitFor();
    return this;
  }

  /** Kills only the postmaster. */
  PostgresNode crash() throws Exception {
    server.process().destroyForcibly().waitFor();
    return this;
  }

  /** Follows the primary, with a repair if one is needed. Returns the log of the repair. */
  String follow(PostgresNode primary) throws Exception {
    if (isRunning()) {
      Call attempt = callFollow(primary);
      if (attempt.process().waitFor() != STOP_AND_REPEAT) {
        return attempt.expect(0);
      }
      stop();
    }
    String log = callFollow(primary).expect(0);
    server = call("start");
    callFollow(primary).expect(0);
    return log;
  }

  Call callFollow(PostgresNode primary) throws IOException {
    environment.putAll(
        Map.of(
            "BATON_PRIMARY_MEMBER",
            primary.member,
            "BATON_PRIMARY_ADDRESS",
            "127.0.0.1:" + primary.port,
            "BATON_PRIMARY_HOST",
            "127.0.0.1",
            "BATON_PRIMARY_PORT",
            primary.port,
            "BATON_PRIMARY_EPOCH",
            "1"));
    return call("follow");
  }

  Call callStandbys(String all, String synchronous) throws IOException {
    environment.putAll(Map.of("BATON_STANDBYS", all, "BATON_SYNC_STANDBYS", synchronous));
    return call("standbys");
  }

  /** Returns the first probe that says that the server is ready. */
  Map<String, String> awaitReady() {
    Map<String, String> probe = new HashMap<>();
    eventually(() -> {
      probe.putAll(run("probe"));
      return probe.containsKey("ready");
    });
    return probe;
  }

  /** Runs an action that must succeed, and returns its results. */
  Map<String, String> run(String action) throws Exception {
    Map<String, String> results = new HashMap<>();
    for (String line : call(action).expect(0).lines().toList()) {
      assertThat(line).contains("=");
      String[] pair = line.split("=", 2);
      (line.startsWith("env.") ? environment : results).put(pair[0].replace("env.", ""), pair[1]);
    }
    return results;
  }

  Call call(String action) throws IOException {
    environment.put("BATON_SERVICE", isRunning() ? "running" : "stopped");
    List<String> words = new ArrayList<>(List.of("../recipes/postgres", action));
    words.addAll(command);
    return launch(words);
  }

  Call callSql(String statement) throws IOException {
    return launch(List.of("psql", "-XwqAt", "-h", "127.0.0.1", "-p", port, "-c", statement));
  }

  String sql(String statement) throws Exception {
    return callSql(statement).expect(0);
  }

  void awaitResult(String query, String expected) {
    eventually(() -> callSql(query).output().equals(expected));
  }

  /** Sends SIGSTOP to the server's processes of that type, and returns their PIDs. */
  String freeze(String backendType) throws Exception {
    String pids =
        sql("SELECT pid FROM pg_stat_activity WHERE backend_type = '" + backendType + "'")
            .replace('\n', ' ');
    shell("kill -STOP " + pids);
    return pids;
  }

  /** Runs a script in the parent of the data directory, which is named {@code data}. */
  String shell(String script) throws Exception {
    return launch(List.of("bash", "-ec", script)).expect(0);
  }

  private boolean isRunning() {
    return server != null && server.process().isAlive();
  }

  private Call launch(List<String> words) throws IOException {
    ProcessBuilder builder = fixture.machine().command(member, Server.unprivileged(words));
    builder.directory(fixture.directory().toFile()).environment().clear();
    builder.environment().putAll(environment);
    Path log = Files.createTempFile(fixture.machine().directory(), member, ".log");
    Files.setOwner(log, Files.getOwner(fixture.directory()));
    return new Call(builder.redirectOutput(log.toFile()).start(), log);
  }
}
