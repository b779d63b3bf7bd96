package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.shell;
import static io.baton.jepsen.release.DebianCluster.path;
import static io.baton.jepsen.release.Failover.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.RootFileSystem;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades, rolls back and again upgrades the Debian package by following the manual, while 21
 * leases are held and a client writes. The clients stay on the earlier version.
 */
@Tag(Tier.SOAK)
@Tag(Area.RELEASE)
@Requires({Need.ROOT, Need.NAMESPACES, Need.SYSTEMD, Need.BUILT_RELEASE, Need.RELEASES})
@WithTestbed
final class PackageUpgradeIT {
  private static final Release EARLIER = Release.V0_6_0;

  private DebianCluster cluster;

  @Test
  void noRoleChangesAndNoWriteIsLost(Testbed testbed) throws Exception {
    Path current = Artifacts.file(Artifacts.DEB);
    Path earlier = packageEarlierRelease(testbed.directory());
    shell(
        Checkout.root(),
        "dpkg --compare-versions " + versionOf(earlier) + " lt " + versionOf(current));
    cluster = new DebianCluster(testbed);
    Machine n1 = cluster.nodes.get(0);
    Machine n2 = cluster.nodes.get(1);
    Machine n3 = cluster.nodes.get(2);
    cluster.boot(cluster.all(), RootFileSystem.JAVA, earlier);
    cluster.all().forEach(machine -> cluster.follow(machine, "Debian package", 0));
    cluster.startWithoutBundles(EARLIER.sources(), "");
    startLoad();
    List<String> leases = cluster.leases();
    assertThat(leases).hasSize(21).anyMatch(lease -> lease.startsWith("jobs n1 "));
    Map<String, String> supervisor = jarsOf(n1, "baton-run@jobs");

    for (Path deb : List.of(current, earlier, current)) {
      replaceCoordinators(deb);
    }

    assertThat(cluster.leases()).containsExactlyInAnyOrderElementsOf(leases);
    assertThat(cluster.startsOn(n1)).hasSize(1);
    assertThat(cluster.startsOn(n2)).isEmpty();
    cluster.on(cluster.desk, "touch enough");
    await("the load to end", () -> load().anyMatch("ended"::equals));
    assertNoDisruption();
    assertThat(cluster.query("groups", ".[].name")).containsAll(written());
    assertThat(jarsOf(n1, "baton-run@jobs")).isEqualTo(supervisor);
    assertThat(cluster.on(n3, "ls /usr/lib/baton/versions")).hasLineCount(2);

    cluster.on(n1, "systemctl restart baton-run@jobs");
    cluster.awaitServiceOn(n2);
    assertPurgeKeepsTheData(n3);
  }

  /** The current scripts package the earlier distribution, as {@code scripts/release} would. */
  private static Path packageEarlierRelease(Path directory) {
    shell(
        directory,
        """
        root=%s work=$PWD; . $root/scripts/release.d/packages.sh
        cp -r %s earlier; rm -rf earlier/archive; set_version %s earlier; make_deb earlier .
        """
            .formatted(Checkout.root(), EARLIER.home(), EARLIER.commit()));
    return directory.resolve(shell(directory, "ls baton_*_all.deb"));
  }

  private static String versionOf(Path deb) {
    return shell(Checkout.root(), "dpkg-deb -f " + deb + " Version");
  }

  private void startLoad() throws InterruptedException {
    cluster.copy(Artifacts.resource("Load.java"), cluster.desk);
    String java =
        "java -Xmx256m -XX:TieredStopAtLevel=1 -Dorg.slf4j.simpleLogger.defaultLogLevel=warn"
            + " -Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider"
            + " -cp '/usr/lib/baton/current/lib/*' Load.java enough";
    cluster.desk.start("load", cluster.command(cluster.desk, java));
    await("the first write", () -> !written().isEmpty());
  }

  /**
   * Installs the package on each coordinator and restarts it, one at a time and the leader last.
   */
  private void replaceCoordinators(Path deb) throws InterruptedException {
    List<String> steps =
        Artifacts.manual("operations/upgrading", "Installing another version").blocks("sh");
    List<String> order = cluster.query("coordinator list", "sort_by(.raftRole == \"LEADER\")[].id");
    assertThat(order).hasSize(3);
    for (String id : order) {
      Machine node = cluster.nodes.get(Integer.parseInt(id.substring(1)) - 1);
      cluster.on(node, "rm baton_*.deb");
      cluster.copy(deb, node);
      Map<String, String> running = jarsOf(node, "baton-server");

      cluster.on(node, steps.get(0));
      assertThat(jarsOf(node, "baton-server")).isEqualTo(running);
      cluster.on(node, steps.get(1));

      cluster.awaitReady(node);
      assertThat(librariesOf(node, "baton-server")).contains("/" + versionOf(deb) + ".");
      int writes = written().size();
      await("more writes", () -> written().size() > writes + 5);
      assertNoDisruption();
    }
  }

  /** Without its data, the coordinator would have to rejoin. */
  private void assertPurgeKeepsTheData(Machine node) throws InterruptedException {
    cluster.on(node, "apt-get purge -y baton");
    assertThat(cluster.on(node, "systemctl show -P MainPID baton-server")).isEqualTo("0");
    assertThat(path(node, "/usr/lib/baton")).doesNotExist();
    assertThat(path(node, "/var/lib/baton/baton.marker")).exists();

    cluster.follow(node, "Debian package", 0);
    cluster.on(node, "systemctl enable --now baton-server");
    cluster.awaitReady(node);
  }

  /** Returns the directory of the jars that the unit's process was started with. */
  private String librariesOf(Machine node, String unit) {
    return cluster
        .on(node, "tr '\\0' '\\n' </proc/$(systemctl show -P MainPID " + unit + ")/cmdline")
        .lines()
        .filter(word -> word.matches("/.*/lib/\\*|-Dbaton.lib=.*"))
        .map(word -> word.replaceAll("^-Dbaton.lib=|/\\*$", ""))
        .findFirst()
        .orElseThrow(() -> new AssertionError(unit + " is not running on " + node));
  }

  private Map<String, String> jarsOf(Machine node, String unit) {
    return Artifacts.hashes(path(node, librariesOf(node, unit)), ". -name '*.jar'");
  }

  /** Returns the complete lines that the load generator has printed since its first write. */
  private Stream<String> load() {
    String log = cluster.desk.readLog("load");
    return log.substring(0, log.lastIndexOf('\n') + 1)
        .lines()
        .dropWhile(line -> !line.matches("(written|failed) .*"));
  }

  private List<String> written() {
    return load()
        .filter(line -> line.startsWith("written "))
        .map(line -> line.substring(8))
        .toList();
  }

  private void assertNoDisruption() {
    assertThat(load()).noneMatch(line -> line.matches("(role|failed) .*"));
  }
}
