package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Replica;
import io.baton.testing.Release;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A synchronous group {@code db} of PostgreSQL servers under {@code baton run}. With {@code
 * -Dreleased.recipe=true}, its members use the recipe of the last release.
 */
final class PostgresGroup {
  /** The path at which each machine has its own files. */
  static final String LOCAL = "/run/local";

  private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("patience", 120));

  /** A directory that all servers can use. */
  final Path shared;

  private final Testbed testbed;

  PostgresGroup(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    testbed.startCluster(1);
    Machine storage = testbed.machine("storage");
    shared = storage.directory();
    storage.run(
        "mkdir released; cd '%s'; cp -rL --parents recipes lib/baton-run-*.jar lib/jna-*.jar '%s/released'"
            .formatted(Release.V0_6_0.home(), shared));
    storage.run("mkdir archive; chown -R nobody .");
    create();
  }

  void create() throws InterruptedException {
    baton(
        "group create db --replication synchronous --promote-deadline 1m --catch-up-deadline 30s");
  }

  /** Gives the group the settings of the shipped file, which sets only {@code replication}. */
  PostgresGroup asShipped() throws InterruptedException {
    baton("group set db --unset promote-deadline --unset catch-up-deadline");
    baton("apply -f " + testbed.shell().home().resolve("recipes/postgres.yaml"));
    return this;
  }

  /** Waits until the status has all of these texts. */
  void awaitStatus(String... texts) {
    await()
        .pollInSameThread()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(baton("status db --ignore insecure")).contains(texts));
  }

  static void eventually(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(200))
        .atMost(TIMEOUT)
        .until(condition);
  }

  String baton(String arguments) throws InterruptedException {
    return testbed.shell().run("baton --timeout " + TIMEOUT.toSeconds() + "s " + arguments);
  }

  /** Returns a node without data, which is not started yet. */
  Node node(String id) {
    return node(id, Postgres.programs());
  }

  Node node(String id, Path programs) {
    return new Node(testbed.machine(id).withLocalMount(Path.of(LOCAL)), programs);
  }

  /** Starts a primary with these settings, and with the empty table {@code t}. */
  Node primary(String id, String... settings) {
    Node node = node(id).initdb(settings).start().awaitPrimary();
    node.sql("CREATE TABLE t (n int)");
    return node;
  }

  /** Starts an empty node, and waits until it is in sync. */
  Node replica(String id) {
    return node(id).start().awaitInSync();
  }

  void switchTo(Node target) throws InterruptedException {
    baton("switchover db --to " + target.id);
    target.awaitPrimary();
  }

  /** One member and its server. */
  final class Node {
    final String id;
    final Machine machine;
    Postgres server;
    boolean usesReleasedRecipe = Boolean.getBoolean("released.recipe");
    private SupervisorProcess supervisor;
    private List<String> command = List.of();
    private final List<String> options = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();

    private Node(Machine machine, Path programs) {
      this.machine = machine;
      id = machine.name();
      server = new Postgres(machine, "", programs);
      variables.putAll(server.credentials());
    }

    Node initdb(String... settings) {
      server.initdb("fsync = off").configure(settings);
      return this;
    }

    Node with(String variable, String value) {
      variables.put(variable, value);
      return this;
    }

    Node withOption(String option) {
      options.add(option);
      return this;
    }

    /** Replaces the server's arguments, which otherwise name its data, address and socket. */
    Node withArguments(String... arguments) {
      command =
          Stream.concat(server.plainCommand().stream().limit(1), Stream.of(arguments)).toList();
      return this;
    }

    Node start() {
      Member run =
          testbed
              .member("db", id)
              .from(OrdinaryUser.distribution())
              .launchedBy(OrdinaryUser.prefix("-all"))
              .variable("BATON_JAVA_HOME", System.getProperty("java.home"))
              .options(
                  "--recipe",
                  (usesReleasedRecipe ? shared + "/released/recipes/" : "") + "postgres")
              .options("--address", server.address())
              .options(options.toArray(String[]::new));
      variables.forEach(run::variable);
      supervisor = run.start(command.isEmpty() ? server.plainCommand() : command);
      return this;
    }

    boolean isRunning() {
      return supervisor != null && supervisor.isAlive();
    }

    /** Sends SIGTERM to {@code baton run}, and waits for its exit. */
    Node stop() {
      supervisor.supervisor().destroy();
      eventually(() -> !supervisor.isAlive());
      return this;
    }

    Node kill() {
      supervisor.killNode();
      return this;
    }

    /** Returns what the coordinators know about this copy. */
    Replica status() {
      return group().getReplication().getReplicasList().stream()
          .filter(replica -> replica.getMember().equals(id))
          .findFirst()
          .orElse(Replica.getDefaultInstance());
    }

    Node awaitPrimary() {
      eventually(() ->
          group().getLeasesList().stream()
                  .anyMatch(lease -> lease.getMember().equals(id) && lease.getStarted())
              && server.trySql("SELECT pg_is_in_recovery()").output().strip().equals("f"));
      return this;
    }

    Node awaitInSync() {
      eventually(() -> status().getInSync() && status().getFollowing() && server.responds());
      return this;
    }

    String sql(String statements) {
      return server.sql(statements).strip();
    }

    void awaitResult(String query, String expected) {
      eventually(() -> server.trySql(query).output().strip().equals(expected));
    }

    /** Starts a session that runs the statements one by one, and does not wait. */
    ChildProcess startSql(String... statements) {
      List<String> command = new ArrayList<>(server.client("psql", "-XwqAt"));
      Stream.of(statements).forEach(statement -> command.addAll(List.of("-c", statement)));
      return machine.start("psql", command);
    }

    /** Opens a session that lasts until the end of the test, and runs the statements in it. */
    Statement session(String statements) throws SQLException {
      Connection connection = DriverManager.getConnection(server.url() + "&socketTimeout=120");
      Statement session = testbed.closeAfterwards(connection).createStatement();
      session.execute(statements);
      return session;
    }

    /** Runs a script as the owner of the data, in the parent of the directory {@code data}. */
    String shell(String script) {
      Path programs = Path.of(server.plainCommand().get(0)).getParent();
      String start =
          "cd %s; PATH=%s:$PATH; export PGDATA=$PWD/data PGUSER=postgres PGHOST=$PWD PGPORT=%d\n"
              .formatted(server.directory(), programs, server.port());
      return machine.run(Server.unprivileged(List.of("bash", "-ec", start + script))).strip();
    }

    /** Returns the PID of the server's process that matches a condition on its activity. */
    String pidOf(String condition) {
      String query = "SELECT pid FROM pg_stat_activity WHERE " + condition;
      eventually(() -> !sql(query).isEmpty());
      return sql(query);
    }

    String log() {
      return machine.readLog("db." + id);
    }

    private Group group() {
      return testbed.operator().groups().get("db");
    }
  }
}
