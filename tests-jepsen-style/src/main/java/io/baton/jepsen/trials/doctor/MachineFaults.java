package io.baton.jepsen.trials.doctor;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.ProcessLocation;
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
  private final TrialLog transcript;
  private final OperatorShell console;

  MachineFaults(FaultyCluster faulty, DoctorRunner doctor, TrialLog transcript) {
    this.faulty = faulty;
    this.cluster = faulty.cluster();
    this.doctor = doctor;
    this.transcript = transcript;
    this.console = OperatorShell.of(cluster);
  }

  /**
   * Runs all faults. Each is repaired before the next, which would otherwise have an extra finding.
   */
  void run(Path oldHome) throws InterruptedException {
    upgrade(oldHome);
    SteadyFleet crowd = new SteadyFleet(10, cluster.endpoints(), transcript);
    try (crowd) {
      doctor.healthy("a healthy cluster", console);
      clocks();
      disks();
      ports();
      roundTrips();
      endpoints();
      settings();
      losses();
      doctor.healthy("all faults are repaired", console);
    }
    shrink();
  }

  private void upgrade(Path oldHome) throws InterruptedException {
    cluster.install(2, oldHome);
    cluster.startAll();
    cluster.awaitServing();
    doctor.fault(
        "n3 runs the first release",
        console,
        10,
        new Expected("versions-differ", "", "finish the upgrade"),
        new Expected("too-old", "n3", "upgrade n3"));
    String list = type("baton coordinator list");
    transcript.say("%s", list.stripTrailing().indent(4));
    if (list.lines()
        .noneMatch(line -> line.startsWith("n3 ") && line.endsWith(" 0.1.0-SNAPSHOT"))) {
      transcript.broken("coordinator list does not show the version of n3");
    }
    cluster.install(2, ClusterPlan.of(1).home());
    restart(2);
    doctor.fault(
        "the feature level was not raised",
        console,
        0,
        new Expected("level-raisable", "", "baton cluster raise-level"));
    type("baton cluster raise-level");
  }

  private void clocks() throws InterruptedException {
    faulty.shim(1).wallOffset(Duration.ofSeconds(3));
    doctor.fault(
        "a wall clock is 3 s ahead", console, 10, new Expected("clock-offset", "n2", "NTP on n2"));
    faulty.shim(1).reset();
    faulty.shim(0).rate(0.97);
    doctor.fault(
        "a monotonic clock is 3 % slow",
        console, 10, new Expected("clock-rate", "n1", "limit the slew rate"));
    faulty.shim(0).reset();
  }

  private void disks() throws InterruptedException {
    int index = follower();
    String id = cluster.id(index);
    ShimControl disk = faulty.shim(index);
    disk.fsyncDelay(Duration.ofMillis(120));
    doctor.fault("an fsync takes 120 ms", console, 10, new Expected("disk-slow", id, "local SSD"));
    disk.reset();
    disk.freeSpace(400 * MB);
    doctor.fault(
        "400 MB are free", console, 10, new Expected("disk-low", id, "free up disk space"));
    disk.freeSpace(200 * MB);
    doctor.fault(
        "200 MB are free", console, 10, new Expected("disk-full", id, "free up disk space"));
    disk.reset();
  }

  private void ports() throws InterruptedException {
    int index = follower();
    String id = cluster.id(index);
    ProcessLocation site = faulty.site(index);
    faulty.shut(site.raftPort());
    doctor.fault(
        "a Raft port is blocked",
        console,
        10,
        new Expected("raft-unreachable", id, "open the port"),
        new Expected("coordinator-unheard", id, cluster.raftAddress(index)));
    faulty.open(site.raftPort());
    doctor.healthy("the port is open again", console);
    index = follower();
    id = cluster.id(index);
    site = faulty.site(index);
    faulty.shut(site.apiPort());
    doctor.fault(
        "an API port is blocked",
        console,
        10,
        new Expected("api-unreachable", id, "open the port"),
        new Expected("peer-unreachable", id, "open the port"));
    faulty.open(site.apiPort());
    faulty.shut(site.httpPort());
    doctor.fault(
        "an HTTP port is blocked",
        console,
        0,
        new Expected("http-unreachable", id, "open the port if probes"));
    faulty.open(site.httpPort());
  }

  private void roundTrips() throws InterruptedException {
    Expected far = new Expected("election-tight", "", "set timing.election-timeout to");
    Expected unsafe = new Expected("ttl-unsafe", "web-0", "baton group set web-0 --ttl 3.5s");
    faulty.delay(120);
    doctor.fault("round trips take 240 ms", console, 10, far);
    type("baton group set web-0 --ttl 1s");
    doctor.fault(
        "a TTL of 1 s with such round trips",
        console,
        10,
        new Expected("ttl-tight", "web-0", "baton group set web-0 --ttl"),
        far,
        unsafe);
    faulty.delay(0);
    doctor.fault("a TTL is below the safe TTL", console, 10, unsafe);
    type("baton group set web-0 --ttl 5s");
    type("baton group create lonely");
    doctor.fault(
        "a group has no member",
        console,
        11,
        new Expected("no-active", "lonely", "baton status lonely"));
    type("baton group delete lonely --yes");
  }

  private void endpoints() throws InterruptedException {
    String all = String.join(",", cluster.endpoints());
    String mend = ENDPOINTS + "=" + all;
    String other;
    try (LocalCluster foreign = LocalCluster.started(ClusterPlan.of(1))) {
      other = foreign.apiAddress(0);
      doctor.fault(
          "an endpoint belongs to another cluster",
          console.with(ENDPOINTS, other + "," + all),
          10,
          new Expected("endpoint-foreign", other, mend));
    }
    doctor.fault(
        "an endpoint no longer exists",
        console.with(ENDPOINTS, other + "," + all),
        10,
        new Expected("endpoint-stale", other, mend));
    String http = cluster.httpAddress(0);
    doctor.fault(
        "the only endpoint is an HTTP port",
        console.with(ENDPOINTS, http),
        3,
        new Expected("nobody-answers", "", ENDPOINTS),
        new Expected("api-unreachable", http, "use the API port"));
  }

  private void settings() throws InterruptedException {
    cluster.configure(2, List.of("--timing.election-timeout=400ms..800ms"));
    restart(2);
    doctor.fault(
        "one coordinator has different election timeouts",
        console,
        10,
        new Expected(
            "settings-differ",
            "timing.election-timeout",
            "set the same value on all coordinators"));
    cluster.configure(2, List.of());
  }

  private void losses() throws InterruptedException {
    Expected third = new Expected("coordinator-down", "n3", "restart it");
    cluster.kill9(2);
    doctor.fault("a coordinator is killed", console, 10, third);
    cluster.kill9(1);
    doctor.fault(
        "a second coordinator is killed",
        console,
        4,
        new Expected("no-quorum", "", "restart the other coordinators"),
        new Expected("coordinator-down", "n2", "restart it"),
        third);
    cluster.startAll();
    cluster.awaitServing();
  }

  private void shrink() throws InterruptedException {
    int index = follower();
    type("baton group delete web-0 --yes");
    type("baton coordinator remove " + cluster.id(index) + " --allow-shrink");
    doctor.fault(
        "one of three coordinators was removed, but is still among the endpoints",
        console,
        10,
        new Expected("even-number", "", "baton coordinator add"),
        new Expected("endpoint-stale", cluster.apiAddress(index), ENDPOINTS));
  }

  private String type(String line) throws InterruptedException {
    return console.type(line + " --timeout 1m");
  }

  private int follower() throws InterruptedException {
    return (cluster.awaitLeader(TrialCluster.PATIENCE) + 1) % cluster.size();
  }

  private void restart(int index) throws InterruptedException {
    var unused = cluster.terminate(index);
    cluster.start(index);
    cluster.awaitServing();
  }
}
