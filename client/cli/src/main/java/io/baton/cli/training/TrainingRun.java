package io.baton.cli.training;

import io.baton.agent.Agent;
import io.baton.cli.Main;
import io.baton.cli.output.ProcessStreams;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Loads the classes that belong in the AppCDS archive. It runs the CLI and a member in this JVM,
 * and two coordinators and a supervisor in {@linkplain TrainingProcess child processes}. The
 * coordinators listen on free loopback ports, and accept only certificates from a CA that is
 * created for this run.
 *
 * <p>The launcher's {@code lib/archive.sh} starts this program in an empty working directory, with
 * {@code BATON_CREDENTIALS=admin} as its only setting, and has the JVM record the loaded classes.
 *
 * <p>A committed list of classes would go stale with every rename. One that the build records would
 * depend on thread timing, so releases would not be reproducible.
 */
public final class TrainingRun {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);

  /** Ends only a run that hangs. On a busy machine, the steps add up to several minutes. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final int PORTS = 6;
  private static final String CONFIGURATION =
      """
      cluster: training
      tls: {ca: coordinator-all/ca.crt, cert: coordinator-all/tls.crt, key: coordinator-all/tls.key}
      coordinators:
        - {id: n1, api: "%s", http: "%s", raft: "%s"}
        - {id: n2, api: "%s", http: "%s", raft: "%s"}
      """;

  private static final List<String> SERVER_OPTIONS =
      List.of(
          "-Dio.grpc.netty.shaded.io.netty.transport.noNative=false",
          "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider");

  private TrainingRun() {}

  /**
   * Exits with 0 if every step succeeded. Otherwise, the last line of standard error is the reason.
   * The only argument is the coordinator's main class, on which the CLI has no compile-time
   * dependency.
   */
  public static void main(String[] arguments) {
    FutureTask<Object> training = inBackground(() -> train(arguments[0]));
    try {
      training.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      Runtime.getRuntime().halt(0);
    } catch (Exception e) {
      System.err.println(
          e instanceof ExecutionException
              ? e.getMessage()
              : "it did not finish within " + TIMEOUT.toMinutes() + " minutes");
      Runtime.getRuntime().halt(1);
    }
  }

  private static boolean train(String serverClass) throws Exception {
    cli("certs init");
    cli("certs issue coordinator-all --host " + LOOPBACK);
    cli("certs issue admin");
    List<String> addresses = freeAddresses();
    Files.writeString(Path.of("baton.yaml"), CONFIGURATION.formatted(addresses.toArray()));
    TrainingProcess servers =
        TrainingProcess.start("server", SERVER_OPTIONS, serverClass, flags("n1"), flags("n2"));
    try {
      String endpoints = addresses.get(0) + "," + addresses.get(3);
      cli("cluster bootstrap --timeout 1m --endpoints " + endpoints);
      servers.awaitMainMethods();
      runClients(endpoints);
    } finally {
      servers.stop();
    }
    return true;
  }

  private static void runClients(String endpoints) throws IOException, InterruptedException {
    String options = " --timeout 1m --endpoints " + endpoints;
    // All clients share one certificate, and an admin cannot be a member.
    cli("access disable" + options);
    cli("group create jobs" + options);
    Agent first = join(endpoints, "a");
    awaitActive(first);
    Agent second = join(endpoints, "b");
    for (String query : List.of("status", "members jobs", "history jobs", "leases -o json")) {
      cli(query + options);
    }
    first.close();
    awaitActive(second);
    second.close();
    // The coordinators reject this request, but it loads the classes for plaintext on both sides.
    var withoutCredentials = new ProcessStreams(System.out, System.err, System.in, false, Map.of());
    var _ = new Main(withoutCredentials).run("status", "--endpoints", endpoints);
    if (System.getProperty("os.name").equals("Linux")) {
      runSupervisor("supervisor", "run jobs --member c --settle-time 0s" + options);
      runSupervisor("lock", "lock jobs training" + options);
      runSupervisor("once", "once jobs job --every 1h" + options);
    }
  }

  /** A failure is ignored, because the other archives are useful where no supervisor can run. */
  private static void runSupervisor(String name, String line)
      throws IOException, InterruptedException {
    String guardList = name.equals("supervisor") ? "guard.classes" : "/dev/null";
    TrainingProcess.start(
            name,
            List.of(
                "-Dbaton.guard.option=-XX:DumpLoadedClassList=" + guardList,
                "-Dio.grpc.netty.shaded.io.netty.allocator.type=unpooled"),
            Main.class.getName(),
            line + " -- /bin/sh -c echo")
        .awaitExit();
  }

  static FutureTask<Object> inBackground(Callable<Object> work) {
    FutureTask<Object> task = new FutureTask<>(work);
    new Thread(task, "baton-training").start();
    return task;
  }

  private static String flags(String id) {
    return "--config=baton.yaml --node.id=" + id + " --node.data-dir=" + id;
  }

  private static Agent join(String endpoints, String member) {
    Agent agent =
        Agent.builder()
            .endpoints(endpoints)
            .crashWitness(false)
            .group("jobs")
            .member(member)
            .start();
    agent.group().ready();
    return agent;
  }

  private static void awaitActive(Agent agent) throws InterruptedException {
    if (agent.group().awaitActive(JOIN_TIMEOUT).isEmpty()) {
      throw new IllegalStateException("a member did not become active in time");
    }
  }

  private static void cli(String line) {
    int exitCode = new Main(ProcessStreams.ofThisProcess()).run(line.split(" ", -1));
    if (exitCode != 0) {
      throw new IllegalStateException("'baton " + line + "' exited with " + exitCode);
    }
  }

  /** Keeps all sockets open until the last one is bound, so that the ports are distinct. */
  private static List<String> freeAddresses() throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    while (sockets.size() < PORTS) {
      sockets.add(new ServerSocket(0, 1, InetAddress.getAllByName(LOOPBACK)[0]));
    }
    for (ServerSocket socket : sockets) {
      socket.close();
    }
    return sockets.stream().map(socket -> LOOPBACK + ":" + socket.getLocalPort()).toList();
  }
}
