package io.baton.jepsen.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An operator moves the role away from a batch that waits in a socket, and so ignores interrupts.
 */
@Tag(Tier.SOAK)
@Tag(Area.MEMBERS)
@WithTestbed
final class StalledHandoverIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final AtomicInteger batches = new AtomicInteger();

  @Test
  void theCommandsFailAndNameTheFrameUntilTheOperatorForcesTheMove(Testbed testbed)
      throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create batch --demote-deadline 4s");
    try (ServerSocket input = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      start(testbed, "a", input);
      await().atMost(TIMEOUT).until(() -> batches.get() == 1);
      start(testbed, "b", input);

      assertThat(run(testbed, "baton switchover batch --deadline 1m"))
          .contains("a of batch has not confirmed its stop", "StalledHandoverIT.batch", "--force")
          .endsWith("exit 1\n");
      assertThat(run(testbed, "baton status --check"))
          .contains("DOWN", "batch has no working member", "StalledHandoverIT.batch")
          .endsWith("exit 11\n");
      assertThat(run(testbed, "baton drain batch a"))
          .contains("baton drain batch a --force")
          .endsWith("exit 1\n");
      assertThat(batches).hasValue(1);

      assertThat(run(testbed, "baton switchover batch --from a --force")).endsWith("exit 0\n");
      await().atMost(TIMEOUT).until(() -> batches.get() == 2);
    }
  }

  private static String run(Testbed testbed, String command) throws InterruptedException {
    return testbed.shell().run("set +e; " + command + "; echo exit $?");
  }

  private void start(Testbed testbed, String member, ServerSocket input) {
    Agent agent =
        testbed.closeAfterwards(
            Agent.builder()
                .endpoints(testbed.cluster().apiAddress(0))
                .group("batch")
                .member(member)
                .readiness(Readiness.READY)
                .settleTime(Duration.ZERO)
                .start());
    FutureTask<Boolean> loop =
        new FutureTask<>(() -> {
          agent.group().runWhileActive(lease -> batch(lease, input));
          return true;
        });
    Thread.ofPlatform().daemon().name(member).start(loop);
  }

  private void batch(Lease lease, ServerSocket input) throws IOException {
    lease.assertValid();
    batches.incrementAndGet();
    input.accept().close();
  }
}
