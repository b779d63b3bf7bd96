package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.ShardListener;
import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.proto.v1.AgentMessage;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests large reports. A coordinator accepts messages of up to 256 KB, and closes a stream that
 * sends a larger one.
 */
@Timeout(120)
class LongReportTest {
  private static final int SLOTS = 1_024;

  @Test
  void reportsFailuresOfManySlotsWithoutBreakingTheStream() throws Exception {
    ShardListener failing =
        new ShardListener() {
          @Override
          public void onAssigned(List<Lease> leases) {
            throw new IllegalStateException("x".repeat(600));
          }

          @Override
          public void onRevoked(List<Lease> leases, Cause cause) {}
        };
    try (FakeCoordinator coordinator = new FakeCoordinator(30_000);
        Agent agent =
            Agent.builder()
                .endpoints(coordinator.address())
                .group("g")
                .member("m")
                .shards(failing)
                .readiness(Readiness.READY)
                .start()) {
      await().until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
      coordinator.grantSlots("g", SLOTS);

      await().until(() -> coordinator.lapsedCount() == SLOTS);

      assertThat(agent.isConnected()).isTrue();
      assertThat(coordinator.received().stream().filter(AgentMessage::hasOpen)).hasSize(1);
    }
  }

  @Test
  void distinguishesAnOverloadedStreamFromABrokenOne() {
    assertThat(
            InboundCodec.closeReason(Status.RESOURCE_EXHAUSTED.withDescription("too large"), null))
        .isEqualTo(
            new StreamCloseReason.Overloaded(
                new AgentProblem(ProblemCode.UNAVAILABLE, "RESOURCE_EXHAUSTED too large")));
    assertThat(InboundCodec.closeReason(Status.UNAVAILABLE, null))
        .isInstanceOf(StreamCloseReason.Broken.class);
  }
}
