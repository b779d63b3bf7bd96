package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.ProblemCode;
import io.baton.agent.Role;
import io.baton.agent.RoleListener;
import io.baton.agent.lock.LockRequest;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests members that declare active-passive, but join an all-active group. */
@ExtendWith(BatonExtension.class)
@Timeout(60)
@Tag(Tier.SLOW)
final class DeclaredModeEndToEndTest {
  private static final Map<String, String> DECLARED = Map.of("mode", "active-passive");

  private final AtomicInteger starts = new AtomicInteger();
  private final RoleListener listener =
      new RoleListener() {
        @Override
        public void onActive(Lease lease) {
          starts.incrementAndGet();
        }

        @Override
        public void onPassive(Cause cause) {}
      };

  @BeforeEach
  void createGroup(TestCluster cluster) {
    cluster.createGroup("jobs", TestGroup.allActive());
  }

  @Test
  void aListenerIsNeverStartedButLocksWork(TestCluster cluster) throws InterruptedException {
    Agent agent = cluster.agent("jobs", "a").createGroup(DECLARED).listener(listener).start();

    agent
        .group()
        .locks()
        .acquire(LockRequest.of("x").waitTimeout(Duration.ofSeconds(30)))
        .orElseThrow()
        .close();

    assertThat(agent.problems())
        .extracting(AgentProblem::code)
        .containsExactly(ProblemCode.PRECONDITION);
    assertThat(agent.problem().orElseThrow()).contains("use a separate active-passive group");
    assertThat(starts).hasValue(0);
  }

  @Test
  void aMemberIsAcceptedUntilItFirstUsesTheRole(TestCluster cluster) {
    List<Predicate<GroupHandle>> uses =
        List.of(
            group -> group.runIfActive(lease -> {}),
            group -> group.runIfActive(group.leases().get(0).slot(), lease -> {}),
            group -> group.role() == Role.ACTIVE);
    for (int i = 0; i < uses.size(); i++) {
      Agent agent = cluster.agent("jobs", "m" + i).createGroup(DECLARED).start();
      cluster.awaitActive("jobs", "m" + i);
      assertThat(agent.group().peekLease()).isPresent();
      assertThat(agent.problems()).isEmpty();

      assertThat(uses.get(i).test(agent.group())).isFalse();
      assertThat(agent.problem().orElseThrow()).contains("several active members");
    }
  }

  @Test
  void theDefaultModeIsNoDeclaration(TestCluster cluster) {
    cluster.agent("jobs", "a").createGroup(Map.of("ttl", "10s")).listener(listener).start();

    cluster.awaitActive("jobs", "a");
    assertThat(starts).hasValue(1);
  }
}
