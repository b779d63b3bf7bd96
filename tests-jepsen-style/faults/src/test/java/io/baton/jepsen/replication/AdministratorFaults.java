package io.baton.jepsen.replication;

import static io.baton.jepsen.replication.RandomFault.Effect.BRIEF;
import static io.baton.jepsen.replication.RandomFault.Effect.DISCARDS_COPY;
import static io.baton.jepsen.replication.RandomFault.Victim.ANY;
import static io.baton.jepsen.replication.RandomFault.Victim.PRIMARY;
import static io.baton.jepsen.replication.RandomFault.Victim.REPLICA;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.replication.RandomFault.Completion;
import io.baton.jepsen.replication.RandomFault.Effect;
import io.baton.jepsen.replication.RandomFault.Injected;
import io.baton.jepsen.replication.RandomFault.Victim;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/** The administrator's own commands. They run in the background, so that other faults hit them. */
final class AdministratorFaults {
  /** Each would stop a standby, or make it discard WAL. All are harmless on a standalone server. */
  private static final List<String> RECOVERY_SETTINGS =
      List.of(
          "recovery_min_apply_delay = '1h'",
          "recovery_target_time = '2001-01-01'",
          "recovery_target_action = 'shutdown'",
          "recovery_target_timeline = 'current'",
          "hot_standby = off",
          "primary_conninfo = 'host=127.0.0.1 port=1'",
          "primary_slot_name = 'another'");

  private final ProductionCluster production;
  private final DatabaseCluster cluster;
  private final Random random;
  private final Machine console;
  private int commands;
  private int recoveryChanges;
  private int limitChanges;

  AdministratorFaults(ProductionCluster production, Random random) {
    this.production = production;
    this.cluster = production.cluster;
    this.random = random;
    this.console = cluster.testbed.machine(cluster.name + "-console");
  }

  List<RandomFault> all() {
    List<RandomFault> faults = new ArrayList<>();
    for (Victim victim : List.of(PRIMARY, REPLICA)) {
      faults.add(
          new RandomFault("PG_CTL_RESTART", victim, BRIEF, n -> pgCtl(n, "shut down", "restart")));
      faults.add(new RandomFault("PG_CTL_STOP", victim, BRIEF, n -> pgCtl(n, "shut down", "stop")));
      faults.add(new RandomFault("PG_CTL_START", victim, BRIEF, this::startWithoutBaton));
      faults.add(
          new RandomFault("PG_CTL_RELOAD", victim, BRIEF, n -> pgCtl(n, "signaled", "reload")));
    }
    faults.addAll(
        List.of(
            new RandomFault(
                "PG_CTL_STOP_AND_START", ANY, BRIEF, n -> pgCtl(n, "shut down", "stop", "start")),
            new RandomFault(
                "PG_CTL_PROMOTE", PRIMARY, DISCARDS_COPY, n -> pgCtl(n, "promote", "promote")),
            new RandomFault(
                "PG_CTL_PROMOTE", REPLICA, DISCARDS_COPY, n -> pgCtl(n, "to promote", "promote")),
            new RandomFault("RECOVERY_SETTINGS", ANY, BRIEF, n -> changeRecoverySettings()),
            // Twice, so that the limit is both raised and lowered.
            new RandomFault("MAX_CONNECTIONS", ANY, BRIEF, n -> changeMaxConnections()),
            new RandomFault("MAX_CONNECTIONS", ANY, BRIEF, n -> changeMaxConnections()),
            new RandomFault(
                "RESTART_STANDBY", REPLICA, Effect.DEGRADING, this::restartDuringSavepoints),
            new RandomFault(
                "RECLONE",
                REPLICA,
                DISCARDS_COPY,
                n -> Injected.running(baton("reclone", n.machine().name()))),
            new RandomFault(
                "SWITCHOVER",
                REPLICA,
                BRIEF,
                n -> Injected.running(baton("switchover", "--to", n.machine().name())))));
    return faults;
  }

  /** Until the repair ends the transaction, the standby streams, but accepts no connections. */
  private Injected restartDuringSavepoints(Server standby) throws InterruptedException {
    String savepoints =
        "SAVEPOINT s; INSERT INTO numbers VALUES (-1 - floor(random() * 1e15));".repeat(100);
    List<Injected> transactions =
        cluster.others(standby).stream()
            .map(node -> Injected.whileOpen(node, savepoints + "CHECKPOINT"))
            .toList();
    boolean replayed =
        cluster.writer.next(FailoverManager.TTL, any -> true).isPresent()
            && onAllNodes(List.of("CHECKPOINT"));
    Completion restart = baton("restart", standby.machine().name());
    return new Injected(
        FaultRepair.all(transactions.stream().map(Injected::repair).toList()),
        () -> restart.await() && replayed);
  }

  /** The server stays behind when the repair starts Baton again. */
  private Injected startWithoutBaton(Server node) throws InterruptedException {
    FaultRepair startBaton = cluster.kill(node);
    boolean attempted = pgCtl(node, "to start", "start").completion().await();
    return new Injected(startBaton, () -> attempted);
  }

  /** Baton may make pg_ctl fail, so its output tells whether it has reached the server. */
  private Injected pgCtl(Server node, String expectedOutput, String... actions) {
    Postgres server = (Postgres) node;
    List<String> command = server.plainCommand();
    String listen = " -o '" + String.join(" ", command.subList(3, command.size())) + "'";
    String program = String.join(" ", server.program("pg_ctl", "-t20", "-D", "" + server.data()));
    StringBuilder script = new StringBuilder();
    for (String action : actions) {
      script.append(program + " " + action + (action.equals("start") ? listen : "") + "\n");
    }
    List<String> line = new ArrayList<>(List.of("env", "--default-signal"));
    production.setup.variables().forEach((name, value) -> line.add(name + "=" + value));
    line.addAll(List.of("sh", "-c", script.toString()));
    return Injected.running(
        start(node.machine(), line, (code, output) -> output.contains(expectedOutput)));
  }

  /** Changes all of the settings the first time, and later some of them. */
  private Injected changeRecoverySettings() {
    List<String> settings = new ArrayList<>(RECOVERY_SETTINGS);
    Collections.shuffle(settings, random);
    List<String> chosen =
        recoveryChanges++ == 0
            ? settings
            : settings.subList(0, 1 + random.nextInt(settings.size()));
    boolean changed = onAllNodes(chosen.stream().map(one -> "ALTER SYSTEM SET " + one).toList());
    Completion restart = baton("restart");
    return Injected.running(() -> {
      boolean restarted = restart.await();
      onAllNodes(chosen.stream().map(one -> "ALTER SYSTEM RESET " + one.split(" ", 2)[0]).toList());
      return changed && restarted;
    });
  }

  /**
   * Raises and lowers the limit in turn. It has taken effect if every node then shows the new
   * value.
   */
  private Injected changeMaxConnections() {
    int limit = (limitChanges++ % 2 == 0 ? 150 : 40) + random.nextInt(40);
    onAllNodes(List.of("ALTER SYSTEM SET max_connections = " + limit));
    Completion restart = baton("restart");
    return Injected.running(() ->
        restart.await()
            && production.nodes.stream()
                .allMatch(n -> n.trySql("SHOW max_connections").output().equals("" + limit)));
  }

  /** Runs the statements and a reload. Skips a node that fails, and then returns false. */
  private boolean onAllNodes(List<String> statements) {
    cluster.note(String.join("; ", statements));
    boolean everywhere = true;
    for (Postgres node : production.nodes) {
      try (PostgresClient client = new PostgresClient(node, FailoverManager.TTL)) {
        for (String statement : statements) {
          client.execute(statement);
        }
        client.execute("SELECT pg_reload_conf()");
      } catch (IOException e) {
        cluster.note("skipping " + node + ": " + e.getMessage());
        everywhere = false;
      }
    }
    return everywhere;
  }

  private Completion baton(String command, String... arguments) {
    String endpoints = String.join(",", cluster.testbed.cluster().endpoints());
    List<String> line = new ArrayList<>(List.of("env", "BATON_ENDPOINTS=" + endpoints));
    line.add(cluster.testbed.shell().home() + "/bin/baton");
    line.addAll(List.of("--timeout", "90s", command, cluster.name));
    line.addAll(List.of(arguments));
    return start(console, line, (code, output) -> code == 0);
  }

  private Completion start(
      Machine machine, List<String> command, BiPredicate<Integer, String> tookEffect) {
    String log = "command" + ++commands;
    ChildProcess child = machine.start(log, command);
    return () -> {
      if (!child.process().waitFor(DatabaseCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        child.kill9();
      }
      int code = child.awaitExit();
      String output = machine.readLog(log);
      cluster.note(log + " exited with " + code + ": " + output.lines().limit(12).toList());
      return tookEffect.test(code, output);
    };
  }
}
