package io.baton.agent.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.StreamCloseReason;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterReplacementTest {
  private final CoreScript script = new CoreScript().joined();

  @Test
  void oneStrayEndpointDuringAnOutageIsNoReasonToRestart() {
    assertThat(isReplacedAfter(30_000, "n1:1")).isFalse();
  }

  @Test
  void aForeignMajorityIsAReplacementUntilTheOwnClusterReturns() {
    assertThat(isReplacedAfter(4_000, "n1:1", "n3:1")).isFalse();
    assertThat(isReplacedAfter(10_000, "n1:1", "n3:1")).isTrue();
    script.advance(600);
    script.welcome();
    assertThat(isReplacedAfter(0)).isFalse();
  }

  @Test
  void aForeignClusterThatIsStoppedAgainLeavesOnlyAnOutage() {
    assertThat(isReplacedAfter(10_000, "n1:1", "n2:1", "n3:1")).isTrue();
    assertThat(isReplacedAfter(10_000)).isFalse();
  }

  private boolean isReplacedAfter(long millis, String... foreign) {
    for (long passed = 0; passed < millis; passed += 100) {
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          Set.of(foreign).contains(script.address)
              ? new StreamCloseReason.Refused(
                  new AgentProblem(ProblemCode.WRONG_CLUSTER, "other"), "")
              : new StreamCloseReason.Broken("down"));
      script.advance(100);
    }
    return script.core.isClusterReplaced(script.now().nanos());
  }
}
