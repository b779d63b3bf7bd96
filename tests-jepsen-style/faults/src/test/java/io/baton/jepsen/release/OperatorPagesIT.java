package io.baton.jepsen.release;

import static io.baton.jepsen.release.Artifacts.manual;
import static io.baton.jepsen.release.DebianCluster.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the manual's commands that change a secured cluster or an installed service. The cluster
 * begins with one coordinator, and grows to three as the manual says.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.SYSTEMD, Need.SSH})
@WithTestbed
final class OperatorPagesIT extends ServiceGuideTestBase {
  @BeforeAll
  static void growCluster(Testbed testbed) throws IOException, InterruptedException {
    installBaton(testbed).bootstrapOneCoordinator();
    type(
        block("operations/coordinators", "Adding and removing coordinators", 0)
            .replace("n4 n5", "n2 n3"));
    type(block("operations/security", "Certificate rotation", 0));
    cluster.awaitCoordinators();
    for (Machine node : pair) {
      cluster.on(node, "useradd --system web; cp /usr/bin/my-scheduler /usr/bin/my-service");
    }
  }

  @Test
  void aCoordinatorRejoinsAfterItsDiskIsLost() throws InterruptedException {
    type(block("operations/coordinators", "Choosing the leader", 0));
    assertThat(leader()).isEqualTo("n2");
    cluster.on(
        n1,
        "systemctl stop baton-server; find /var/lib/baton -mindepth 1 -delete; systemctl start baton-server");
    awaitOutput(n1, "journalctl -q -I -u baton-server", "data directory is empty; waiting");

    type(block("operations/disaster-recovery", "Rejoining after a lost disk", 0));

    cluster.awaitCoordinators();
    awaitStatusOk();
  }

  @Test
  void theCliFindsTheClusterWithAndWithoutVariables() {
    String connect = block("operations/cli", "Connecting to a cluster", 0);
    assertThat(cluster.on(desk, patient(connect.replace("10.0.0.", "n")))).contains("quorum 3/3");

    type(block("operations/cli", "Without variables", 0));
    String status = "unset BATON_CREDENTIALS; baton status --timeout 2m";
    assertThat(cluster.on(desk, status)).contains("quorum 3/3");
    assertThat(cluster.on(n1, status)).contains("quorum 3/3");
  }

  @Test
  void accountsHaveTheirRoles() {
    type(block("operations/monitoring", "Scraping with TLS", 0));
    awaitOutput(desk, "BATON_CREDENTIALS=prometheus baton status --timeout 1m", "quorum 3/3");

    type(block("operations/security", "One cluster for many teams", 0));
    type("baton certs issue shop-oncall\n");
    String create = "BATON_CREDENTIALS=shop-oncall baton --timeout 1m group create ";
    cluster.on(desk, create + "shop-cart; ! " + create + "billing");
    group = "shop-cart";
  }

  @Test
  void aRenewedTokenWorks() {
    type("baton access grant board viewer --token board/token\n");
    String old = cluster.on(desk, "cp baton-ca/{ca.crt,endpoints} board; cat board/token");

    type(block("operations/security", "Renewing a token", 0).replace("web", "board"));

    assertThat(cluster.on(desk, "cat board/token")).isNotEqualTo(old);
    awaitOutput(desk, "BATON_CREDENTIALS=board baton status --timeout 1m", "quorum 3/3");
  }

  @Test
  void aCrontabRunsUnderSystemd() throws IOException {
    group = "batch";
    Page guide = manual("guides/cron", "A whole crontab");
    Files.writeString(
        path(n1, "/etc/baton/batch.crontab"),
        guide.blocks("crontab").get(0).replace("30 6 * * 1-5", "* * * * *"));
    cluster.on(
        n1,
        "mkdir /srv/backup; cp /usr/bin/hostname /usr/local/bin/dump; cp /bin/true /usr/local/bin/prune");

    type("baton group create batch\n" + guide.blocks("sh").get(1));

    try {
      awaitOutput(n1, "zcat /srv/backup/db-*.gz; echo saved", "n1\nsaved");
      awaitStatusOk();
    } finally {
      cluster.type(
          n1,
          "journalctl -q -o cat -u baton-cron@batch; systemctl disable --now baton-cron@batch\n");
    }
  }

  @Test
  void aSiteIsEvacuatedAndReturns() throws InterruptedException {
    group = "jobs";
    type("baton bundle service jobs\nfor n in n1 n2; do scp jobs.bundle root@$n:; done\n");
    String install = block("reference/bundles", "On a machine", 0);
    cluster.type(n1, install);
    cluster.awaitServiceOn(n1);
    cluster.type(pair.get(1), install.replace("zone=a", "zone=b"));
    awaitMembers(2);

    type(block("operations/sites", "Evacuation and failback", 0).replace("b1", "n2"));
    assertThat(programs()).containsExactly("", "sleep 1d");
    assertThat(leader()).isEqualTo("n2");

    type(block("operations/sites", "Evacuation and failback", 1).replace("a1", "n1"));
    assertThat(programs()).containsExactly("sleep 1d", "");
    assertThat(leader()).isEqualTo("n1");
    awaitStatusOk();
  }

  @Test
  void anInstalledServiceChanges() throws IOException {
    group = "web";
    Path file = path(desk, "/root/web.yaml");
    Files.writeString(file, "{group: web, ttl: 10s, run: {command: [sleep, 1d]}}\n");
    type("baton bundle service -f web.yaml\n");
    pair.forEach(node -> type("ssh root@" + node + " baton install - --replace <web.bundle\n"));
    awaitMembers(2);

    Files.writeString(file, "{group: web, ttl: 12s, run: {command: [sleep, 2d]}}\n");
    type(onPair(block("reference/service-file", "Changing an installed service", 0)));
    awaitMembers(2);
    awaitOneProgram("sleep 2d");

    type(onPair(block("reference/outages", "A group that is already running", 0)));
    awaitOutput(desk, "baton status web --timeout 1m", "Coordinator outage: would survive");
    awaitOneProgram("sleep 2d");
    awaitStatusOk();

    type(block("concepts/health", "Stuck work", 0));
    assertThat(cluster.query("group describe web", ".spec | .ttlMillis, .maxSilenceMillis"))
        .containsExactly("12000", "30000");
  }

  @Test
  void aNewServiceIsReadyForAnOutage() {
    group = "shop"; // The bundle of "web" remembers the service file of another test.
    String commands = onPair(block("concepts/outages", "Surviving an outage", 0));
    type(commands.replaceAll("(?<!--user )web", group));

    awaitOutput(desk, "baton status shop --timeout 1m", "Coordinator outage: would survive");
    awaitOneProgram("sleep 1d");
    awaitStatusOk();
  }

  private static void awaitOneProgram(String command) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(programs()).containsExactlyInAnyOrder(command, ""));
  }

  /** Returns the command line of the service's program on n1 and n2, or an empty string. */
  private static List<String> programs() {
    String own =
        "for p in /proc/[0-9]*; do ! grep -qsx sleep $p/comm || xargs -0 <$p/cmdline; done";
    return pair.stream().map(node -> cluster.on(node, own + " | grep 'd$' || true")).toList();
  }

  private static String leader() {
    return cluster.query("status", ".leaderId").getFirst();
  }

  private static String block(String page, String heading, int index) {
    return manual(page, heading).blocks("sh").get(index);
  }

  /** Replaces the pages' machines a and b. */
  private static String onPair(String commands) {
    return commands.replaceAll("\\ba\\b", "n1").replaceAll("\\bb\\b", "n2");
  }

  private static void type(String commands) {
    cluster.type(desk, patient(commands));
  }

  /** The default timeout is too short for a busy test machine. */
  private static String patient(String commands) {
    return commands.replaceAll("(?m)^( *baton) (?!.*--timeout)", "$1 --timeout 2m ");
  }
}
