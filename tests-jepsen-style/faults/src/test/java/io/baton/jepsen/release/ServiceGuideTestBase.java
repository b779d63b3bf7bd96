package io.baton.jepsen.release;

import static io.baton.jepsen.release.DebianCluster.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.RootFileSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Gives the manual's commands four Debian machines with systemd and SSH. The built distribution
 * stands in for the tar archive, and the pages' machines are n1 to n3 here. Each test begins with a
 * healthy cluster that has no groups.
 */
abstract class ServiceGuideTestBase {
  static DebianCluster cluster;
  static Machine desk;
  static Machine n1;
  static List<Machine> pair;

  String group = "";

  static Deployment installBaton(Testbed testbed) throws IOException, InterruptedException {
    cluster = new DebianCluster(testbed);
    desk = cluster.desk;
    n1 = cluster.nodes.get(0);
    pair = cluster.nodes.subList(0, 2);
    cluster.boot(cluster.all(), RootFileSystem.SSH, ClusterPlan.of(1).home());
    for (Machine machine : cluster.all()) {
      cluster.on(machine, "mkdir -p baton/share; mv baton /opt/baton-1; ln -s baton-1 /opt/baton");
      cluster.follow(machine, "Tar archive", 1);
    }
    // Otherwise, each machine would build the same class archive in the background.
    cluster.on(desk, "rm -rf /opt/baton/archive; baton server --prepare");
    for (Machine node : cluster.nodes) {
      cluster.copy(path(desk, "/opt/baton-1/archive"), node);
      cluster.on(node, "rm -rf /opt/baton/archive; mv archive /opt/baton/");
    }
    return new Deployment(cluster);
  }

  @BeforeEach
  void requireHealthyCluster() {
    awaitStatusOk();
  }

  @AfterEach
  void removeSetup() {
    if (group.isEmpty()) {
      return;
    }
    String unit = "baton-run@" + group;
    for (Machine node : cluster.nodes) {
      cluster.type(
          node,
          """
          journalctl -q -o cat -u %1$s -u baton-guide
          systemctl disable --now %1$s
          ! systemctl -q is-active baton-guide || systemctl stop baton-guide
          [[ ! -e /etc/baton/%2$s.env ]] || baton run %2$s --uninstall
          """
              .formatted(unit, group));
    }
    cluster.type(desk, "baton group delete " + group + " --yes --timeout 1m\n");
  }

  void awaitMembers(int count) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() ->
            assertThat(cluster.query("members " + group, ".[].readiness"))
                .hasSize(count)
                .containsOnly("READY"));
  }

  /** A slow disk is the test machine's fault, not the setup's. */
  static void awaitStatusOk() {
    String check = "baton status --check --ignore disk-slow --timeout 1m";
    awaitOutput(desk, check + "; echo exited with 0", "exited with 0");
  }

  /** Repeats the commands until their output contains the text. They stop at the first error. */
  static void awaitOutput(Machine machine, String commands, String text) {
    await()
        .atMost(Duration.ofMinutes(2))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> {
          String output = machine.tryRun(cluster.command(machine, commands)).output();
          System.out.printf("--- on %s: %s%n%s%n", machine, commands, output);
          assertThat(output).contains(text);
        });
  }

  static void installPostgres() {
    for (Machine machine : cluster.all()) {
      copyPackages(machine, "postgresql-{15,client-15,common,client-common}");
      cluster.on(
          machine,
          """
          useradd --system --user-group -m -d /var/lib/postgresql -s /bin/bash postgres
          systemd-tmpfiles --create postgresql-common.conf
          """);
    }
  }

  static String onNodes(String commands) {
    return commands.replaceAll("\\bdb(\\d)", "n$1");
  }

  /** Copies installed packages and their libraries from the host. A machine cannot download. */
  static void copyPackages(Machine machine, String packages) {
    String script =
        """
        files=$(dpkg -L %s | grep '^/' | grep -Ev '/share/(doc|man|locale)|/bitcode|llvmjit')
        libraries=$(ldd $(grep /bin/ <<<"$files") 2>/dev/null | grep -o '=> /[^ ]*' | cut -c4- || true)
        for file in $files $libraries; do [[ ! -f $file ]] || echo "$file"; done | sort -u |
          sed 's,^/lib/,/usr/lib/,' | tar -chT - 2>/dev/null | tar -x --skip-old-files -C %s
        """;
    Artifacts.shell(desk.directory(), script.formatted(packages, path(machine, "/")));
  }
}
