package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Replication;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the coordinator's options that restore the behavior of 0.3.0, with that release's CLI. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.UPGRADES)
@Requires(Need.RELEASES)
@WithTestbed
final class ThirdReleaseOptionsIT {
  private static final Path THIRD = Release.V0_3_0.home();

  @Test
  void theCoordinatorCanTakeEveryAccessChangeAtItsWord(Testbed testbed) throws Exception {
    SecuredService service =
        new SecuredService(
            testbed, ClusterPlan.of(1).withFlags("--node.force-access-changes=true"));
    service.run(THIRD, "access grant ops operator --groups web", ExitCode.OK);
    service.tokenDirectory("ops");

    service.run(THIRD, "access grant ops operator --all-groups --token ops/token", ExitCode.OK);

    assertThat(service.access.get().getAccounts(1).getGroupsList()).isEmpty();
    service.startActive(THIRD, "locked-out", "ops");
    service.run(THIRD, "access enable", ExitCode.OK);
  }

  @Test
  void aForcedGrantDropsAnOptionAndReplacesTheToken(Testbed testbed) throws Exception {
    SecuredService service = new SecuredService(testbed, ClusterPlan.of(1));
    service.baton("access grant shop agent --groups web --members '*' --create-groups");

    service.baton("access grant shop agent --groups web --token t --force");

    Account shop = service.access.get().getAccounts(1);
    assertThat(shop.getMembers()).isEmpty();
    assertThat(shop.getCreateGroups()).isFalse();
    assertThat(testbed.directory().resolve("t")).isNotEmptyFile();
  }

  @Test
  void anUpgradeNeedNotAddAWarningOrARedirect(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(1).withHome(THIRD));
    GroupSpec.Builder spec =
        GroupSpec.newBuilder()
            .setTtlMillis(60_000)
            .setReplication(Replication.REPLICATION_ASYNCHRONOUS);
    var db = testbed.createGroup("db", spec.build());
    testbed.closeAfterwards(
        Agent.builder().endpoints(cluster.apiAddress(0)).group("db").member("a").start());
    await().atMost(SecuredService.TIMEOUT).until(() -> db.member("a").isPresent());
    String check = THIRD + "/bin/baton status --check db --timeout 1m || echo exit=$?";
    String before = testbed.shell().run(check);

    upgrade(cluster);
    assertThat(testbed.shell().run(check)).contains("stale copy");
    assertThat(status(cluster, "/")).isEqualTo(302);

    upgrade(cluster, "--node.stale-copy-warnings=false", "--node.root-redirect=false");
    assertThat(testbed.shell().run(check)).isEqualTo(before);
    assertThat(testbed.shell().run("baton status db --timeout 1m")).doesNotContain("stale copy");
    assertThat(status(cluster, "/")).isEqualTo(404);
    assertThat(status(cluster, "/ui/")).isEqualTo(200);
  }

  private static void upgrade(LocalCluster cluster, String... flags) throws InterruptedException {
    var unused = cluster.terminate(0);
    cluster.install(0, ClusterPlan.of(1).home());
    cluster.configure(0, List.of(flags));
    cluster.start(0);
    cluster.awaitServing(0, SecuredService.TIMEOUT);
  }

  private static int status(LocalCluster cluster, String path) throws IOException {
    URI uri = URI.create("http://" + cluster.httpAddress(0) + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    connection.setInstanceFollowRedirects(false);
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }
}
