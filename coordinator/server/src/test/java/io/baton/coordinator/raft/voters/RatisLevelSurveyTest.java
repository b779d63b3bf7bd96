package io.baton.coordinator.raft.voters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.TestCluster;
import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.service.level.LevelSupport;
import io.baton.coordinator.service.level.LevelSurvey;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SLOW)
final class RatisLevelSurveyTest {
  private static LevelSupport ask(LevelSurvey survey, String voter) throws Exception {
    CompletableFuture<LevelSupport> reply = new CompletableFuture<>();
    survey.ask(voter, reply::complete);
    return reply.get(TestCluster.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Test
  void onlyARunningVoterWithItsDataSupportsALevel(@TempDir Path root) throws Exception {
    TestCluster cluster = new TestCluster(root, TestCluster.tiny());
    try {
      cluster.bootstrapAndRegister("n1", "n2", "n3");
      TestNode asking = cluster.nodes.get("n1");
      LevelSurvey survey = new RatisLevelSurvey("n1", asking.log, asking.peers, Runnable::run);

      assertThat(ask(survey, "n1").level()).isEqualTo(FeatureLevel.LATEST);
      assertThat(ask(survey, "n2").level()).isEqualTo(FeatureLevel.LATEST);
      assertThat(ask(survey, "n2").uptimeMillis()).isPositive();
      assertThat(ask(survey, "n4")).as("no voter").isEqualTo(LevelSupport.NONE);

      cluster.stop("n3");
      assertThat(ask(survey, "n3")).as("stopped").isEqualTo(LevelSupport.NONE);

      cluster.wipe("n3");
      String address = cluster.start("n3").config.ownAddresses().apiAddress();
      await()
          .atMost(TestCluster.TIMEOUT)
          .until(() -> asking.peers.describe("n3", address).isPresent());
      assertThat(ask(survey, "n3")).as("without its data").isEqualTo(LevelSupport.NONE);
    } finally {
      cluster.close();
    }
  }
}
