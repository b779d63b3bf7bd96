package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.grpc.StatusRuntimeException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Delays the syncs of coordinators with default timing. That must only slow the cluster down. */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires({Need.C_COMPILER, Need.NAMESPACES})
@Isolated
@WithTestbed
final class SlowDisksIT {
  private static final Duration SYNC = Duration.ofSeconds(1);

  private final Testbed testbed;
  private final LocalCluster cluster;
  private int leader;

  SlowDisksIT(Testbed testbed) {
    this.testbed = testbed;
    this.cluster = testbed.prepareCluster(ClusterPlan.of(3), Machine::withShim);
  }

  @BeforeEach
  void start() throws Exception {
    cluster.startAll();
    cluster.awaitServing();
    leader = cluster.awaitLeader(TIMEOUT);
  }

  @Test
  void theLeaderAndTheMembersStayAndALostHolderIsReplaced() throws Exception {
    testbed.createGroup("web", GroupSpec.newBuilder().setTtlMillis(5_000).build());
    List<String> work = List.of("sh", "-c", "touch working; exec sleep 3600");
    testbed.member("web", "a").startActive(work);
    testbed.member("web", "b").startReady(work);
    leader = cluster.awaitLeader(TIMEOUT);
    long term = term();
    long revision = testbed.operator().status().getRevision();

    delayAll(SYNC);
    await().during(Duration.ofSeconds(30)).atMost(TIMEOUT).until(() -> cluster.isRunning(leader));
    assertThat(term()).isEqualTo(term);
    long beforeTheLoss = cluster.localStatus(leader).orElseThrow().getRevision();

    testbed.machine("a").powerOff();
    measure("failover", () -> Files.exists(testbed.machine("b").directory().resolve("working")));
    delayAll(Duration.ZERO);
    assertThat(testbed.admin().events(revision + 1))
        .as("changes of members and leases before the loss")
        .noneMatch(event -> event.getRevision() <= beforeTheLoss && !event.getMember().isEmpty());
    assertThat(testbed.admin().events(revision + 1))
        .filteredOn(event -> event.getType().equals("MEMBER_GONE"))
        .extracting(Event::getMember)
        .containsExactly("a");
  }

  @Test
  void aLeaderIsElectedAlthoughNoLogWriteHasRevealedTheSlowDisks() {
    delayAll(SYNC);
    cluster.kill9(leader);
    measure("election", this::commitsWithAnotherLeader);
  }

  @Test
  void aFastCandidateWaitsForItsOnlyVoter() {
    delay((leader + 1) % 3, SYNC.multipliedBy(2));
    testbed.machine(cluster.id(leader)).powerOff();
    measure("election", this::commitsWithAnotherLeader);
  }

  @Test
  void anOperatorCanTransferTheLeadership() {
    delayAll(SYNC);
    testbed.createGroup("web", GroupSpec.getDefaultInstance());
    String next = cluster.id((leader + 1) % 3);
    assertThat(testbed.operator().cluster().transferLeadership(next)).isEqualTo(next);
  }

  @Test
  void aLeaderWithTheOnlySlowDiskHandsOver() throws Exception {
    testbed.createGroup("web", GroupSpec.getDefaultInstance());
    testbed.member("web", "a").startActive(List.of("sleep", "3600"));
    delay(leader, SYNC);
    measure("handover", this::commitsWithAnotherLeader);
    assertThat(cluster.countInLog(leader, "while a majority is ahead")).isPositive();
  }

  @Test
  void aCandidateSurvivesAStallOfItsVote() {
    delayAll(Duration.ofDays(1));
    cluster.kill9(leader);
    await()
        .during(Duration.ofSeconds(45))
        .atMost(TIMEOUT)
        .failFast(() -> IntStream.range(0, 3).filter(cluster::isRunning).count() < 2)
        .until(() -> !commitsWithAnotherLeader());
    delayAll(Duration.ZERO);
    measure("recovery", this::commitsWithAnotherLeader);
  }

  /** Delays the leader's disk last, so that it is never the only slow one. */
  private void delayAll(Duration sync) {
    IntStream.rangeClosed(1, 3).forEach(offset -> delay((leader + offset) % 3, sync));
  }

  private void delay(int index, Duration sync) {
    testbed.machine(cluster.id(index)).shim().fsyncDelay(sync);
  }

  private long term() {
    return cluster
        .admin(leader, TIMEOUT)
        .getStatus(GetStatusRequest.getDefaultInstance())
        .getTerm();
  }

  private boolean commitsWithAnotherLeader() {
    int current = cluster.leader().orElse(leader);
    try {
      return current != leader
          && cluster
                  .admin(current, Duration.ofSeconds(20))
                  .getStatus(GetStatusRequest.getDefaultInstance())
                  .getTerm()
              > 0;
    } catch (StatusRuntimeException notLeading) {
      return false;
    }
  }

  private static void measure(String step, Callable<Boolean> done) {
    long startNanos = System.nanoTime();
    await(step).atMost(Duration.ofMinutes(1)).until(done);
    System.out.println(step + " took " + Duration.ofNanos(System.nanoTime() - startNanos));
  }
}
