package io.baton.operator;

import static io.baton.operator.OperatorAssertions.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.proto.v1.Lease;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests real agents that create their group in a real coordinator. */
@Timeout(120)
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class CreateGroupOnJoinTest {
  @AutoClose private final InProcessCluster cluster = new InProcessCluster();

  private final GroupAdmin groups = cluster.connect().groups();

  @Test
  void aRunningMemberDoesNotBringBackItsDeletedGroup() {
    try (Agent agent = start(Map.of("ttl", "30s"))) {
      eventually(() -> groups.leases("").stream().anyMatch(Lease::getStarted));
      assertThat(groups.get("web").getSpec().getTtlMillis()).isEqualTo(30_000);

      groups.delete("web");
      awaitProblem(agent, "there is no group web");
      eventually(() -> groups.list().isEmpty());
    }
  }

  @Test
  void theAgentReportsWhyTheGroupCannotBeCreated() {
    try (Agent invalid = start(Map.of("ttl", "10m"));
        Agent sharded = start(Map.of("mode", "sharded", "slots", "4"))) {
      awaitProblem(invalid, "is not between");
      awaitProblem(sharded, "no shard listener");
      assertThat(groups.list()).isEmpty();
    }
  }

  private Agent start(Map<String, String> settings) {
    return Agent.builder()
        .endpoints(cluster.endpoint())
        .group("web")
        .member("a")
        .readiness(Readiness.READY)
        .createGroup(settings)
        .start();
  }

  private static void awaitProblem(Agent agent, String text) {
    eventually(() -> agent.problem().orElse("").contains(text));
  }
}
