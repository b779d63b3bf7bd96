package io.baton.jepsen.operations;

import io.baton.agent.Agent;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.FreePorts;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Three coordinators with TLS and access control, two supervisors in the group "jobs", two agents
 * in the group "mail", and a Prometheus that scrapes them all.
 */
final class MonitoredCluster {
  private final Testbed testbed;
  private final LocalCluster cluster;
  private final Map<String, String> members = new TreeMap<>();
  private final Map<String, SupervisorProcess> supervisors = new HashMap<>();
  private final Prometheus prometheus;

  /** Starts everything. The test bed must be on the loopback interface. */
  MonitoredCluster(Testbed testbed) throws IOException, InterruptedException {
    this.testbed = testbed;
    cluster =
        testbed.prepareCluster(
            ClusterPlan.of(3)
                .withFlags(
                    "--backup.dir=" + path("backups"), "--backup.interval=10s", "--backup.keep=2"));
    testbed.shell().run("baton certs init");
    for (String name : List.of("coordinator-all", "admin", "prometheus", "member")) {
      testbed.shell().run("baton certs issue " + name + " --host 127.0.0.1");
    }
    for (int i = 0; i < cluster.size(); i++) {
      cluster.configure(i, OperatorShell.tlsFlags(path("coordinator-all"), "require"));
    }
    startCoordinators();
    admin("access grant prometheus viewer");
    admin("access grant member agent --groups jobs,mail,web --members '*'");
    // The TTL is long, so that a busy machine does not cause an unplanned failover.
    admin("group create jobs --ttl 15s");
    admin("group create mail --ttl 15s");

    startSupervisor("jobs", "jobs-a");
    startSupervisor("jobs", "jobs-b");
    System.setProperty(Credentials.PROPERTY, path("member").toString());
    String endpoints = String.join(",", cluster.endpoints());
    for (String id : List.of("mail-a", "mail-b")) {
      testbed
          .closeAfterwards(
              Agent.builder()
                  .endpoints(endpoints)
                  .group("mail")
                  .member(id)
                  .http(addressOf(id))
                  .start())
          .group()
          .ready();
    }
    members.values().forEach(this::awaitReady);
    prometheus =
        new Prometheus(
            testbed.machine("prometheus"), path("prometheus"), coordinators(), members());
  }

  Prometheus prometheus() {
    return prometheus;
  }

  /** Returns the HTTP addresses of the coordinators. */
  List<String> coordinators() {
    return IntStream.range(0, cluster.size()).mapToObj(cluster::httpAddress).toList();
  }

  /** Returns the HTTP addresses of the members. */
  List<String> members() {
    return List.copyOf(members.values());
  }

  String addressOf(String member) {
    return members.computeIfAbsent(member, id -> "127.0.0.1:" + FreePorts.one());
  }

  /** Returns the index of the leader, according to Prometheus. */
  int leader() {
    return coordinators().indexOf(prometheus.label("instance", "baton_raft_is_leader == 1"));
  }

  String admin(String arguments) throws InterruptedException {
    return testbed
        .shell()
        .with(Credentials.VARIABLE, "admin")
        .run("baton " + arguments + " --timeout 60s");
  }

  /** Starts the coordinators that are not running, and waits until all are ready. */
  void startCoordinators() {
    cluster.startAll();
    coordinators().forEach(this::awaitReady);
  }

  void startSupervisor(String group, String id, String... options) {
    Member member = testbed.member(group, id).options("--http=" + addressOf(id)).options(options);
    member.variable(Credentials.VARIABLE, path("member").toString());
    supervisors.put(id, member.start(List.of("sleep", "infinity")));
  }

  /** Kills its guard too, so that its lease expires. */
  void killSupervisor(String id) {
    supervisors.get(id).killNode();
  }

  private void awaitReady(String address) {
    Prometheus.patiently()
        .until(() -> get("", address + "/ready", "*/*").startsWith("HTTP/1.1 200"));
  }

  /** Returns a response with its headers. Without an account, the request does not use TLS. */
  String get(String account, String url, String accept) {
    List<String> curl =
        new ArrayList<>(List.of("curl", "-si", "--noproxy", "*", "-H", "Accept: " + accept));
    if (!account.isEmpty()) {
      Path keys = path(account);
      curl.addAll(
          List.of(
              "--cacert",
              keys + "/ca.crt",
              "--cert",
              keys + "/tls.crt",
              "--key",
              keys + "/tls.key"));
    }
    curl.add((account.isEmpty() ? "http://" : "https://") + url);
    return testbed.machine("prometheus").tryRun(curl).output();
  }

  private Path path(String name) {
    return testbed.directory().resolve(name);
  }
}
