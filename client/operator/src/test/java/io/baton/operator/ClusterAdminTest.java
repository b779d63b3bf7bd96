package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ClusterAdminTest {
  @AutoClose private final InProcessCluster cluster = new InProcessCluster();
  private final Operator operator = cluster.connect();
  private final ClusterAdmin admin = operator.cluster();

  @Test
  void describesTheCoordinators() {
    assertThat(admin.hello().getCoordinatorId()).isEqualTo("n1");
    assertThat(admin.coordinators()).extracting(Coordinator::getId).containsExactly("n1");
    assertThat(admin.overview(GetStatusRequest.newBuilder().setLocal(true).build()).getLocal())
        .isTrue();
  }

  @Test
  void sendsMembershipChangesWithTheNameOfTheClient() {
    admin.addCoordinator("n2", "n2:7002", "n2:7000");
    admin.removeCoordinator("n2");
    admin.removeCoordinator(
        RemoveCoordinatorRequest.newBuilder().setId("n3").setAllowShrink(true).build());
    admin.rejoinCoordinator("n4");
    assertThat(admin.transferLeadership("n1")).isEqualTo("n1");

    assertThat(cluster.voters.changes)
        .containsExactly(
            "add n2 raft=n2:7002 api=n2:7000 by deployer",
            "remove n2 shrink=false by deployer",
            "remove n3 shrink=true by deployer",
            "rejoin n4 by deployer",
            "transfer to=n1 by deployer");
  }

  @Test
  void doesNotRetryAMembershipChangeWhoseOutcomeIsUnknown() {
    cluster.voters.losesOutcome = true;

    assertFails(
        ExitCode.OUTCOME_OPEN,
        "may have been executed",
        () -> admin.addCoordinator("n2", "n2:7002", "n2:7000"));
    assertFails(
        ExitCode.OUTCOME_OPEN, "may have been executed", () -> admin.removeCoordinator("n2"));

    assertThat(cluster.voters.changes).hasSize(2);
  }

  @Test
  void rejectsACoordinatorWithoutAnAddress() {
    assertFails(ExitCode.USAGE, "raft", () -> admin.addCoordinator("n2", "", "n2:7000"));
  }

  @Test
  void raisingTheLatestFeatureLevelOnlyReportsIt() {
    RaiseLevelResponse validated =
        admin.raiseFeatureLevel(RaiseLevelRequest.newBuilder().setValidateOnly(true).build());

    assertThat(validated.getLevel()).isEqualTo(FeatureLevel.LATEST);
    assertThat(admin.raiseFeatureLevel()).isEqualTo(FeatureLevel.LATEST);
  }

  @Test
  void savesABackupOfTheCurrentRevision(@TempDir Path directory) {
    operator.groups().create("pay", GroupSpec.getDefaultInstance());
    Path file = directory.resolve("backup");

    assertThat(admin.saveBackup(file)).isEqualTo(operator.status().getRevision());

    assertThat(file).isNotEmptyFile();
    assertFails(ExitCode.FAILED, "cannot write", () -> admin.saveBackup(directory));
  }

  @Test
  void setsAndRestoresLogLevels() {
    String address = cluster.endpoint();

    assertThat(admin.setLogLevels(address, "raft=debug").getRaft()).isEqualTo("debug");
    assertThat(admin.logLevels(address).getRaft()).isEqualTo("debug");
    assertThat(admin.setLogLevels(address, "").getRaft()).isEqualTo("warn");
    assertFails(ExitCode.USAGE, "loud", () -> admin.setLogLevels(address, "loud"));
  }
}
