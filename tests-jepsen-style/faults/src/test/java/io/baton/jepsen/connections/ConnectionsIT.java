package io.baton.jepsen.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.coordinators.MutualTls;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that members, watches and the CLI keep working while some paths to the coordinators are
 * broken. {@code -Dclient.home} selects another distribution for the members and watches.
 */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires({Need.NAMESPACES, Need.C_COMPILER})
@WithTestbed
final class ConnectionsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("seconds", 120));
  private static final Duration TWO_TTLS = Duration.ofSeconds(10);

  private final Testbed testbed;
  private final Machine client;
  private final String balancerHost;
  private final List<String> options = new ArrayList<>();

  ConnectionsIT(Testbed testbed) {
    this.testbed = testbed;
    client = testbed.machine("a");
    balancerHost = testbed.machines().network().harnessHost();
    options.add("-Djdk.net.hosts.file=" + client.write("hosts", balancerHost + " baton.test\n"));
    options.addAll(List.of("-Dsun.net.inetaddr.ttl=0", "-Dsun.net.inetaddr.negative.ttl=0"));
  }

  @Test
  void aHolderThatCannotReachTheLeaderKeepsItsRoleAndIsReported() throws Exception {
    LocalCluster cluster = testbed.startCluster(3);
    startHolder("web", String.join(",", cluster.endpoints()));
    // A leader that hears no released agent at all would step down.
    testbed.member("web", "standby").startReady(List.of("sleep", "600"));
    int leader = cluster.awaitLeader(TIMEOUT);

    FaultRepair cut = client.partitionFrom(List.of(coordinator(leader)));
    assertStaysActive("web");
    await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> brokenPaths() == 1);
    assertThat(testbed.shell().run("baton status"))
        .contains("m of web cannot reach " + cluster.id(leader));

    cut.repair();
    await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> brokenPaths() == 0);
    assertStaysActive("web");
  }

  @Test
  void aNameWhoseFirstAddressHangsLeadsToAnotherCoordinator() throws Exception {
    LocalCluster cluster = testbed.startCluster(3);
    int follower = (cluster.awaitLeader(TIMEOUT) + 1) % 3;
    StringBuilder hosts = new StringBuilder();
    for (int i = 0; i < 3; i++) {
      hosts.append(coordinator((follower + i) % 3).address()).append(" baton.test\n");
    }
    client.write("hosts", hosts.toString());
    coordinator(follower).freeze();

    startHolder("web", "baton.test:" + HostPort.parse(cluster.apiAddress(follower)).port());
  }

  @Test
  void aWatchDiscoversCoordinatorsAndReportsAnOutage() throws Exception {
    LocalCluster cluster = testbed.startCluster(3);
    start("watch", cluster.apiAddress(0), "web");
    awaitLine("web", "> exists false");
    await().atMost(TIMEOUT).until(() -> connectedPorts().size() == 3);

    cluster.kill9(0);
    createGroup("web");
    awaitLine("web", "> exists true");

    FaultRepair cut = client.isolate();
    awaitLine("web", "> connected false");
    awaitLine("web", "has no current view");
    cut.repair();
    awaitLine("web", "> connected true");
  }

  @Test
  void aWatchReconnectsWhileDnsIsDown() throws Exception {
    TcpBalancer balancer = onlyThrough(testbed.startCluster(1).harnessEndpoints());
    start("watch", "baton.test:" + balancer.port(), "web");
    awaitLine("web", "> exists false");

    client.write("hosts", "");
    testbed.cluster().kill9(0);
    testbed.cluster().start(0);
    createGroup("web");

    awaitLine("web", "> exists true");
  }

  @Test
  void everythingWorksThroughOneAddressWithMutualTls() throws Exception {
    LocalCluster cluster = startSecuredCluster();
    int leader = cluster.awaitLeader(TIMEOUT);
    TcpBalancer forwarded = onlyThrough(List.of(cluster.harnessAddress((leader + 1) % 3)));
    TcpBalancer balancer = onlyThrough(cluster.harnessEndpoints());
    startHolder("forwarded", "baton.test:" + forwarded.port());
    startHolder("web", "baton.test:" + balancer.port());
    start("watch", "baton.test:" + balancer.port(), "later");
    String baton =
        "BATON_CREDENTIALS=%s BATON_ENDPOINTS=%s:%d %s/bin/baton "
            .formatted(
                testbed.directory().resolve("admin"),
                balancerHost,
                forwarded.port(),
                ClusterPlan.of(1).home());
    client.run(baton + "group create later --timeout 1m");
    assertThat(client.run(baton + "status --timeout 1m"))
        .contains("later")
        .doesNotContain("does not respond");
    assertThat(client.run(baton + "doctor --timeout 3s || true"))
        .contains("3 of 3 running, leader")
        .doesNotContain("unreachable", "does not respond", "BATON_ENDPOINTS");
    awaitLine("later", "> exists true");

    dropConnections();
    assertStaysActive("web", "forwarded");
    coordinator(leader).freeze();
    assertStaysActive("web", "forwarded");
  }

  @Test
  void stalledDisksCauseNoHandshakes() throws Exception {
    LocalCluster cluster = testbed.prepareCluster(ClusterPlan.of(3), Machine::withShim);
    cluster.startAll();
    cluster.awaitServing();
    TcpBalancer balancer = onlyThrough(cluster.harnessEndpoints());
    startHolder("web", "baton.test:" + balancer.port());
    assertStaysActive("web");
    assertThat(connectedPorts()).as("one connection per coordinator").hasSize(3);
    int before = balancer.accepted();

    List<FaultRepair> stalls = Stream.of(0, 1, 2).map(i -> coordinator(i).stallDisk()).toList();
    assertStaysActive("web");
    assertStaysActive("web");
    stalls.forEach(FaultRepair::repair);

    assertThat(balancer.accepted()).isEqualTo(before);
  }

  private LocalCluster startSecuredCluster() throws InterruptedException {
    LocalCluster cluster = testbed.prepareCluster(ClusterPlan.of(3));
    MutualTls.require(testbed, "baton.test", balancerHost);
    cluster.startAll();
    cluster.awaitLeader(Duration.ofMinutes(4));
    cluster.awaitServing();
    options.add("-D" + Credentials.PROPERTY + "=" + MutualTls.admitMembers(testbed));
    return cluster;
  }

  private TcpBalancer onlyThrough(List<String> backends) throws IOException {
    client.isolate();
    return testbed.closeAfterwards(new TcpBalancer(balancerHost, backends));
  }

  private Machine coordinator(int index) {
    return testbed.machine(testbed.cluster().id(index));
  }

  private int brokenPaths() {
    return testbed.operator().status().getBrokenPathsCount();
  }

  private List<String> connectedPorts() {
    return client
        .run("ss -Htn state established | awk '{sub(/.*:/, \"\", $3); print $3}'")
        .lines()
        .toList();
  }

  private void dropConnections() {
    List<String> ports = connectedPorts();
    assertThat(ports).isNotEmpty();
    client.drop("INPUT -p tcp -m multiport --dports " + String.join(",", ports));
    client.drop("OUTPUT -p tcp -m multiport --sports " + String.join(",", ports));
  }

  private void createGroup(String group) {
    testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(5_000).build());
  }

  private void startHolder(String group, String endpoints) throws URISyntaxException {
    createGroup(group);
    start("member", endpoints, group);
    awaitLine(group, "> active");
  }

  private void start(String kind, String endpoints, String group) throws URISyntaxException {
    List<String> line =
        new ArrayList<>(client.java(options, ClientMain.class, kind, endpoints, group));
    Path classes =
        Path.of(ClientMain.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String home = System.getProperty("client.home", ClusterPlan.of(1).home().toString());
    line.set(line.indexOf("-cp") + 1, classes + ":" + home + "/lib/*");
    line.add(1, "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider");
    client.start(group, line);
  }

  private void awaitLine(String group, String text) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(client.readLog(group)).contains(text));
  }

  private void assertStaysActive(String... groups) {
    await()
        .during(TWO_TTLS)
        .atMost(TIMEOUT)
        .failFast(() ->
            Stream.of(groups)
                .forEach(group -> assertThat(client.readLog(group)).doesNotContain("> passive")))
        .until(() -> true);
  }
}
