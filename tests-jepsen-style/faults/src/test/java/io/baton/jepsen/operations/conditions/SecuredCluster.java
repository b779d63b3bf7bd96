package io.baton.jepsen.operations.conditions;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.coordinators.Coordinators;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.tls.Credentials;
import io.baton.tls.Tokens;
import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Three coordinator processes with TLS, access control and backups. The operator works in the test
 * bed's directory, which has the CA and everyone's credentials, as {@code baton certs} lays them
 * out. Between two conditions, n2 is the leader, so the status page on n1 is that of a follower.
 */
record SecuredCluster(Testbed testbed) {
  static final List<String> IDS = List.of("n1", "n2", "n3");
  static final String LEADER = "n2";
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  static final Duration YEAR = Duration.ofDays(365);

  /** The credentials of the members, unless a condition is about credentials. */
  static final String SERVICES = "services";

  /** The token with which the status page signs in. */
  static final String VIEWER_TOKEN = "viewer.token";

  void start() throws Exception {
    IDS.forEach(id -> testbed.machine(id).withShim());
    // A long election timeout prevents spurious elections on a busy machine.
    LocalCluster cluster =
        testbed.prepareCluster(ClusterPlan.of(3).withFlags("--timing.election-timeout=1s..2s"));
    var _ = Authority.create(path("baton-ca"), Instant.now().plus(YEAR.multipliedBy(10)));
    Path launcher = unprivilegedLauncher();
    issue("admin", YEAR);
    issue("viewer", YEAR);
    issue(SERVICES, YEAR);
    for (int i = 0; i < IDS.size(); i++) {
      String name = "coordinator-" + IDS.get(i);
      issue(name, YEAR);
      List<String> flags = new ArrayList<>(OperatorShell.tlsFlags(path(name), "require"));
      flags.add("--backup.dir=" + backups(IDS.get(i)));
      flags.add("--backup.interval=" + (IDS.get(i).equals("n3") ? "10s" : "1h"));
      cluster.configure(i, flags);
      cluster.install(i, launcher);
    }
    System.setProperty(Credentials.PROPERTY, path("admin").toString());
    cluster.reconnect();
    restore();
    grantAgent(SERVICES, "*", "*");
    String token = UUID.randomUUID().toString();
    Files.writeString(path(VIEWER_TOKEN), token);
    grant(
        Account.newBuilder()
            .setName("viewer")
            .setRole(AccessRole.ACCESS_ROLE_VIEWER)
            .setTokenHash(Tokens.hash(token)));
  }

  /** Returns a distribution whose coordinators are subject to file permissions, although root. */
  private Path unprivilegedLauncher() {
    Machine launcher = testbed.machine("launcher");
    launcher.write(
        "bin/baton",
        "#!/bin/sh\nexec setpriv --bounding-set=-dac_override --inh-caps=-dac_override '%s' \"$@\"\n"
            .formatted(ClusterPlan.of(1).home().resolve("bin/baton")));
    launcher.run("chmod +x bin/baton");
    return launcher.directory();
  }

  Path path(String name) {
    return testbed.directory().resolve(name);
  }

  Path backups(String id) {
    return path("backups-" + id);
  }

  /** Issues or replaces the certificate in the directory of that name. */
  void issue(String name, Duration validity) throws IOException, GeneralSecurityException {
    List<String> hosts = name.startsWith("coordinator-") ? List.of("127.0.0.1") : List.of();
    var _ =
        Authority.in(path("baton-ca")).issue(name, hosts, Instant.now().plus(validity), path(name));
  }

  void grantAgent(String name, String group, String members) {
    grant(
        Account.newBuilder()
            .setName(name)
            .setRole(AccessRole.ACCESS_ROLE_AGENT)
            .addGroups(group)
            .setMembers(members)
            .setCreateGroups(true));
  }

  private void grant(Account.Builder account) {
    testbed.operator().access().grant(account.build());
  }

  /** Runs a line in the operator's shell, and fails unless it succeeds. */
  void run(String line) {
    CommandResult result = tryRun(line);
    if (result.exitCode() != 0) {
      throw new AssertionError(line + " failed: " + result);
    }
  }

  /** Runs a line in the operator's shell. Thread-safe. */
  CommandResult tryRun(String line) {
    Machine laptop = testbed.machine("operator");
    return laptop.tryRun(
        List.of(
            "env",
            "--chdir=" + testbed.directory(),
            "PATH=" + ClusterPlan.of(1).home().resolve("bin") + ":" + System.getenv("PATH"),
            "BATON_ENDPOINTS=" + String.join(",", testbed.cluster().endpoints()),
            Credentials.VARIABLE + "=admin",
            "sh",
            "-ec",
            line));
  }

  /** Starts the coordinators that are not running, repairs their disks, and lets n2 lead. */
  void restore() throws InterruptedException {
    IDS.forEach(id -> testbed.machine(id).shim().reset());
    LocalCluster cluster = testbed.cluster();
    cluster.startAll();
    for (int i = 0; i < cluster.size(); i++) {
      cluster.awaitServing(i, START_TIMEOUT);
    }
    Coordinators.makeLeader(testbed, LEADER);
  }

  String leader() {
    return testbed.operator().status().getLeaderId();
  }
}
