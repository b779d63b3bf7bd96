package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.operator.Drain;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests, with real agents, that a drain succeeds only while its successor works. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class DrainOutcomeTest {
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final RoleListener stopsOnRequest =
      new RoleListener() {
        @Override
        public void onActive(Lease lease) {}

        @Override
        public void onPassive(Cause cause) {
          stopped.join();
        }
      };

  @Test
  void aDrainDoesNotSucceedWhileItsSuccessorExits() throws IOException {
    try (LiveCluster cluster = new LiveCluster()) {
      cluster.createGroup("ci", Mode.MODE_ACTIVE_PASSIVE);
      cluster.join("ci", "n2", member -> member);
      Agent successor = cluster.join("ci", "n1", member -> member.listener(stopsOnRequest));
      Drain drain = cluster.operator().drain("ci", "n2");
      awaitLease(cluster, l -> l.getMember().equals("n1") && l.getStarted() && !l.getUnconfirmed());
      Thread.ofPlatform().start(successor::close);
      awaitLease(cluster, lease -> lease.hasRelease());

      try {
        assertThatThrownBy(() -> drain.await(Duration.ZERO))
            .hasMessageContaining("the role may still return");
      } finally {
        stopped.complete(null);
      }

      assertThatThrownBy(() -> drain.await(Duration.ofMinutes(1)))
          .hasMessageContaining("the role in ci returned to n2");
      assertThat(cluster.holders()).containsExactly("n2");
    }
  }

  private static void awaitLease(LiveCluster cluster, Predicate<io.baton.proto.v1.Lease> test) {
    LiveCluster.eventually(() -> cluster.operator().groups().leases("ci").stream().anyMatch(test));
  }
}
