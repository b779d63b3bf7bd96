package io.baton.jepsen.release;

import static io.baton.jepsen.release.DebianCluster.path;
import static io.baton.jepsen.release.Failover.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * Types the lines of docs/operations/deployment.md on the workstation, unchanged, and counts them.
 * The machines have what the manual takes for granted: host names, SSH access for root, and the
 * service's user and program.
 */
final class Deployment {
  private final DebianCluster cluster;
  private final Machine desk;

  Deployment(DebianCluster cluster) throws IOException {
    this.cluster = cluster;
    desk = cluster.desk;
    cluster.on(
        desk,
        "ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519"
            + "; echo StrictHostKeyChecking accept-new >.ssh/config");
    String key = Files.readString(path(desk, "/root/.ssh/id_ed25519.pub"));
    for (Machine machine : cluster.all()) {
      for (Machine other : cluster.nodes) {
        // As on any Debian, a machine's own name resolves to 127.0.1.1.
        if (!other.equals(machine)) {
          cluster.on(machine, "echo %s %s >>/etc/hosts".formatted(other.address(), other));
        }
      }
    }
    for (Machine node : cluster.nodes) {
      cluster.on(node, "mkdir -p .ssh; echo '%s' >.ssh/authorized_keys".formatted(key.strip()));
      cluster.on(node, "systemctl start ssh; useradd --system scheduler");
      DebianCluster.writeProgram(node, "");
    }
  }

  /** Sets up the cluster, and returns the number of commands. */
  int bootstrap() throws InterruptedException {
    int commands = type("Bootstrapping a cluster");
    cluster.awaitCoordinators();
    return commands;
  }

  /** Sets up a cluster whose only coordinator is n1. */
  void bootstrapOneCoordinator() {
    String commands =
        Artifacts.manual("operations/deployment", "Bootstrapping a cluster").blocks("sh").get(0);
    cluster.type(desk, commands.replace(" n2 n3", "").replaceAll("ssh root@n[23].*\n", ""));
  }

  /** Starts the service on n1 and n2, and returns the number of commands. */
  int startService() throws InterruptedException {
    String file =
        Artifacts.manual("operations/deployment", "Running a service under systemd")
            .blocks("yaml")
            .get(0);
    cluster.on(desk, "cat >jobs.yaml <<'END'\n" + file + "END\n");
    int commands = type("Running a service under systemd");
    cluster.awaitActiveAndStandby();
    return commands;
  }

  /** Each line must be one command. A line with ssh counts twice, for the remote command. */
  private int type(String heading) {
    List<String> lines = Artifacts.manual("operations/deployment", heading).shellCommands();
    assertThat(lines).allSatisfy(line -> assertThat(line).doesNotContainPattern("[;&|`>(']"));
    lines.forEach(line -> cluster.type(desk, line + "\n"));
    return lines.stream().mapToInt(line -> line.startsWith("ssh ") ? 2 : 1).sum();
  }

  /** Runs the existing unit "mail" on n3, with a token. */
  void startUnitWithToken() throws IOException, InterruptedException {
    Machine n3 = cluster.nodes.get(2);
    Files.writeString(
        path(n3, "/etc/systemd/system/mail.service"), "[Service]\nExecStart=sleep 1d\n");
    cluster.type(
        desk,
        """
        baton bundle service mail --token --ttl 20s
        ssh root@n3 baton install - --unit mail.service < mail.bundle
        """);
    await("mail to run", () -> !cluster.on(n3, "systemctl show -P MainPID mail").equals("0"));
  }

  /** Replaces every certificate and token. */
  void renew() {
    Artifacts.manual("operations/security", "Renewing bundles")
        .blocks("sh")
        .forEach(lines -> cluster.type(desk, lines));
  }
}
