package io.baton.jepsen.trials.doctor;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.doctor.DoctorRunner.Expected;
import io.baton.jepsen.trials.load.SteadyFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Injects process, machine and network faults into one cluster. */
final class MachineFaults {
  private static final String ENDPOINTS = "BATON_ENDPOINTS";
  private static final long MB = 1 << 20;

  private final FaultyCluster faulty;
  private final LocalCluster cluster;
  private final DoctorRunner doctor;
  private final TrialLog log;
  private final OperatorShell shell;

  MachineFaults(FaultyCluster faulty, DoctorRunner doctor, TrialLog log) {
    this.faulty = faulty;
    this.cluster = faulty.cluster();
    this.doctor = doctor;
    this.log = log;
    this.shell = OperatorShell.of(cluster);
  }

  /**
   * Runs all faults. Each is repaired before the next, which would otherwise have an extra finding.
   */
  void run(Path oldHome) throws InterruptedException {
    upgrade(oldHome);
    SteadyFleet fleet = new SteadyFleet(10, cluster.endpoints(), log);
    try (fleet) {
      doctor.expectHealthy("a healthy cluster", shell);
      clockFaults();
      diskFaults();
      portFaults();
      latencyFaults();
      endpointFaults();
      settingFaults();
      coordinatorLosses();
      doctor.expectHealthy("all faults are repaired", shell);
    }
    shrink();
  }

  private void upgrade(Path oldHome) throws InterruptedException {
    cluster.install(2, oldHome);
    cluster.startAll();
    cluster.awaitServing();
    doctor.expectFindings(
        "n3 runs the first release",
        shell,
        10,
        new Expected("versions-differ", "", "finish the upgrade"),
        new Expected("too-old", "n3", "upgrade n3"));
    String list = runCommand("baton coordinator list");
    log.print("%s", list.stripTrailing().indent(4));
    if (list.lines()
        .noneMatch(line -> line.startsWith("n3 ") && line.endsWith(" 0.1.0-SNAPSHOT"))) {
      log.recordViolation("coordinator list does not show the version of n3");
    }
    cluster.install(2, ClusterPlan.of(1).home());
    restart(2);
    doctor.expectFindings(
        "the feature level was not raised",
        shell,
        0,
        new Expected("level-raisable", "", "baton cluster raise-level"));
    runCommand("baton cluster raise-level");
  }

  private void clockFaults() throws InterruptedException {
    faulty.shim(1).wallOffset(Duration.ofSeconds(3));
    doctor.expectFindings(
        "a wall clock is 3 s ahead", shell, 10, new Expected("clock-offset", "n2", "NTP on n2"));
    faulty.shim(1).reset();
    faulty.shim(0).rate(0.97);
    doctor.expectFindings(
        "a monotonic clock is 3 % slow",
        shell, 10, new Expected("clock-rate", "n1", "limit the slew rate"));
    faulty.shim(0).reset();
  }

  private void diskFaults() throws InterruptedException {
    int index = follower();
    String id = cluster.id(index);
    ShimControl disk = faulty.shim(index);
    disk.fsyncDelay(Duration.ofMillis(120));
    doctor.expectFindings(
        "an fsync takes 120 ms", shell, 10, new Expected("disk-slow", id, "local SSD"));
    disk.reset();
    disk.freeSpace(400 * MB);
    doctor.expectFindings(
        "400 MB are free", shell, 10, new Expected("disk-low", id, "free up disk space"));
    disk.freeSpace(200 * MB);
    doctor.expectFindings(
        "200 MB are free", shell, 10, new Expected("disk-full", id, "free up disk space"));
    disk.reset();
  }

  private void portFaults() throws InterruptedException {
    int index = follower();
    String id = cluster.id(index);
    ProcessLocation location = faulty.location(index);
    faulty.block(location.raftPort());
    doctor.expectFindings(
        "a Raft port is blocked",
        shell,
        10,
        new Expected("raft-unreachable", id, "open the port"),
        new Expected("coordinator-unheard", id, cluster.raftAddress(index)));
    faulty.open(location.raftPort());
    doctor.expectHealthy("the port is open again", shell);
    index = follower();
    id = cluster.id(index);
    location = faulty.location(index);
    faulty.block(location.apiPort());
    doctor.expectFindings(
        "an API port is blocked",
        shell,
        10,
        new Expected("api-unreachable", id, "open the port"),
        new Expected("peer-unreachable", id, "open the port"));
    faulty.open(location.apiPort());
    faulty.block(location.httpPort());
    doctor.expectFindings(
        "an HTTP port is blocked",
        shell,
        0,
        new Expected("http-unreachable", id, "open the port if probes"));
    faulty.open(location.httpPort());
  }

  private void latencyFaults() throws InterruptedException {
    Expected electionTight = new Expected("election-tight", "", "set timing.election-timeout to");
    Expected unsafe = new Expected("ttl-unsafe", "web-0", "baton group set web-0 --ttl 3.5s");
    faulty.delay(120);
    doctor.expectFindings("round trips take 240 ms", shell, 10, electionTight);
    runCommand("baton group set web-0 --ttl 1s");
    doctor.expectFindings(
        "a TTL of 1 s with such round trips",
        shell,
        10,
        new Expected("ttl-tight", "web-0", "baton group set web-0 --ttl"),
        electionTight,
        unsafe);
    faulty.delay(0);
    doctor.expectFindings("a TTL is below the safe TTL", shell, 10, unsafe);
    runCommand("baton group set web-0 --ttl 5s");
    runCommand("baton group create lonely");
    doctor.expectFindings(
        "a group has no member",
        shell,
        11,
        new Expected("no-active", "lonely", "baton status lonely"));
    runCommand("baton group delete lonely --yes");
  }

  private void endpointFaults() throws InterruptedException {
    String all = String.join(",", cluster.endpoints());
    String advice = ENDPOINTS + "=" + all;
    String other;
    try (LocalCluster foreign = LocalCluster.started(ClusterPlan.of(1))) {
      other = foreign.apiAddress(0);
      doctor.expectFindings(
          "an endpoint belongs to another cluster",
          shell.with(ENDPOINTS, other + "," + all),
          10,
          new Expected("endpoint-foreign", other, advice));
    }
    doctor.expectFindings(
        "an endpoint no longer exists",
        shell.with(ENDPOINTS, other + "," + all),
        10,
        new Expected("endpoint-stale", other, advice));
    String http = cluster.httpAddress(0);
    doctor.expectFindings(
        "the only endpoint is an HTTP port",
        shell.with(ENDPOINTS, http),
        3,
        new Expected("nobody-answers", "", ENDPOINTS),
        new Expected("api-unreachable", http, "use the API port"));
  }

  private void settingFaults() throws InterruptedException {
    cluster.configure(2, List.of("--timing.election-timeout=400ms..800ms"));
    restart(2);
    doctor.expectFindings(
        "one coordinator has different election timeouts",
        shell,
        10,
        new Expected(
            "settings-differ",
            "timing.election-timeout",
            "set the same value on all coordinators"));
    cluster.configure(2, List.of());
  }

  private void coordinatorLosses() throws InterruptedException {
    Expected third = new Expected("coordinator-down", "n3", "restart it");
    cluster.kill9(2);
    doctor.expectFindings("a coordinator is killed", shell, 10, third);
    cluster.kill9(1);
    doctor.expectFindings(
        "a second coordinator is killed",
        shell,
        4,
        new Expected("no-quorum", "", "restart the other coordinators"),
        new Expected("coordinator-down", "n2", "restart it"),
        third);
    cluster.startAll();
    cluster.awaitServing();
  }

  private void shrink() throws InterruptedException {
    int index = follower();
    runCommand("baton group delete web-0 --yes");
    runCommand("baton coordinator remove " + cluster.id(index) + " --allow-shrink");
    doctor.expectFindings(
        "one of three coordinators was removed, but is still among the endpoints",
        shell,
        10,
        new Expected("even-number", "", "baton coordinator add"),
        new Expected("endpoint-stale", cluster.apiAddress(index), ENDPOINTS));
  }

  private String runCommand(String line) throws InterruptedException {
    return shell.run(line + " --timeout 1m");
  }

  private int follower() throws InterruptedException {
    return (cluster.awaitLeader(TrialCluster.TIMEOUT) + 1) % cluster.size();
  }

  private void restart(int index) throws InterruptedException {
    var unused = cluster.terminate(index);
    cluster.start(index);
    cluster.awaitServing();
  }
}
