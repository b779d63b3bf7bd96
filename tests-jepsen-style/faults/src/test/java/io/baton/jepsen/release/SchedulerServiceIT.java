package io.baton.jepsen.release;

import static io.baton.jepsen.release.DebianCluster.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.RootFileSystem;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Installs the scheduler guide's service file with the page's commands, under a real systemd, and
 * then renews and changes it. Only addresses are replaced: the page's machines are n1 and n2. The
 * program has no database, because SchedulerGuideIT covers that.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.SYSTEMD, Need.SSH})
@WithTestbed
final class SchedulerServiceIT {
  private static final String PROGRAM =
      """
      #!/bin/sh
      { echo HTTP/1.0 200 OK; echo; echo "$(id -un) on $(hostname)"; printf '<%s>' "$@"; echo
        grep ^Cap /proc/self/status; } >/tmp/response
      exec socat TCP-LISTEN:$2,fork,reuseaddr SYSTEM:'sed -n /^.$/q; cat /tmp/response'
      """;

  private final DebianCluster cluster;
  private final Machine desk;
  private final List<Machine> pair;
  private final List<String> checks = page("Checking the setup").shellCommands();

  SchedulerServiceIT(Testbed testbed) throws Exception {
    cluster = new DebianCluster(testbed);
    desk = cluster.desk;
    pair = cluster.nodes.subList(0, 2);
    cluster.boot(cluster.all(), RootFileSystem.SSH, ClusterPlan.of(1).home());
    for (Machine machine : cluster.all()) {
      cluster.on(machine, "mkdir -p baton/share; mv baton /opt/baton-1; ln -s baton-1 /opt/baton");
      cluster.follow(machine, "Tar archive", 1);
    }
    var _ = new Deployment(cluster);
    for (Machine machine : pair) {
      Files.writeString(path(machine, "/usr/bin/my-scheduler"), PROGRAM);
    }
    // The option keeps the coordinator from building its class archive, which takes a while.
    cluster.on(
        cluster.nodes.get(2), "echo BATON_JAVA_OPTS=-Xshare:auto >/etc/default/baton-server");
    cluster.type(
        desk,
        """
        baton bundle cluster n3
        ssh root@n3 baton install - < coordinator-n3.bundle
        export BATON_CREDENTIALS=$PWD/admin
        baton coordinator list --timeout 2m
        """);
  }

  @Test
  void oneFileRunsTheProgramAsItsUserAtItsAddressWithoutCapabilities() throws Exception {
    String file = local(page("The scheduler").blocks("yaml").get(0));
    List<String> commands = page("The scheduler").shellCommands();
    assertThat(commands).hasSizeLessThanOrEqualTo(3);
    Files.writeString(path(desk, "/root/scheduler.yaml"), file);

    commands.forEach(this::type);

    assertThat(awaitResponse("scheduler on n1").lines())
        .contains("<--port><8080><--database><127.0.0.1:3306>")
        .filteredOn(line -> line.matches("Cap(Inh|Prm|Eff|Amb).*"))
        .hasSize(4)
        .allMatch(line -> line.endsWith("0000000000000000"));

    String supervisor = "systemctl show -P MainPID baton-run@scheduler";
    String before = cluster.on(pair.get(0), supervisor);
    type("baton certs renew; " + commands.get(1));
    assertThat(cluster.on(pair.get(0), supervisor)).isEqualTo(before);

    String changed = file.replace("3306\"]", "3306\", 'a \"b\" \\c $d %e', '']");
    Files.writeString(path(desk, "/root/scheduler.yaml"), changed.replace("ttl: 10s", "ttl: 12s"));
    assertThat(desk.tryRun(cluster.command(desk, commands.get(0) + " --timeout 1m")).output())
        .contains("exists with other settings (ttl)");
    type("baton apply -f scheduler.yaml; " + commands.get(0));
    type(commands.get(2).replace(" - ", " - --replace "));
    type(checks.get(2));
    assertThat(awaitResponse("scheduler on n2")).contains("<a \"b\" \\c $d %e><>");

    type("ssh root@a systemctl stop baton-run@scheduler");
    assertThat(
            cluster.on(
                desk,
                local(
                    commands.get(1).replace(" - ", " - --replace --no-start ")
                        + "; "
                        + commands.get(1))))
        .contains("baton-run@scheduler.service is not running");

    assertAFileAdoptsAUnit();
  }

  private void assertAFileAdoptsAUnit() throws IOException {
    Machine n1 = pair.get(0);
    Files.writeString(
        path(n1, "/etc/systemd/system/mail.service"), "[Service]\nExecStart=sleep 1d\n");
    Files.writeString(
        path(desk, "/root/mail.yaml"),
        "{group: mail, ttl: 20s, run: {unit: mail.service, zone: '${HOSTNAME}'}}");

    type("baton bundle service -f mail.yaml; ssh root@a baton install - < mail.bundle");

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !cluster.on(n1, "systemctl show -P MainPID mail").equals("0"));
    assertThat(cluster.query("members mail", ".[].site.zone")).containsExactly("n1");
  }

  private String awaitResponse(String text) {
    List<String> request = cluster.command(desk, local(checks.get(0)));
    return await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> desk.tryRun(request).output(), output -> output.contains(text));
  }

  /** The default timeout of the CLI is too short for a busy test machine. */
  private void type(String line) {
    cluster.type(desk, "baton() { command baton --timeout 1m \"$@\"; }\n" + local(line) + "\n");
  }

  private static String local(String text) {
    return text.replace("192.0.2.10/24", "10.77.9.9/16")
        .replace("192.0.2.10", "10.77.9.9")
        .replace("root@a ", "root@n1 ")
        .replace("root@b ", "root@n2 ");
  }

  private static Page page(String heading) {
    return Artifacts.manual("guides/scheduler", heading);
  }
}
