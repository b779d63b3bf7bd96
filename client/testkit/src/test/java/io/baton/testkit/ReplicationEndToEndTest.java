package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicatedService;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests embedded replicated services with real agents and a real coordinator. */
@Timeout(120)
final class ReplicationEndToEndTest {
  private static final String GROUP = "store";

  private final TestCluster cluster = TestCluster.start();
  private final Store a = new Store("a");
  private final Store b = new Store("b");

  /** A service whose offsets the test sets. */
  private static final class Store implements ReplicatedService, RoleListener {
    private final String member;
    private volatile boolean primary;
    private volatile long offset = 10;
    private volatile long offsetAtPromotion;
    private volatile String upstream = "";
    private volatile Map<String, Long> confirmed = Map.of();
    private volatile Set<String> awaited = Set.of();
    private volatile boolean followHangs;

    Store(String member) {
      this.member = member;
    }

    @Override
    public ReplicaStatus probe() {
      return primary
          ? ReplicaStatus.primary(member, offset, confirmed)
          : ReplicaStatus.replica(member, offset, !upstream.isEmpty());
    }

    @Override
    public void follow(ActiveMember next) throws InterruptedException {
      upstream = next.address();
      if (followHangs) {
        new CountDownLatch(1).await();
      }
    }

    @Override
    public void demoteUnexpectedPrimary() {
      primary = false;
    }

    @Override
    public void setStandbys(Set<String> standbys, Set<String> synchronous) {
      awaited = synchronous;
    }

    @Override
    public boolean supportsSynchronousReplication() {
      return true;
    }

    @Override
    public Duration probeInterval() {
      return Duration.ofMillis(10);
    }

    @Override
    public void onActive(Lease lease) {
      offsetAtPromotion = offset;
      upstream = "";
      primary = true;
    }

    @Override
    public synchronized void onPassive(Cause cause) {
      offset += 5;
      primary = false;
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Agent join(Store store) {
    return cluster
        .agent(GROUP, store.member)
        .address(store.member + ":7000")
        .listener(store)
        .replicatedService(store)
        .start();
  }

  /** Starts the primary "a" and the replica "b", and returns the primary's agent. */
  private Agent start(TestGroup group) {
    cluster.createGroup(GROUP, group);
    Agent primary = join(a);
    cluster.awaitActive(GROUP, "a");
    join(b);
    until(() -> b.upstream.equals("a:7000"));
    return primary;
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(SlowWork.TIMEOUT).pollInterval(Duration.ofMillis(5)).until(condition);
  }

  @Test
  void theSuccessorStartsOnceItHasTheLastWritesAndTheFormerPrimaryFollowsIt() {
    Agent primary = start(TestGroup.activePassive().asynchronousReplication());
    cluster.awaitReady(GROUP, "b");

    primary.close();
    assertThat(cluster.active(GROUP)).isEmpty();
    b.offset = 15;
    cluster.awaitActive(GROUP, "b");
    assertThat(b.offsetAtPromotion).isEqualTo(15);

    join(a);
    until(() -> a.upstream.equals("b:7000"));
  }

  @Test
  void thePrimaryWaitsForAStandbyOnlyWhileItIsConnected() {
    start(TestGroup.activePassive().synchronousReplication());
    a.confirmed = Map.of("b", 10L);
    until(() -> a.awaited.equals(Set.of("b")));
    a.confirmed = Map.of();
    until(() -> a.awaited.isEmpty());
  }

  @Test
  void aReplicaThatBecomesAPrimaryIsDemotedEvenIfItsFollowCallHangs() {
    b.followHangs = true;
    start(TestGroup.activePassive().asynchronousReplication());
    b.primary = true;
    until(() -> !b.primary);
    assertThat(cluster.active(GROUP)).containsExactly("a");
  }
}
