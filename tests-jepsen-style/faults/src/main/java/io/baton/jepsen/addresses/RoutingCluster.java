package io.baton.jepsen.addresses;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A test cluster of three coordinators, a service that runs on two nodes under {@code baton run},
 * and the proxies that route to its active member.
 */
public final class RoutingCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * The group name in the shipped HAProxy configuration. The member ids below match that
   * configuration too.
   */
  private static final String GROUP = "jobs";

  private static final List<String> MEMBERS = List.of("node-a", "node-b");

  private final Path directory = TemporaryDirectories.create("baton-addresses.");
  private final ClusterPlan plan = ClusterPlan.of(3);
  private final LocalCluster cluster;
  private final GroupOperator group;
  private final Map<String, SupervisorProcess> nodes = new LinkedHashMap<>();
  private final Map<String, Integer> servicePorts = new LinkedHashMap<>();
  private final Map<String, Integer> rolePorts = new LinkedHashMap<>();
  private final List<ChildProcess> routingProcesses = new ArrayList<>();

  private RoutingCluster(IntFunction<List<String>> service) throws InterruptedException {
    cluster = LocalCluster.started(plan, directory);
    group = GroupOperator.create(cluster, GROUP, GroupSpec.getDefaultInstance());
    List<Integer> ports = FreePorts.free(2 * MEMBERS.size());
    for (int i = 0; i < MEMBERS.size(); i++) {
      servicePorts.put(MEMBERS.get(i), ports.get(2 * i));
      rolePorts.put(MEMBERS.get(i), ports.get(2 * i + 1));
      nodes.put(MEMBERS.get(i), start(MEMBERS.get(i), service));
    }
  }

  /**
   * Starts the coordinators, creates the group, and starts the service on both nodes.
   *
   * @param service given a port, returns the options for {@code baton run}, followed by {@code --}
   *     and the command of a service that listens on that port
   */
  public static RoutingCluster open(IntFunction<List<String>> service) throws InterruptedException {
    return new RoutingCluster(service);
  }

  private SupervisorProcess start(String member, IntFunction<List<String>> service) {
    int port = Objects.requireNonNull(servicePorts.get(member));
    List<String> options = new ArrayList<>(List.of(GROUP, "--endpoints", endpoints()));
    options.addAll(List.of("--member", member, "--address", "127.0.0.1:" + port));
    options.addAll(List.of("--http", "127.0.0.1:" + rolePorts.get(member)));
    options.addAll(service.apply(port));
    return SupervisorProcess.start(
        plan.home(),
        ProcessLocation.loopback(),
        member,
        options,
        directory.resolve(member + ".log"));
  }

  private String endpoints() {
    return String.join(",", cluster.endpoints());
  }

  // ------------------------------------------------------------------ routing

  /**
   * Starts routing to the active member with the given method, and returns the port for clients.
   * The routing processes are killed when this cluster is closed.
   */
  public int startRouting(RoutingMethod method) throws InterruptedException {
    int port = FreePorts.free(1).get(0);
    if (method == RoutingMethod.PROXY) {
      routingProcesses.add(startBaton(method, "proxy", GROUP, "--listen", "127.0.0.1:" + port));
    } else {
      Path socket = directory.resolve(method.name());
      routingProcesses.add(
          startProcess(
              method + ", HAProxy",
              List.of(haproxy(), "-db", "-f", configure(method, port, socket))));
      Await.until("HAProxy's socket", TIMEOUT, () -> Files.exists(socket));
      if (method == RoutingMethod.PUSHED) {
        routingProcesses.add(
            startBaton(method, "lb", "haproxy", GROUP, "--socket", socket.toString()));
      }
    }
    Await.until("the port of " + method, TIMEOUT, () -> isOpen(port));
    return port;
  }

  private static String haproxy() {
    return Files.isExecutable(Path.of("/usr/sbin/haproxy")) ? "/usr/sbin/haproxy" : "haproxy";
  }

  /**
   * Writes a copy of the shipped HAProxy configuration with this cluster's ports, and returns its
   * path.
   */
  private String configure(RoutingMethod method, int port, Path socket) {
    try {
      String text = Files.readString(plan.home().resolve("examples/haproxy.cfg"));
      text = text.replace("bind :8080", "bind 127.0.0.1:" + port);
      text = text.replace("/run/haproxy/baton.sock", socket.toString());
      for (String member : MEMBERS) {
        text =
            text.replaceAll(
                "server " + member + " \\S+ check port \\d+",
                "server "
                    + member
                    + " 127.0.0.1:"
                    + servicePorts.get(member)
                    + " check port "
                    + rolePorts.get(member));
      }
      Path file = directory.resolve(method.name() + ".cfg");
      Files.writeString(file, text);
      return file.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ChildProcess startBaton(RoutingMethod method, String... arguments) {
    List<String> commandLine =
        new ArrayList<>(List.of(plan.home().resolve("bin/baton").toString()));
    commandLine.addAll(List.of(arguments));
    commandLine.addAll(List.of("--endpoints", endpoints()));
    return startProcess(method + ", baton", commandLine);
  }

  private ChildProcess startProcess(String name, List<String> commandLine) {
    return ChildProcess.start(
        name,
        new ProcessBuilder(commandLine)
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(directory.resolve("ways.log").toFile())));
  }

  private static boolean isOpen(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  // ------------------------------------------------------------------ switchovers and faults

  /**
   * Blocks until one member is active and the other is ready to take over, and returns the active
   * member's id.
   */
  public String awaitActiveAndStandby() throws InterruptedException {
    Await.until("a standby", TIMEOUT, () -> MEMBERS.stream().allMatch(group::isReady));
    return Await.value("an active member", TIMEOUT, this::active);
  }

  /** Requests a switchover to the other member. */
  public void switchover() throws InterruptedException {
    String active = awaitActiveAndStandby();
    group.switchoverTo(MEMBERS.get(1 - MEMBERS.indexOf(active)));
  }

  /** Kills the service's processes on the given node, but not its supervisor or guard. */
  public void kill(String active) throws InterruptedException {
    List<ProcessHandle> node = Objects.requireNonNull(nodes.get(active)).node();
    ProcessHandle guard = Objects.requireNonNull(nodes.get(active)).guard();
    ProcessHandle supervisor = Objects.requireNonNull(nodes.get(active)).supervisor();
    node.stream()
        .filter(process -> !process.equals(guard) && !process.equals(supervisor))
        .forEach(ProcessHandle::destroyForcibly);
  }

  /**
   * Freezes every process of the given node until the other member is active, and then resumes
   * them.
   */
  public void freeze(String active) throws InterruptedException {
    List<ProcessHandle> node = Objects.requireNonNull(nodes.get(active)).node();
    Signals.send("STOP", node);
    try {
      Await.until(
          "another member to become active",
          TIMEOUT,
          () -> !active().orElse(active).equals(active));
    } finally {
      Signals.send("CONT", node);
    }
  }

  private Optional<String> active() {
    return group.actives().stream().findFirst();
  }

  /** Keeps the log files after {@link #close}, and returns their directory. */
  public Path keepFiles() {
    cluster.keepFiles();
    return directory;
  }

  @Override
  public void close() {
    routingProcesses.forEach(ChildProcess::kill9);
    nodes.values().forEach(SupervisorProcess::close);
    cluster.close();
  }
}
