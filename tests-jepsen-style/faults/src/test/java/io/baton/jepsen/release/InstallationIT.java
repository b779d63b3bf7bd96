package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.assertJarsAreDocumented;
import static io.baton.jepsen.release.Artifacts.file;
import static io.baton.jepsen.release.DebianCluster.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.RootFileSystem;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Installs three coordinators and a supervised service by each method of the manual, and then
 * powers off the active member's machine. With the Debian package, it also counts the commands,
 * checks that the cluster is secured, and replaces every certificate and token.
 */
@Tag(Tier.SOAK)
@Tag(Area.RELEASE)
@Requires({Need.ROOT, Need.NAMESPACES, Need.SYSTEMD, Need.SSH, Need.BUILT_RELEASE})
@WithTestbed
final class InstallationIT {
  private static final String IMAGE_ROOT = "/opt/baton-image";

  private DebianCluster cluster;
  private Machine n1;

  @BeforeEach
  void createMachines(Testbed testbed) {
    cluster = new DebianCluster(testbed);
    n1 = cluster.nodes.get(0);
  }

  @Test
  void debianPackage() throws Exception {
    cluster.boot(cluster.all(), RootFileSystem.SSH, file(Artifacts.DEB));
    cluster.all().forEach(machine -> cluster.follow(machine, "Debian package", 0));
    Deployment deployment = new Deployment(cluster);
    DeploymentChecks checks = new DeploymentChecks(cluster);

    assertThat(deployment.bootstrap()).isLessThanOrEqualTo(10);
    checks.assertSecured();
    assertThat(deployment.startService()).isLessThanOrEqualTo(6);
    assertThat(cluster.userOf(n1, "baton-run@jobs")).isEqualTo("scheduler");
    assertThat(cluster.on(n1, "stat -c '%U:%G %a' /etc/baton/{tls,credentials/jobs}/tls.key"))
        .isEqualTo("root:baton 640\nscheduler:root 600");
    checks.assertOkAndBackedUp();
    checks.assertMistakesAreRefused();
    deployment.startUnitWithToken();
    List<String> leases = cluster.leases();
    checks.assertRenewalRestartsNothing(deployment);
    assertThat(cluster.leases()).hasSize(2).isEqualTo(leases);

    assertThat(cluster.on(n1, "dpkg --verify baton")).isEmpty();
    assertThat(cluster.on(n1, "systemd-analyze verify baton-{server,run@jobs}.service")).isEmpty();
    assertJarsAreDocumented(path(n1, "/usr/lib/baton/current"), path(n1, "/usr/share/doc/baton"));
    assertManPagesAndCompletionWork();
    assertFailover();
    assertThat(cluster.leases())
        .as("the lease that the new token has renewed")
        .contains(leases.get(1));
  }

  @Test
  void tarArchive() throws Exception {
    installArchive(cluster.all());
    Deployment deployment = new Deployment(cluster);
    deployment.bootstrap();
    deployment.startService();

    assertJarsAreDocumented(path(n1, "/opt/baton"), path(n1, "/opt/baton"));
    assertManPagesAndCompletionWork();
    assertFailover();
  }

  @Test
  void imageOnMachinesWithoutJava() throws Exception {
    installArchive(List.of(cluster.desk));
    cluster.boot(cluster.nodes, RootFileSystem.BARE, file(Artifacts.IMAGE));
    String steps =
        Artifacts.manual("reference/bundles", "The image under systemd").blocks("sh").get(0);
    cluster.nodes.forEach(node -> cluster.type(node, steps));
    cluster.startWithoutBundles(Checkout.root(), IMAGE_ROOT);

    Path home = path(n1, IMAGE_ROOT + "/opt/baton");
    assertJarsAreDocumented(home, home);
    assertFailover();
  }

  private void installArchive(List<Machine> machines) throws InterruptedException {
    cluster.boot(machines, RootFileSystem.SSH, file(Artifacts.ARCHIVE));
    for (Machine machine : machines) {
      cluster.follow(machine, "Tar archive", 0);
      cluster.follow(machine, "Tar archive", 1);
    }
  }

  private void assertFailover() throws InterruptedException {
    List<Long> before = cluster.startsOn(n1);

    n1.powerOff();

    Machine n2 = cluster.nodes.get(1);
    cluster.awaitServiceOn(n2);
    assertThat(cluster.startsOn(n2).get(0)).isGreaterThan(before.get(before.size() - 1));
  }

  private void assertManPagesAndCompletionWork() {
    String help = cluster.on(cluster.desk, "baton --help");
    List<String> subcommands =
        Pattern.compile("(?m)^  ([a-z][a-z-]*)  ")
            .matcher(help)
            .results()
            .map(match -> match.group(1))
            .collect(Collectors.toList());
    assertThat(subcommands).contains("switchover");
    subcommands.add("group-create");
    for (String name : subcommands) {
      String warnings =
          cluster.on(cluster.desk, "MANWIDTH=100 man --warnings baton-" + name + " >page");
      assertThat(warnings).as("warnings for %s", name).isEmpty();
      assertThat(path(cluster.desk, "/root/page")).content().contains("baton-" + name + " - ");
    }

    String pressTab =
        """
        set +eu; . /usr/share/bash-completion/bash_completion; __load_completion baton
        COMP_LINE="baton switchover --rea" COMP_WORDS=(baton switchover --rea) COMP_CWORD=2
        "$(complete -p baton | sed 's/.* -F \\([^ ]*\\) .*/\\1/')" 2>/dev/null; echo "${COMPREPLY[*]}"
        """;
    assertThat(cluster.on(cluster.desk, pressTab)).isEqualTo("--reason");
  }
}
