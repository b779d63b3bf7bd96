package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Gives the leader a full, slow or stalled disk. It must hand over if another coordinator is better
 * off, and stay otherwise. The active member keeps its lease throughout.
 */
@Tag(Area.COORDINATORS)
@Requires(Need.C_COMPILER)
@WithTestbed
final class UnfitLeaderIT {
  private static final long BELOW_WATERMARK = 200L << 20;
  private static final List<String> WORK = List.of("sleep", "3600");

  private static LocalCluster cluster;
  private static TestGroup group;
  private static long epoch;

  private final Testbed testbed;
  private final ProblemList problems;

  UnfitLeaderIT(Testbed testbed) {
    this.testbed = testbed;
    this.problems = new ProblemList(testbed);
  }

  @BeforeAll
  static void startCluster(Testbed testbed) throws Exception {
    cluster =
        testbed.prepareCluster(
            ClusterPlan.of(3).withFlags("--timing.election-timeout=1s..2s"), Machine::withShim);
    cluster.startAll();
    for (int index = 0; index < 3; index++) {
      cluster.awaitServing(index, TIMEOUT);
    }
    group = testbed.createGroup("web", GroupSpec.newBuilder().setTtlMillis(30_000).build());
    testbed.member("web", "a").startActive(WORK);
    epoch = group.group().getLeases(0).getEpoch();
  }

  @AfterEach
  void repairTheDisksAndCheckTheLease() {
    IntStream.range(0, 3).forEach(index -> disk(index).reset());
    problems.awaitNone("disk-");
    assertThat(group.group().getLeasesList()).extracting(Lease::getEpoch).containsExactly(epoch);
    assertThat(group.actives()).containsExactly("a");
  }

  @Test
  @Tag(Tier.SOAK)
  void changesAreRejectedOnlyIfNoCoordinatorHasRoom() throws Exception {
    int first = cluster.awaitLeader(TIMEOUT);
    int full = (first + 1) % 3;
    int last = (first + 2) % 3;
    disk(full).freeSpace(BELOW_WATERMARK);
    problems.awaitProblem("disk-full " + cluster.id(full));
    assertThatThrownBy(() ->
            testbed.shell().run("baton coordinator transfer --timeout 1m --to " + cluster.id(full)))
        .hasMessageContaining(cluster.id(full) + " is low on disk space");

    disk(first).freeSpace(BELOW_WATERMARK);
    await().atMost(TIMEOUT).until(() -> cluster.confirmsLeadership(last));
    testbed.operator().groups().create("later", GroupSpec.getDefaultInstance());
    problems.awaitProblem("disk-full " + cluster.id(first));

    disk(last).freeSpace(BELOW_WATERMARK);
    Member newcomer = testbed.member("web", "b");
    newcomer.start(WORK);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(newcomer.log())
                .content()
                .contains("the coordinator leader is low on disk space"));
    assertThat(Files.readAllLines(newcomer.log()))
        .noneMatch(line -> line.matches(".*no coordinator responds.*disk space.*"));
    await()
        .atMost(TIMEOUT)
        .until(() -> cluster.countInLog(last, "remaining the leader although") > 0);
    assertThat(cluster.countInLog(last, "because this coordinator")).isZero();

    disk(full).reset();
    await().atMost(TIMEOUT).until(() -> group.isReady("b"));
  }

  @Test
  @Tag(Tier.SOAK)
  void aSlowLeaderHandsOverOnlyToAFastCoordinator() throws Exception {
    long before = handovers();
    IntStream.range(0, 3).forEach(index -> disk(index).fsyncDelay(Duration.ofMillis(300)));
    IntStream.range(0, 3).forEach(index -> problems.awaitProblem("disk-slow " + cluster.id(index)));
    await().during(Duration.ofSeconds(15)).atMost(TIMEOUT).until(() -> handovers() == before);

    int fast = (cluster.awaitLeader(TIMEOUT) + 1) % 3;
    disk(fast).reset();
    await().atMost(TIMEOUT).until(() -> cluster.confirmsLeadership(fast));
  }

  @Test
  @Tag(Tier.SOAK)
  void aStalledDiskIsReportedAndLosesTheLeadership() throws Exception {
    int stalled = cluster.awaitLeader(TIMEOUT);
    disk(stalled).fsyncDelay(Duration.ofHours(1));

    problems.awaitProblem("disk-failing " + cluster.id(stalled));
    assertThat(cluster.awaitLeader(TIMEOUT)).isNotEqualTo(stalled);
  }

  private static long handovers() {
    return IntStream.range(0, 3)
        .mapToLong(index -> cluster.countInLog(index, "because this coordinator"))
        .sum();
  }

  private ShimControl disk(int index) {
    return testbed.machine(cluster.id(index)).shim();
  }
}
