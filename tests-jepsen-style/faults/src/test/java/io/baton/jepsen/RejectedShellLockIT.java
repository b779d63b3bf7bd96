package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.backup.Backup;
import io.baton.coordinator.backup.BackupRestorer;
import io.baton.coordinator.backup.RestoreOptions;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the exit codes of {@code baton lock} in a cluster that waits an hour after a restore. */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Timeout(600)
final class RejectedShellLockIT {
  private static LocalCluster cluster;

  @BeforeAll
  static void restoreCoordinator() throws Exception {
    ClusterInfo info =
        ClusterInfo.INITIAL
            .bootstrapped("restored", 3_600_000, 30_000, 0)
            .withFeatureLevel(FeatureLevel.LATEST, FeatureLevel.version(FeatureLevel.LATEST));
    ClusterState state = ClusterState.restore(Stream.of(info));
    cluster = LocalCluster.prepared(ClusterPlan.of(1).withJvmOptions("-Xmx256m", "-Xshare:auto"));
    BackupRestorer.restore(
        new Backup("trials", 0, state, List.of(), "checksum"),
        cluster.dataDirectory(0),
        cluster.id(0),
        RestoreOptions.DEFAULT);
    cluster.startAll();
    cluster.awaitServing();
    OperatorShell.of(cluster)
        .run(
            """
            baton group create g --timeout 1m
            baton group create shards --mode sharded --slots 4 --timeout 1m
            """);
  }

  @AfterAll
  static void stopCoordinator() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "g, 10s, blocked by rule RESTORED, 3",
    "shards, 10s, shares_out, 3",
    "new, 25h, is not between, 2"
  })
  void aRejectedLockExitsWithTheCodeOfItsCause(
      String group, String deadline, String cause, int code) throws InterruptedException {
    String lines =
        """
        set +e
        echo '{group: %1$s, demote-deadline: %2$s}' >group.yaml
        baton lock %1$s x --no-wait --timeout 20s --create-group group.yaml -- true
        echo exit $?
        """;

    assertThat(OperatorShell.of(cluster).run(lines.formatted(group, deadline)))
        .contains(cause)
        .doesNotContain("no coordinator has responded")
        .endsWith("exit " + code + "\n");
  }
}
