package io.baton.coordinator.state;

import static io.baton.coordinator.state.model.HistoryEvent.Type.CLUSTER_FOUNDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.COORDINATOR_REGISTERED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.COORDINATOR_RETIRED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEADER_SUSPECTED_ITSELF;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEVEL_RAISED;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the cluster-level commands: bootstrap, the feature level, registering and retiring
 * coordinators, and a leader's report of a mass session loss (protocol rule 10).
 */
final class CoordinatorsTest {
  private static final CoordinatorInfo N1 = coordinator("n1", "dir-1");
  private static final CoordinatorInfo N2 = coordinator("n2", "dir-2");

  private final StateFixture cluster = new StateFixture();

  CoordinatorsTest() {
    cluster.accept(new ClusterCommand.Found("c-1", 60_000, 5_000, List.of(N1)));
  }

  @Test
  void bootstrapSetsTheClusterIdAndRegistersTheCoordinators() {
    assertThat(cluster.types()).containsExactly(CLUSTER_FOUNDED, COORDINATOR_REGISTERED);
    assertThat(cluster.state().cluster().id()).isEqualTo("c-1");
    assertThat(cluster.state().cluster().revision()).isEqualTo(2);
    assertThat(cluster.state().coordinators()).containsEntry("n1", N1);
  }

  @Test
  void aClusterIsBootstrappedOnlyOnce() {
    cluster.assertRejected(
        Code.ALREADY_EXISTS,
        "cluster_id",
        new ClusterCommand.Found("c-2", 60_000, 5_000, List.of()));
  }

  @Test
  void theFeatureLevelIsRaisedOnceAndNeverLowered() {
    StateFixture old = new StateFixture(FeatureLevel.FIRST);
    old.raiseLevel();
    assertThat(old.types()).containsExactly(LEVEL_RAISED);
    assertThat(old.state().cluster().featureLevel()).isEqualTo(FeatureLevel.LATEST);

    for (int level : List.of(FeatureLevel.FIRST, FeatureLevel.LATEST)) {
      old.accept(TestCommands.raiseLevel(level));
      assertThat(old.events()).isEmpty();
      assertThat(old.state().cluster().featureLevel()).isEqualTo(FeatureLevel.LATEST);
    }
  }

  @Test
  void aCoordinatorIsRegisteredUnderAFreeId() {
    cluster.accept(new ClusterCommand.RegisterCoordinator(N2));
    assertThat(cluster.types()).containsExactly(COORDINATOR_REGISTERED);

    cluster.accept(new ClusterCommand.RegisterCoordinator(N2));
    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void aCoordinatorCanChangeItsAddresses() {
    CoordinatorInfo moved = new CoordinatorInfo("n1", "dir-1", "elsewhere:7000", "r", "h", false);

    cluster.accept(new ClusterCommand.RegisterCoordinator(moved));

    assertThat(cluster.state().coordinators()).containsEntry("n1", moved);
  }

  /** One disk must not count as two voters. */
  @Test
  void noTwoCoordinatorsShareAnAddress() {
    CoordinatorInfo atItsRaftPort =
        new CoordinatorInfo("n3", "dir-3", "n3:7000", N1.raftAddress(), "n3:7001", false);
    CoordinatorInfo atItsApiPort =
        new CoordinatorInfo("n3", "dir-3", N1.apiAddress(), "n3:7002", "n3:7001", false);

    cluster.assertRejected(
        Code.PRECONDITION, "raft_address", new ClusterCommand.RegisterCoordinator(atItsRaftPort));
    cluster.assertRejected(
        Code.PRECONDITION, "api_address", new ClusterCommand.RegisterCoordinator(atItsApiPort));

    cluster.accept(new ClusterCommand.RegisterCoordinator(N2));
    cluster.accept(new ClusterCommand.RetireCoordinator("n1"));
    cluster.accept(new ClusterCommand.RegisterCoordinator(atItsRaftPort));
  }

  @Test
  void anotherDirectoryOfTheSameGenerationIsRejected() {
    cluster.assertRejected(
        Code.ALREADY_EXISTS,
        "id",
        new ClusterCommand.RegisterCoordinator(coordinator("n1", "dir-9")));
  }

  @Test
  void aRejoinedDirectoryReplacesTheOldOnePermanently() {
    var rejoin = new ClusterCommand.RegisterCoordinator(N1.withDirectory("dir-9", 1));

    cluster.accept(rejoin);

    assertThat(cluster.events().get(0).details()).containsEntry("generation", "1");
    cluster.assertRejected(Code.ALREADY_EXISTS, "id", new ClusterCommand.RegisterCoordinator(N1));
  }

  @Test
  void aRetiredIdStaysUsed() {
    cluster.accept(new ClusterCommand.RetireCoordinator("n1"));
    assertThat(cluster.types()).containsExactly(COORDINATOR_RETIRED);

    cluster.assertRejected(Code.ALREADY_EXISTS, "id", new ClusterCommand.RegisterCoordinator(N1));
    cluster.accept(new ClusterCommand.RetireCoordinator("n1"));
    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void anUnknownCoordinatorCanNotRetire() {
    cluster.assertRejected(Code.NOT_FOUND, "id", new ClusterCommand.RetireCoordinator("n9"));
  }

  @Test
  void aMassSessionLossIsReportedAtMostOncePerTerm() {
    cluster.accept(new LeaderCommand.SuspectSelf("n1", 4, 12, 20));
    assertThat(cluster.types()).containsExactly(LEADER_SUSPECTED_ITSELF);
    assertThat(cluster.state().cluster().suspectedTerm()).isEqualTo(4);

    cluster.assertRejected(Code.CONFLICT, "", new LeaderCommand.SuspectSelf("n1", 4, 12, 20));
    cluster.assertRejected(Code.CONFLICT, "", new LeaderCommand.SuspectSelf("n2", 3, 12, 20));
    cluster.accept(new LeaderCommand.SuspectSelf("n2", 5, 12, 20));
  }

  private static CoordinatorInfo coordinator(String id, String directory) {
    return new CoordinatorInfo(id, directory, id + ":7000", id + ":7002", id + ":7001", false);
  }
}
