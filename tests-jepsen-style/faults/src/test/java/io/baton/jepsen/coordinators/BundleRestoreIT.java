package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs bundles, changes the coordinators, and then restores as the manual describes. */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.RELEASES})
@WithTestbed
final class BundleRestoreIT {
  private static final String PATIENT = " --timeout 2m";

  /** Runs a script with the /etc/baton and the data of the host that the first argument names. */
  private static final String ON_HOST =
      """
      host=$PWD/hosts/$1
      mkdir -p $host/etc/baton $host/lib $host/backups
      exec unshare --mount sh -ec "
        mount -t overlay -o lowerdir=$host/etc:/etc overlay /etc
        mount --bind $host/etc/baton /etc/baton
        mount --bind $host/lib /var/lib
        mount --bind $host/backups /var/backups
        $2"
      """;

  private final Path home = ClusterPlan.of(1).home();
  private final Map<String, Process> running = new HashMap<>();
  private Testbed testbed;
  private OperatorShell admin;

  @BeforeEach
  void prepare(Testbed given) throws IOException {
    testbed = given;
    admin = shell(home);
    Files.writeString(testbed.directory().resolve("on"), ON_HOST);
  }

  @AfterEach
  void stopAll() throws InterruptedException {
    for (Process process : running.values()) {
      process.destroyForcibly().waitFor();
    }
    running.clear();
  }

  @Test
  void bundlesThatAnEarlierReleaseWroteAreRenewedForTheCurrentCoordinators() throws Exception {
    OperatorShell earlier = shell(Release.V0_6_0.home());
    startCluster(earlier, "n1", "n2", "n3");
    join(earlier, "n4", " --replaces n2");
    backUpAndStop();

    admin.run("rm -r hosts; baton certs renew");

    restore("", "n1", "n3", "n4");
  }

  @Test
  void aRestoreFollowsEveryChangeOfTheCoordinatorsAndTheirHosts() throws Exception {
    startCluster(admin, "n1", "n2");
    join(admin, "n3", "");
    makeLeader("n2");
    join(admin, "n4", " --replaces n2");
    makeLeader("n1"); // A leader refuses its removal.
    admin.run("baton coordinator remove n3 --allow-shrink" + PATIENT);
    backUpAndStop();
    admin.run("rm -r hosts/n4; baton certs renew");

    // The surviving host still has its first configuration.
    assertThat(install("n1", "")).contains("--replace");
    assertThat(
            on("n1", "baton snapshot restore prod.backup --config /etc/baton/baton.yaml --dry-run"))
        .contains("Warning:", "n1, n4");
    restore(" --replace", "n1", "n4");

    stopAll();
    admin.run("baton bundle layout " + newHost("n1") + newHost("n5") + "; baton certs renew");
    restore(" --replace", "n1", "n5");
  }

  private OperatorShell shell(Path distribution) {
    return new OperatorShell(
        distribution, testbed.directory(), Map.of("BATON_CREDENTIALS", "admin"));
  }

  private static String newHost(String id) {
    return " " + id + "=127.0.0.1:" + FreePorts.consecutive(3);
  }

  private void startCluster(OperatorShell shell, String... ids) throws InterruptedException {
    shell.run(
        "baton bundle cluster"
            + Stream.of(ids).map(BundleRestoreIT::newHost).collect(Collectors.joining()));
    for (String id : ids) {
      install(id, "");
      start(id);
    }
    if (!shell.equals(admin)) {
      admin.run("baton cluster bootstrap" + PATIENT); // The bundles of 0.6.0 carry no order.
    }
    admin.run("baton group create kept" + PATIENT);
  }

  private void join(OperatorShell shell, String id, String options) throws InterruptedException {
    String steps = shell.run("baton bundle coordinator" + newHost(id) + options + PATIENT);
    install(id, "");
    start(id);
    String command = steps.replaceFirst("(?s).*(baton coordinator (add|replace) [^\n]*).*", "$1");
    admin.run("until grep -q 'baton coordinator add' " + id + ".log; do sleep 0.2; done");
    shell.run(command + PATIENT);
  }

  /** On a busy machine, the successor can miss the election. */
  private void makeLeader(String id) throws InterruptedException {
    admin.run("until baton coordinator transfer --to " + id + PATIENT + "; do sleep 1; done");
  }

  private void backUpAndStop() throws InterruptedException {
    admin.run("baton snapshot save prod.backup" + PATIENT);
    stopAll();
  }

  private void restore(String installOptions, String... ids) throws InterruptedException {
    String commands =
        Manual.commands("operations/disaster-recovery.md", "Restoring from a backup")
            .replace(" --config baton.yaml", ""); // The default is the installed file.
    for (String id : ids) {
      install(id, installOptions);
      assertThat(on(id, commands)).contains("every coordinator (" + String.join(", ", ids) + ")");
    }
    Stream.of(ids).forEach(this::start);
    assertThat(admin.run("baton groups%1$s; baton group create more%1$s".formatted(PATIENT)))
        .contains("kept");
    assertThat(admin.run("baton coordinator list" + PATIENT)).contains(ids).doesNotContain("n2");
  }

  private String install(String id, String options) throws InterruptedException {
    return on(id, "baton install coordinator-" + id + ".bundle --no-start --user root" + options);
  }

  private String on(String id, String script) throws InterruptedException {
    return admin.run("sh on " + id + " '" + script + "'");
  }

  private void start(String id) {
    ProcessBuilder server =
        new ProcessBuilder(
                "sh", "on", id, "exec " + home + "/bin/baton server --config /etc/baton/baton.yaml")
            .directory(testbed.directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(testbed.directory().resolve(id + ".log").toFile());
    running.put(id, ChildProcess.start(id, server).process());
  }
}
