package io.baton.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.fence.EpochGate;
import io.baton.testing.Tier;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the interceptors with a service that accepts calls only from the newest epoch. The service
 * is gRPC's standard health service.
 */
@Tag(Tier.SLOW)
final class EpochsTest {
  private final AtomicReference<OptionalLong> epoch = new AtomicReference<>(OptionalLong.empty());
  private Server server;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws IOException {
    String name = InProcessServerBuilder.generateName();
    server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addService(
                ServerInterceptors.intercept(
                    new HealthStatusManager().getHealthService(),
                    Epochs.checking(EpochGate.inMemory("orders"))))
            .build()
            .start();
    channel =
        InProcessChannelBuilder.forName(name)
            .directExecutor()
            .intercept(Epochs.sending("orders", epoch::get))
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  private Status.Code callWithEpoch(long number) {
    epoch.set(number == 0 ? OptionalLong.empty() : OptionalLong.of(number));
    return call(channel);
  }

  private static Status.Code call(Channel channel) {
    try {
      var _ = HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
      return Status.Code.OK;
    } catch (StatusRuntimeException refused) {
      return refused.getStatus().getCode();
    }
  }

  @Test
  void onlyTheNewestEpochIsServed() {
    assertThat(callWithEpoch(7)).isEqualTo(Status.Code.OK);
    assertThat(callWithEpoch(9)).isEqualTo(Status.Code.OK);
    assertThat(callWithEpoch(7)).isEqualTo(Status.Code.FAILED_PRECONDITION);
    assertThat(callWithEpoch(9)).isEqualTo(Status.Code.OK);
  }

  @Test
  void aLeaseIsServedUntilALaterEpochHasCalled() throws InterruptedException {
    try (Agent agent = Agent.builder().local(true).group("orders").member("a").start()) {
      agent.group().ready();
      Lease lease = agent.group().awaitActive(Duration.ofMinutes(1)).orElseThrow();
      Channel leased = ClientInterceptors.intercept(channel, Epochs.sending(lease));
      assertThat(call(leased)).isEqualTo(Status.Code.OK);

      assertThat(callWithEpoch(lease.epoch() + 1)).isEqualTo(Status.Code.OK);

      epoch.set(OptionalLong.empty());
      assertThat(call(leased)).isEqualTo(Status.Code.FAILED_PRECONDITION);
    }
  }

  @Test
  void rejectsACallWithoutAnEpoch() {
    assertThat(callWithEpoch(0)).isEqualTo(Status.Code.INVALID_ARGUMENT);
  }
}
