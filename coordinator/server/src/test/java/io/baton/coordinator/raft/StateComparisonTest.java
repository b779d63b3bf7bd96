package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.service.port.StateVerdict.Kind;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateComparisonTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() throws IOException {
    cluster = new TestCluster(root, TestCluster.tiny());
    cluster.bootstrapAndRegister("n1", "n2", "n3");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  @Tag(Tier.SLOW)
  void theLeaderOfABusyClusterFindsThatItsOwnStateIsWrong() {
    TestNode leader = cluster.leader();
    keepBusyUntil(() -> leader.log.status().appliedIndex() > 50);
    corrupt(leader);

    keepBusyUntil(() -> !leader.contradicted.isEmpty());

    leader.contradicted.clear();
    awaitVerdict(leader.config.self(), Kind.DIVERGED, 0);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.COORDINATORS)
  void anIdleCoordinatorIsOnlyReportedUntilAMajorityContradictsIt() throws Exception {
    cluster.stop("n3");
    cluster.createGroups("g-", 1);
    TestNode wrong = cluster.nodes.get("n1");
    corrupt(wrong);

    awaitVerdict("n1", Kind.DISPUTED, 0);
    awaitVerdict("n2", Kind.DISPUTED, 0);
    assertThat(wrong.contradicted).isEmpty();

    cluster.start("n3");
    await().atMost(TestCluster.TIMEOUT).until(() -> !wrong.contradicted.isEmpty());
    wrong.contradicted.clear();
    awaitVerdict("n2", Kind.MATCHES, 0);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.COORDINATORS)
  void statesMatchAfterARestartAndAfterASnapshotInstallation() throws Exception {
    cluster.stop("n3");
    cluster.createGroups("g-", 400);
    cluster.awaitPurgedLogs();
    cluster.stop("n2");
    cluster.start("n2");
    cluster.start("n3");

    for (String id : cluster.nodes.keySet()) {
      awaitVerdict(id, Kind.MATCHES, 400);
    }
  }

  private void keepBusyUntil(BooleanSupplier condition) {
    await()
        .atMost(TestCluster.TIMEOUT)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          cluster.nodes.values().stream()
              .filter(TestNode::isReadyLeader)
              .forEach(node -> node.proposeRound(List.of(), List.of()));
          return condition.getAsBoolean();
        });
  }

  /** Applies a round that is not in the log. */
  private static void corrupt(TestNode node) {
    CommandRequest ghost =
        CommandRequest.of(new GroupCommand.CreateGroup("ghost", GroupSpec.DEFAULT));
    Round round =
        TestCommands.round(new RoundId(UUID.randomUUID(), 1), 1, List.of(), List.of(ghost));
    var _ = node.callOnCore(() -> StateMachine.apply(node.replica.state, round));
  }

  private void awaitVerdict(String id, Kind kind, long minIndex) {
    for (TestNode node : cluster.nodes.values()) {
      await().atMost(TestCluster.TIMEOUT).until(node::isStarted);
      await()
          .atMost(TestCluster.TIMEOUT)
          .until(
              () -> node.log.status().stateVerdicts().get(id),
              verdict -> verdict != null && verdict.kind() == kind && verdict.index() >= minIndex);
    }
  }
}
