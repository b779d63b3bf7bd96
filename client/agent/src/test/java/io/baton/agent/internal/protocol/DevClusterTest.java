package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an agent moves to another cluster only if both are development clusters. */
class DevClusterTest {
  private final CoreScript script = new CoreScript();

  private void welcome(String clusterId, boolean dev) {
    KnownLeader leader = new KnownLeader(1, script.address, List.of());
    script.receive(new InboundMessage.Welcome(clusterId, SESSION, 10, 5_000, leader, dev));
    script.receive(
        new InboundMessage.CompleteSet(SESSION, ++script.revision, List.of(), List.of()));
  }

  private LeaseLifecycle activeIn(boolean dev) {
    script.core.start(script.now());
    welcome("first", dev);
    script.acceptJoin();
    return script.activate(30);
  }

  private void refusedBy(String devClusterId) {
    script.core.onStreamClosed(
        script.now(),
        script.stream,
        new StreamCloseReason.Refused(
            new AgentProblem(ProblemCode.WRONG_CLUSTER, "another cluster"), devClusterId));
    script.advance(100);
  }

  @Test
  void theLeaseEndsAndTheAgentJoinsTheNextDevelopmentCluster() {
    LeaseLifecycle old = activeIn(true);

    refusedBy("second");

    assertThat(script.isValid(old)).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 LOST");
    assertThat(script.lastOpen)
        .isEqualTo(new OutboundMessage.Open("agent", 2, 0, "second", 0, false));
    script.onPassiveReturns(30);
    script.revision = 1;
    welcome("second", true);
    script.acceptJoin();
    assertThat(script.isValid(script.activate(31))).isTrue();
  }

  @ParameterizedTest(name = "first is a development cluster: {0}; second: {1}")
  @CsvSource({"false, false", "false, true", "true, false"})
  void aRealClusterIsNeitherLeftNorJoined(boolean firstIsDev, boolean secondIsDev) {
    activeIn(firstIsDev);

    refusedBy(secondIsDev ? "second" : "");

    assertThat(script.takeEffects()).contains("problem another cluster");
    assertThat(script.lastOpen.clusterId()).isEqualTo("first");
    assertThat(script.lastOpen.session()).isEqualTo(SESSION);
  }
}
