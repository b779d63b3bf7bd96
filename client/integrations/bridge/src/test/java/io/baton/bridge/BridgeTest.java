package io.baton.bridge;

import static io.baton.bridge.Work.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.Role;
import io.baton.agent.RoleListener;
import io.baton.testing.Tier;
import io.baton.testkit.BatonExtension;
import io.baton.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BatonExtension.class)
@Timeout(60)
@Tag(Tier.SLOW)
final class BridgeTest implements OldElection.Candidacy, RoleListener {
  private final List<String> steps = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Lease> grantedLease = new CompletableFuture<>();
  private volatile boolean leads;
  private volatile boolean stopFails;

  private Agent startAndAwaitCandidacy(TestCluster cluster) {
    cluster.createGroup("reports");
    OldElection election =
        () -> {
          steps.add("enters");
          return this;
        };
    Agent agent = new Bridge(election).start(cluster.agent("reports", "a"), this);
    await().atMost(TIMEOUT).until(() -> steps.contains("enters"));
    return agent;
  }

  @Test
  void isActiveOnlyWhileItAlsoLeadsTheOldElection(TestCluster cluster) throws Exception {
    Agent agent = startAndAwaitCandidacy(cluster);
    assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);

    leads = true;
    cluster.awaitActive("reports", "a");
    leads = false;

    assertThat(grantedLease.get().isValid()).isFalse();
    await().atMost(TIMEOUT).until(() -> steps.contains("withdraws"));
    assertThat(steps).startsWith("enters", "active", "passive", "withdraws");
  }

  @Test
  void ownsItsSlotOnlyWhileItAlsoLeadsTheOldElection(TestCluster cluster) {
    GroupHandle group = startAndAwaitCandidacy(cluster).group();
    assertOwnsNoSlot(group);

    leads = true;
    cluster.awaitActive("reports", "a");
    assertThat(group.runIfActive(0, Lease::assertValid)).isTrue();
    assertThat(group.leases()).containsExactly(group.assertOwns(0));

    leads = false;
    assertOwnsNoSlot(group);
  }

  private static void assertOwnsNoSlot(GroupHandle group) {
    assertThat(group.runIfActive(0, lease -> {})).as("ran beside the old leader").isFalse();
    assertThat(group.owns(0)).isFalse();
    assertThat(group.leases()).isEmpty();
    assertThatThrownBy(() -> group.assertOwns(0)).isInstanceOf(NotActiveException.class);
  }

  @Test
  void losingTheOldElectionEndsTheLeaseOfARunningTask(TestCluster cluster) {
    Agent agent = startAndAwaitCandidacy(cluster);
    leads = true;
    cluster.awaitActive("reports", "a");

    boolean ran =
        agent
            .group()
            .runIfActive(lease -> {
              leads = false;
              await().atMost(Duration.ofSeconds(5)).until(() -> !lease.isValid());
            });

    assertThat(ran).isTrue();
    assertThat(grantedLease.join().remainingToStop()).isZero();
  }

  @Test
  void theOldElectionWaitsForAStopThatIsRepeated(TestCluster cluster) {
    Agent agent = startAndAwaitCandidacy(cluster);
    leads = true;
    cluster.awaitActive("reports", "a");
    stopFails = true;

    agent.group().resign();

    await().atMost(TIMEOUT).until(() -> steps.stream().filter("passive"::equals).count() > 1);
    assertThat(steps).doesNotContain("withdraws");
    stopFails = false;
    await().atMost(TIMEOUT).until(() -> steps.contains("withdraws"));
  }

  @Test
  void aMemberThatLosesTheOldElectionWithdrawsEvenIfItsStopFails(TestCluster cluster) {
    cluster.createGroup("reports");
    RoleListener failing =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {}

          @Override
          public void onPassive(Cause cause) {
            throw new IllegalStateException("still running");
          }
        };
    leads = true;
    Agent agent = new Bridge(() -> this).start(cluster.agent("reports", "a"), failing);
    cluster.awaitActive("reports", "a");
    cluster.agent("reports", "b").start();
    cluster.awaitReady("reports", "b");

    leads = false;

    cluster.awaitActive("reports", "b");
    await().atMost(TIMEOUT).until(() -> steps.contains("withdraws"));
    assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);
  }

  @Test
  void aMemberThatNeverLedGetsNoCallbacksAndWithdrawsOnClose(TestCluster cluster) {
    startAndAwaitCandidacy(cluster).close();

    assertThat(steps).containsExactly("enters", "withdraws");
  }

  @Override
  public boolean leads() {
    return leads;
  }

  @Override
  public void withdraw() {
    steps.add("withdraws");
  }

  @Override
  public void onActive(Lease lease) {
    steps.add("active");
    grantedLease.complete(lease);
  }

  @Override
  public void onPassive(Cause cause) {
    steps.add("passive");
    if (stopFails) {
      throw new IllegalStateException("still running");
    }
  }
}
