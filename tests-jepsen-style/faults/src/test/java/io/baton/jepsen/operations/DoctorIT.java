package io.baton.jepsen.operations;

import static io.baton.jepsen.operations.Doctor.finding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.LoopbackNetwork;
import io.baton.jepsen.operations.Doctor.Finding;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Injects one process, machine or network fault after another into one cluster. Each is repaired
 * before the next. The test runs alone, because {@code baton doctor} reports a slow machine too.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires(Need.C_COMPILER)
@Isolated
final class DoctorIT {
  private static final String ENDPOINTS = "BATON_ENDPOINTS";

  private final LoopbackNetwork network = LoopbackNetwork.withProxies();
  @AutoClose private final Testbed testbed = new Testbed(directory -> network);
  private LocalCluster cluster;
  private Doctor doctor;

  @BeforeEach
  void prepareCluster() {
    testbed.keepFiles();
    List.of("n1", "n2", "n3").forEach(id -> testbed.machine(id).withShim());
    cluster = testbed.prepareCluster(ClusterPlan.of(3));
    doctor = new Doctor(testbed.shell());
  }

  @Test
  void diagnosesEachFault() throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    baton("group create web");
    String endpoints = String.join(",", cluster.endpoints());
    AgentRuntime runtime = testbed.closeAfterwards(new AgentRuntime(2));
    List<Agent> agents = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      agents.add(
          testbed.closeAfterwards(
              Agent.builder()
                  .runtime(runtime)
                  .endpoints(endpoints)
                  .group("web")
                  .member("m" + i)
                  .start()));
    }
    agents.forEach(agent -> agent.group().ready());
    doctor.expect(0);
    wrongClocks();
    slowAndFullDisks();
    blockedPorts();
    highLatencyAndShortTtls();
    groupWithoutMembers();
    wrongEndpoints(endpoints);
    differentSettings();
    lostCoordinators();
    doctor.expect(0);
    agents.forEach(Agent::close);
    removedCoordinator();
  }

  private void wrongClocks() {
    FaultRepair offset = testbed.machine("n2").shiftClock(Duration.ofSeconds(3));
    doctor.expect(10, finding("clock-offset", "n2", "NTP on n2"));
    awaitInStatus("the wall clock of n2");
    offset.repair();
    testbed.machine("n1").shim().rate(0.97);
    doctor.expect(10, finding("clock-rate", "n1", "limit the slew rate"));
    testbed.machine("n1").shim().reset();
  }

  private void slowAndFullDisks() throws InterruptedException {
    String id = cluster.id(follower());
    ShimControl disk = testbed.machine(id).shim();
    disk.fsyncDelay(Duration.ofMillis(120));
    doctor.expect(10, finding("disk-slow", id, "local SSD"));
    disk.reset();
    disk.freeSpace(400L << 20);
    doctor.expect(10, finding("disk-low", id, "free up disk space"));
    disk.freeSpace(200L << 20);
    doctor.expect(10, finding("disk-full", id, "free up disk space"));
    disk.reset();
  }

  private void blockedPorts() throws InterruptedException {
    int index = follower();
    String id = cluster.id(index);
    FaultRepair raft = network.block(network.coordinator(id).raftPort());
    doctor.expect(
        10,
        finding("peer-unreachable", id, "open the port"),
        finding("coordinator-down", id, cluster.raftAddress(index)));
    raft.repair();
    doctor.expect(0);

    id = cluster.id(follower());
    FaultRepair api = network.block(network.coordinator(id).apiPort());
    doctor.expect(
        10,
        finding("api-unreachable", id, "open the port"),
        finding("peer-unreachable", id, "open the port"));
    api.repair();
    FaultRepair http = network.block(network.coordinator(id).httpPort());
    doctor.expect(0, finding("http-unreachable", id, "open the port if probes"));
    http.repair();
  }

  private void highLatencyAndShortTtls() throws InterruptedException {
    Finding election = finding("election-tight", "", "set timing.election-timeout to");
    delayApiPorts(120);
    doctor.expect(10, election);
    awaitInStatus("unnecessary elections");
    baton("group set web --ttl 1s");
    doctor.expect(
        10,
        finding("ttl-tight", "web", "baton group set web --ttl"),
        finding("leases-extended", "", ""),
        election);
    delayApiPorts(0);
    doctor.expect(0);
    baton("group set web --ttl 5s");
  }

  private void delayApiPorts(long millis) {
    testbed.machines().all().forEach(each -> network.delay(each.location().apiPort(), millis));
  }

  private void groupWithoutMembers() throws InterruptedException {
    baton("group create lonely");
    doctor.expect(0, finding("group-unused", "lonely", "start a member of lonely"));
    baton("group delete lonely --yes");
  }

  private void wrongEndpoints(String endpoints) throws InterruptedException {
    String advice = ENDPOINTS + "=" + endpoints;
    String other;
    try (Testbed foreign = new Testbed()) {
      other = foreign.startCluster(1).apiAddress(0);
      doctor
          .with(ENDPOINTS, other + "," + endpoints)
          .expect(10, finding("endpoint-stale", other, advice));
    }
    doctor
        .with(ENDPOINTS, other + "," + endpoints)
        .expect(10, finding("endpoint-stale", other, advice));
    String http = cluster.httpAddress(0);
    doctor
        .with(ENDPOINTS, http)
        .expect(
            3,
            finding("nobody-answers", "", ENDPOINTS),
            finding("api-unreachable", http, "use the API port"));
  }

  private void differentSettings() throws InterruptedException {
    cluster.configure(2, List.of("--timing.election-timeout=400ms..800ms"));
    restart(2);
    doctor.expect(
        10,
        finding(
            "settings-differ",
            "timing.election-timeout",
            "set the same value on all coordinators"));
    awaitInStatus("timing.election-timeout differs");
    cluster.configure(2, List.of());
  }

  private void lostCoordinators() throws InterruptedException {
    Finding third = finding("coordinator-down", "n3", "restart it");
    cluster.kill9(2);
    doctor.expect(10, third);
    cluster.kill9(1);
    doctor.expect(
        4,
        finding("no-quorum", "", "restart the other coordinators"),
        finding("coordinator-down", "n2", "restart it"),
        third);
    cluster.startAll();
    cluster.awaitServing();
  }

  private void removedCoordinator() throws InterruptedException {
    int index = follower();
    baton("group delete web --yes");
    baton("coordinator remove " + cluster.id(index) + " --allow-shrink");
    doctor.expect(
        10,
        finding("even-number", "", "baton coordinator add"),
        finding("endpoint-stale", cluster.apiAddress(index), ENDPOINTS));
  }

  /** The cluster observes this fault by itself, too. */
  private void awaitInStatus(String text) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofSeconds(10))
        .atMost(Duration.ofMinutes(4))
        .untilAsserted(() -> assertThat(baton("status")).containsIgnoringWhitespaces(text));
  }

  private String baton(String arguments) throws InterruptedException {
    return testbed.shell().run("baton " + arguments + " --timeout 1m");
  }

  private int follower() throws InterruptedException {
    return (cluster.awaitLeader(Doctor.TIMEOUT) + 1) % cluster.size();
  }

  private void restart(int index) throws InterruptedException {
    var _ = cluster.terminate(index);
    cluster.start(index);
    cluster.awaitServing();
  }
}
