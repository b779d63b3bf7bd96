package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Size;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No client's load stops a healthy holder, keeps out a restarted member or a lock, or delays a
 * failover. The cluster has one coordinator, so no other can extend the lease. The members append
 * to one file while they work.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Isolated
@Timeout(900)
@WithTestbed
final class OverloadIT {
  private static final Duration TTL = Duration.ofSeconds(5);

  /** The documented 5.15 s until the grant, and time for the successor's command to start. */
  private static final Duration FAILOVER_TIME = TTL.plusSeconds(2);

  private static final Duration LOAD_TIME = Size.of(TTL.multipliedBy(2), Duration.ofMinutes(3));
  private static final int LINES_PER_SECOND = 5;

  private final Testbed testbed;
  private final Path work;

  OverloadIT(Testbed testbed) throws IOException {
    this.testbed = testbed;
    work = Files.createFile(testbed.directory().resolve("work"));
  }

  @ParameterizedTest
  @EnumSource
  void withAHeapOf128Megabytes(ClientLoad.Kind kind) throws Exception {
    run(kind, ClusterPlan.of(1).withJvmOptions("-Xmx128m"), 128);
  }

  @ParameterizedTest
  @EnumSource
  void withTheDefaultHeap(ClientLoad.Kind kind) throws Exception {
    run(kind, ClusterPlan.of(1).withJvmOptions(), 512);
  }

  private void run(ClientLoad.Kind kind, ClusterPlan plan, long heapMegabytes) throws Exception {
    LocalCluster cluster = testbed.startCluster(plan);
    await("the size of the old generation")
        .atMost(TIMEOUT)
        .until(() -> oldGenerationBytes(cluster) >> 20, size -> size == heapMegabytes - 32);
    TestGroup group =
        testbed.createGroup("work", GroupSpec.newBuilder().setTtlMillis(TTL.toMillis()).build());
    SupervisorProcess holder = testbed.member("work", "a").startActive(command("a"));
    SupervisorProcess standby = testbed.member("work", "b").startReady(command("b"));

    try (ClientLoad load = new ClientLoad(testbed, group.name())) {
      load.start(kind);
      standby.killNode();
      testbed.member("work", "b").start(command("b"));
      awaitWork(LOAD_TIME);
      // The killed standby has expired meanwhile.
      await().atMost(TIMEOUT).until(() -> group.isReady("b"));
      assertThat(workers()).containsExactly("a");

      holder.killNode();
      long startNanos = System.nanoTime();
      await("the failover").atMost(TIMEOUT).until(() -> workers().contains("b"));
      Duration failover = Duration.ofNanos(System.nanoTime() - startNanos);
      System.out.printf("%s at %d MB: the failover took %s%n", kind, heapMegabytes, failover);
      assertThat(failover).isLessThan(FAILOVER_TIME);
      awaitWork(Duration.ofSeconds(1));
      assertThat(workers()).containsExactly("a", "b");
      load.assertServedOrRefused();
      var _ = testbed.shell().run("baton lock work nightly -- true");
    }
    assertThat(cluster.countInLog(0, "leads no more")).isZero();
  }

  private static long oldGenerationBytes(LocalCluster cluster) {
    return cluster.localStatus(0).stream()
        .flatMap(status -> status.getConditionsList().stream())
        .mapToLong(condition -> condition.getResources().getMaxHeapBytes())
        .sum();
  }

  /** Waits until the members have worked for that much longer. */
  private void awaitWork(Duration time) throws IOException {
    long lines = Files.readAllLines(work).size() + LINES_PER_SECOND * time.toSeconds();
    await("more work")
        .atMost(time.multipliedBy(2).plus(TTL))
        .until(() -> Files.readAllLines(work).size() >= lines);
  }

  private List<String> command(String id) {
    return List.of("sh", "-c", "while :; do echo %s $$ >>%s; sleep 0.2; done".formatted(id, work));
  }

  /** Returns the member of each uninterrupted stretch of one process's work. */
  private List<String> workers() throws IOException {
    List<String> lines = Files.readAllLines(work);
    return IntStream.range(0, lines.size())
        .filter(i -> i == 0 || !lines.get(i).equals(lines.get(i - 1)))
        .mapToObj(i -> lines.get(i).substring(0, 1))
        .toList();
  }
}
