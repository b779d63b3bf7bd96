package io.baton.jepsen.net;

import io.baton.jepsen.machine.ProcessLocation;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A test network with one Linux network namespace per host, connected by a bridge in this process's
 * namespace. Partitions and packet loss use iptables, and a token bucket filter slows down a host's
 * outbound traffic.
 *
 * <p>This process must run in the sandbox of {@link Need#NAMESPACES}. Only one network can be open
 * at a time. Hosts reach each other by their addresses, which are in 10.77.0.0/16.
 */
public final class NamespaceNetwork implements TestNetwork {
  private static final String BRIDGE = "10.77.0.1";
  private static final int API_PORT = 7000;
  private static final int RAFT_PORT = 7002;
  private static final FaultRepair NO_REPAIR = () -> {};

  private final Map<String, String> hosts = new LinkedHashMap<>();
  private final Map<String, Integer> slowed = new HashMap<>();
  private int lastHostNumber;
  private long healCount;

  /** Creates a network with no hosts. */
  public NamespaceNetwork() {
    if (!Need.NAMESPACES.isMet()) {
      throw new IllegalStateException("the test must declare @Requires(Need.NAMESPACES)");
    }
    run("ip", "link", "add", "br0", "type", "bridge");
    run("ip", "addr", "add", BRIDGE + "/16", "dev", "br0");
    run("ip", "link", "set", "br0", "up");
  }

  private void createHost(String host) {
    lastHostNumber++;
    hosts.put(host, "10.77." + (1 + lastHostNumber / 256) + "." + lastHostNumber % 256);
    run("ip", "netns", "add", host);
    run("ip", "link", "add", port(host), "type", "veth", "peer", "name", "eth0", "netns", host);
    run("ip", "link", "set", port(host), "master", "br0", "up");
    runOnHost(host, "ip", "addr", "add", address(host) + "/16", "dev", "eth0");
    runOnHost(host, "ip", "link", "set", "lo", "up");
    runOnHost(host, "ip", "link", "set", "eth0", "up");
  }

  /** Returns the name of the host's interface on the bridge {@code br0}. */
  public synchronized String port(String host) {
    return "to-" + address(host);
  }

  private String address(String host) {
    return Objects.requireNonNull(hosts.get(host), host);
  }

  private static List<String> enter(String host) {
    return List.of("nsenter", "--net=/run/netns/" + host, "--");
  }

  @Override
  public Optional<Path> namespaceOf(String host) {
    return Optional.of(Path.of("/run/netns", host));
  }

  @Override
  public String kind() {
    return "network namespaces";
  }

  @Override
  public ProcessLocation coordinator(String host) {
    return location(host);
  }

  @Override
  public ProcessLocation agent(String host) {
    return location(host);
  }

  private synchronized ProcessLocation location(String host) {
    if (!hosts.containsKey(host)) {
      createHost(host);
    }
    String address = address(host);
    return new ProcessLocation(
        address,
        address,
        address,
        API_PORT,
        API_PORT + 1,
        RAFT_PORT,
        enter(host),
        Map.of(),
        List.of());
  }

  @Override
  public synchronized void remove(String host) {
    // The kernel removes a namespace's interfaces only after a delay, and not while it has sockets.
    run("ip", "link", "del", port(host));
    run("ip", "netns", "del", host);
    hosts.remove(host);
    slowed.remove(host);
  }

  @Override
  public String harnessHost() {
    return BRIDGE;
  }

  @Override
  public synchronized FaultRepair cut(String from, String to) {
    if (!hosts.containsKey(from) || !hosts.containsKey(to)) {
      return NO_REPAIR;
    }
    // The packets for a guest pass through a bridge in its host's namespace.
    return rules(
        to,
        List.of(
            List.of("INPUT", "-s", address(from), "-j", "DROP"),
            List.of("FORWARD", "-s", address(from), "-j", "DROP")));
  }

  @Override
  public synchronized FaultRepair cutPort(String from, String to, CoordinatorPort port) {
    if (!hosts.containsKey(from) || !hosts.containsKey(to)) {
      return NO_REPAIR;
    }
    String number = String.valueOf(port == CoordinatorPort.API ? API_PORT : RAFT_PORT);
    return rules(
        to,
        List.of(
            List.of("INPUT", "-s", address(from), "-p", "tcp", "--dport", number, "-j", "DROP")));
  }

  @Override
  public synchronized FaultRepair slow(String host) {
    if (!hosts.containsKey(host)) {
      return NO_REPAIR;
    }
    if (slowed.merge(host, 1, Integer::sum) == 1) {
      runOnHost(
          host, "tc", "qdisc", "add", "dev", "eth0", "root", "tbf", "rate", "200kbit", "burst",
          "4kb", "latency", "500ms");
    }
    return guardedRepair(host, () -> removeSlowdown(host));
  }

  private void removeSlowdown(String host) {
    if (slowed.merge(host, -1, Integer::sum) == 0) {
      runOnHost(host, "tc", "qdisc", "del", "dev", "eth0", "root");
    }
  }

  @Override
  public synchronized FaultRepair dropPackets(String host, int percent) {
    String share = String.valueOf(percent / 100.0);
    List<List<String>> rules = new ArrayList<>();
    for (String other : others(host)) {
      for (List<String> side : List.of(List.of("INPUT", "-s"), List.of("OUTPUT", "-d"))) {
        List<String> rule = new ArrayList<>(side);
        rule.add(address(other));
        rule.addAll(List.of("-m", "statistic", "--mode", "random", "--probability", share));
        rule.addAll(List.of("-j", "DROP"));
        rules.add(rule);
      }
    }
    return rules(host, rules);
  }

  /**
   * Rejects incoming TCP packets with a reset, because this process cannot close the sockets of
   * other processes.
   */
  @Override
  public synchronized FaultRepair reset(String host) {
    return rules(
        host,
        others(host).stream()
            .map(other ->
                List.of(
                    "INPUT",
                    "-p",
                    "tcp",
                    "-s",
                    address(other),
                    "-j",
                    "REJECT",
                    "--reject-with",
                    "tcp-reset"))
            .toList());
  }

  @Override
  public synchronized FaultRepair silence(String host) {
    if (!hosts.containsKey(host)) {
      return NO_REPAIR;
    }
    List<String> addresses = others(host).stream().map(this::address).toList();
    return rules(
        host,
        TcpConnection.list(enter(host)).stream()
            .filter(connection -> addresses.contains(connection.remoteAddress()))
            .flatMap(connection -> connection.dropRules().stream())
            .toList());
  }

  private List<String> others(String host) {
    return hosts.keySet().stream()
        .filter(other -> hosts.containsKey(host) && !other.equals(host))
        .toList();
  }

  /**
   * Adds iptables rules. Identical rules can be added several times, and each repair deletes one
   * copy.
   */
  private FaultRepair rules(String host, List<List<String>> rules) {
    rules.forEach(rule -> iptables(host, "-A", rule));
    return guardedRepair(host, () -> rules.forEach(rule -> iptables(host, "-D", rule)));
  }

  /**
   * Returns a repair that does nothing if the network has been healed or the host has been removed
   * in the meantime.
   */
  private FaultRepair guardedRepair(String host, Runnable repair) {
    long healCountAtStart = healCount;
    return FaultRepair.once(() -> {
      synchronized (this) {
        if (healCountAtStart == healCount && hosts.containsKey(host)) {
          repair.run();
        }
      }
    });
  }

  @Override
  public synchronized void heal() {
    healCount++;
    slowed.clear();
    for (String host : hosts.keySet()) {
      runOnHost(host, "iptables", "-w", "-F");
      runOnHost(host, "sh", "-c", "tc qdisc del dev eth0 root 2>/dev/null || true");
    }
  }

  private static void iptables(String host, String action, List<String> rule) {
    List<String> command = new ArrayList<>(List.of("iptables", "-w", action));
    command.addAll(rule);
    runOnHost(host, command.toArray(String[]::new));
  }

  private static void runOnHost(String host, String... command) {
    List<String> all = new ArrayList<>(enter(host));
    all.addAll(List.of(command));
    run(all.toArray(String[]::new));
  }

  private static void run(String... command) {
    Programs.run(Path.of("/"), List.of(command));
  }

  @Override
  public synchronized void close() {
    List.copyOf(hosts.keySet()).forEach(this::remove);
    run("ip", "link", "del", "br0");
  }
}
