package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static io.baton.jepsen.coordinators.Coordinators.assertSameStateWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps a coordinator down until the others have purged the log entries that it needs. */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class SnapshotCatchUpIT {
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?([0-9]+).*");
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final Map<String, Long> acknowledged = new TreeMap<>();

  @Test
  void aCoordinatorInstallsASnapshotAndRestartsFromIt(Testbed testbed) throws Exception {
    LocalCluster cluster =
        testbed.startCluster(
            ClusterPlan.of(3)
                .withFlags(
                    "--advanced.snapshot-entries=200",
                    "--advanced.kept-entries=100",
                    "--advanced.segment-size=64KB"));
    writeUntilPurged(testbed, ALL, 0);
    assertSameStateWith(testbed, acknowledged);
    int node = (cluster.awaitLeader(TIMEOUT) + 1) % 3;
    long applied =
        Await.value("a status", TIMEOUT, () -> cluster.localStatus(node)).getAppliedIndex();

    cluster.kill9(node);
    writeUntilPurged(testbed, ALL.stream().filter(other -> other != node).toList(), applied + 1);
    cluster.start(node);
    assertSameStateWith(testbed, acknowledged);

    cluster.kill9(node);
    cluster.start(node);
    assertSameStateWith(testbed, acknowledged);
    assertThat(firstEntry(cluster, node))
        .as("first entry after the snapshot")
        .isGreaterThan(applied);
  }

  private void writeUntilPurged(Testbed testbed, List<Integer> nodes, long entry) {
    List<GroupWriter> writers =
        Stream.generate(() -> new GroupWriter(testbed, Duration.ZERO)).limit(8).toList();
    try {
      // A listing fails if a coordinator deletes a segment meanwhile.
      await()
          .atMost(TIMEOUT)
          .ignoreException(UncheckedIOException.class)
          .until(
              () -> nodes.stream().allMatch(node -> firstEntry(testbed.cluster(), node) > entry));
      writers.forEach(GroupWriter::assertNoFailure);
    } finally {
      writers.forEach(GroupWriter::close);
    }
    writers.forEach(writer -> acknowledged.putAll(writer.acknowledged()));
  }

  private static long firstEntry(LocalCluster cluster, int node) {
    try (Stream<Path> files = Files.walk(cluster.dataDirectory(node))) {
      return files
          .map(file -> SEGMENT.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .mapToLong(segment -> Long.parseLong(segment.group(1)))
          .min()
          .orElse(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
