package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.watch.GroupWatch;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what the other members see when a running agent joins and leaves a group. */
@Tag(Tier.SLOW)
@Timeout(120)
final class JoinAndLeaveEndToEndTest {
  private static final String HOME = "home";
  private static final String TENANT = "tenant";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final TestCluster cluster = TestCluster.start();
  private Agent a;
  private Lease home;

  @BeforeEach
  void startAnAgentWithAnotherRole() throws InterruptedException {
    cluster.createGroup(HOME);
    cluster.createGroup(
        TENANT, TestGroup.activePassive().deadlines(TIMEOUT, Duration.ofMinutes(10)));
    a = cluster.agent(HOME, "a").start();
    home = a.group().awaitActive(TIMEOUT).orElseThrow();
  }

  @AfterEach
  void theOtherRoleIsKept() {
    try (cluster) {
      assertThat(a.group(HOME).lease()).contains(home);
    }
  }

  private GroupHandle join() {
    return a.join(TENANT, group -> group.readiness(Readiness.READY));
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().pollInterval(Duration.ofMillis(2)).atMost(TIMEOUT).until(condition);
  }

  @Test
  void leavingKeepsTheLeaseForARunningTaskAndThenHandsOver() throws Exception {
    GroupHandle tenant = join();
    assertThat(tenant.awaitActive(TIMEOUT)).isPresent();
    Agent b = cluster.agent(TENANT, "b").start();
    GroupWatch members = b.group().subscribe();
    cluster.awaitReady(TENANT, "b");
    Semaphore mayReturn = new Semaphore(0);
    new Thread(() -> tenant.runIfActive(lease -> mayReturn.acquireUninterruptibly())).start();
    await(mayReturn::hasQueuedThreads);

    CompletableFuture<Void> left = tenant.leaveAsync(Duration.ofHours(1));
    cluster.advanceTime(Duration.ofMinutes(3));

    assertThat(b.group().role()).isEqualTo(Role.PASSIVE);
    assertThat(left).isNotDone();
    mayReturn.release();
    left.get();
    cluster.awaitActive(TENANT, "b");
    await(() -> members.latest().members().keySet().equals(Set.of("b")));
  }

  @Test
  void aGroupThatIsLeftDuringAnOutageIsLeftAfterwards() throws InterruptedException {
    GroupHandle tenant = join();
    assertThat(tenant.awaitActive(TIMEOUT)).isPresent();
    cluster.agent(TENANT, "b").start();
    cluster.awaitReady(TENANT, "b");

    cluster.partition("a");
    await(() -> !a.isConnected());
    tenant.leave();
    cluster.heal("a");
    cluster.advanceTime(Duration.ofSeconds(5));

    cluster.awaitActive(TENANT, "b");
  }

  @Test
  void leavingBeforeTheJoinIsAnsweredLeavesNoMemberBehind() throws InterruptedException {
    for (int i = 0; i < 200; i++) {
      GroupHandle tenant = join();
      var _ = tenant.leaveAsync(TIMEOUT);
      await(() -> !a.groups().contains(TENANT));
    }

    Agent b = cluster.agent(TENANT, "b").start();
    GroupWatch members = b.group().subscribe();
    cluster.awaitActive(TENANT, "b");
    await(() -> members.latest().members().keySet().equals(Set.of("b")));
    b.close();
    assertThat(join().awaitActive(TIMEOUT)).isPresent();
  }
}
