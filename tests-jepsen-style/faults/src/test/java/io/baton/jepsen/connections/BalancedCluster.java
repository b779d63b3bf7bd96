package io.baton.jepsen.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.coordinators.MutualTls;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Haproxy;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Three coordinators with mutual TLS, which a machine of members reaches only through HAProxy.
 * HAProxy has the manual's configuration once for each algorithm.
 */
final class BalancedCluster {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration TWO_TTLS = Duration.ofSeconds(10);
  private static final List<String> ALGORITHMS =
      List.of("roundrobin", "leastconn", "source", "backup");

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final Machine members;
  private final Haproxy haproxy;
  private int rounds;

  BalancedCluster(Testbed testbed, UnaryOperator<Machine> setup) throws InterruptedException {
    this.testbed = testbed;
    cluster = testbed.prepareCluster(ClusterPlan.of(3), setup);
    members = testbed.machine("members");
    haproxy = new Haproxy(testbed.machine("balancer"));
    MutualTls.require(testbed, haproxy.machine().address());
    members.partitionFrom(coordinators());
    cluster.startAll();
    cluster.awaitLeader(TIMEOUT);
    cluster.awaitServing();
    MutualTls.admitMembers(testbed);
    ALGORITHMS.forEach(algorithm -> haproxy.configure(configuration(algorithm)));
    haproxy.start();
  }

  private String configuration(String algorithm) {
    String text =
        Manual.block("operations/coordinators.md", "One address for all coordinators", "haproxy")
            .replace("bind :7000", "bind :" + port(algorithm))
            .replaceAll("\\b(baton|routable|running)(?=[ )\n])(?<!/routable)", "$1-" + algorithm);
    assertThat(text).contains("balance roundrobin");
    if (!algorithm.equals("backup")) {
      text = text.replaceFirst("balance roundrobin", "balance " + algorithm);
    }
    for (int i = 0; i < 3; i++) {
      String server = cluster.apiAddress(i);
      String placeholder = "10.0.0." + (i + 1) + ":7000";
      String backup = algorithm.equals("backup") && i > 0 ? " backup" : "";
      text = text.replaceFirst(placeholder, server + backup).replace(placeholder, server);
    }
    return text;
  }

  /** The balancer has a machine of its own, so all of its ports are free. */
  private int port(String algorithm) {
    return haproxy.port() + ALGORITHMS.indexOf(algorithm);
  }

  List<Machine> coordinators() {
    return IntStream.range(0, 3).mapToObj(i -> testbed.machine(cluster.id(i))).toList();
  }

  List<Machine> otherThan(Machine coordinator) {
    return coordinators().stream().filter(other -> !other.equals(coordinator)).toList();
  }

  FaultRepair blockApiPort(Machine coordinator) {
    return coordinator.drop("INPUT -p tcp --dport 7000");
  }

  /** Returns the coordinators that pass the manual's check. */
  List<Machine> routable() {
    return passing("/routable");
  }

  List<Machine> ready() {
    return passing("/ready");
  }

  private List<Machine> passing(String check) {
    return IntStream.range(0, 3)
        .filter(i -> Nginx.get("http://" + cluster.httpAddress(i) + check).isPresent())
        .mapToObj(coordinators()::get)
        .toList();
  }

  /** Returns what {@code baton status} prints through the balancer, even if it fails. */
  String status() {
    return members.run(
        "BATON_CREDENTIALS=%s BATON_ENDPOINTS=%s %s/bin/baton status --timeout 3s 2>&1 || true"
            .formatted(
                testbed.directory().resolve("admin"), haproxy.address(), ClusterPlan.of(1).home()));
  }

  void assertCostsNoRole(String name, Supplier<FaultRepair> fault) {
    assertCostsNoRole(name, fault, () -> {});
  }

  /**
   * Checks that one holder per algorithm works on for two TTLs of a fault. The holders are new,
   * because an earlier fault would have left them with connections to other coordinators.
   *
   * @param check runs at the end of the fault
   */
  void assertCostsNoRole(String name, Supplier<FaultRepair> fault, Runnable check) {
    await().atMost(TIMEOUT).during(Duration.ofSeconds(2)).until(() -> routable().size() == 3);
    String log = "round-" + ++rounds;
    List<String> arguments = new ArrayList<>();
    for (String algorithm : ALGORITHMS) {
      String group = algorithm + "-" + rounds;
      testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(5_000).build());
      arguments.add(group + "=" + haproxy.machine().address() + ":" + port(algorithm));
    }
    String credentials = "-D" + Credentials.PROPERTY + "=" + testbed.directory().resolve("member");
    members.start(
        log,
        members.java(List.of(credentials), WorkersMain.class, arguments.toArray(String[]::new)));
    await().atMost(TIMEOUT).until(() -> lines(log, " works").size() == ALGORITHMS.size());

    FaultRepair repair = fault.get();
    await().during(TWO_TTLS).atMost(TIMEOUT).until(() -> true);
    check.run();

    System.out.println(name + ": " + lines(log, " ms left"));
    assertThat(lines(log, " has stopped")).as("%s; HAProxy:%n%s", name, haproxy.log()).isEmpty();
    members.killAll();
    repair.repair();
  }

  private List<String> lines(String log, String end) {
    return members.readLog(log).lines().filter(line -> line.endsWith(end)).toList();
  }
}
