package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.CodedInputStream;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Coordinator;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Gives one of three real coordinators a wrong state, and follows the printed remedy. */
@Timeout(900)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class DivergedCoordinatorIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int SEGMENT_HEADER_BYTES = 8;

  @Test
  void aLeaderThatTheMajorityContradictsStopsUntilItHasRejoined(Testbed testbed) throws Exception {
    LocalCluster cluster =
        testbed.startCluster(ClusterPlan.of(3).withJvmOptions("-Xmx256m", "-Xshare:auto"));
    OperatorShell console = testbed.shell();
    console.run("baton group create sound --timeout 1m");
    awaitGroup(cluster, "sound");
    cluster.kill9(0);
    cluster.kill9(2);
    rewriteLog(cluster.dataDirectory(0), "sound", "ghost");
    cluster.start(0);

    await()
        .atMost(TIMEOUT)
        .until(() ->
            seesN1(cluster, 0, Coordinator::getStateMismatch)
                && seesN1(cluster, 1, Coordinator::getStateMismatch));
    assertThat(console.run("baton status --timeout 1m")).contains("n1 differs", "n2 differs");
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> console.run("baton coordinator transfer --to n1 --timeout 1m"));

    cluster.start(2);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0));
    assertThat(cluster.status(0)).hasValue(1);
    assertThat(cluster.countInLog(0, "'baton coordinator rejoin n1'")).isEqualTo(1);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            seesN1(cluster, 1, Coordinator::getDiverged)
                && seesN1(cluster, 2, Coordinator::getDiverged));
    assertThat(console.run("baton status --timeout 1m"))
        .contains("quorum 2/3", "n1 is out of service", "baton coordinator rejoin n1")
        .doesNotContain("ghost");
    assertThat(metrics(cluster)).contains("baton_state_mismatch{peer=\"n1\"} 1");

    cluster.start(0);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0));
    assertThat(cluster.countInLog(0, "cannot start: the state of coordinator n1")).isEqualTo(1);

    Files.move(cluster.dataDirectory(0), cluster.directory().resolve("diverged"));
    cluster.start(0);
    await()
        .atMost(TIMEOUT)
        .until(() -> cluster.countInLog(0, "waiting for 'baton coordinator rejoin") > 0);
    console.run("baton coordinator rejoin n1 --timeout 2m");
    awaitGroup(cluster, "sound");
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> metrics(cluster).contains("baton_state_mismatch{peer=\"n1\"} 0"));
    assertThat(console.run("baton status --timeout 1m")).contains("quorum 3/3");
  }

  private static void awaitGroup(LocalCluster cluster, String name) {
    await()
        .atMost(TIMEOUT)
        .until(() ->
            cluster.localStatus(0).stream()
                .flatMap(status -> status.getGroupsList().stream())
                .anyMatch(group -> group.getName().equals(name)));
  }

  private static boolean seesN1(
      LocalCluster cluster, int observer, Predicate<Coordinator> condition) {
    return cluster.localStatus(observer).stream()
        .flatMap(status -> status.getCoordinatorsList().stream())
        .filter(coordinator -> coordinator.getId().equals("n1"))
        .anyMatch(condition);
  }

  private static String metrics(LocalCluster cluster) throws IOException {
    URI page = URI.create("http://" + cluster.httpAddress(1) + "/metrics");
    try (InputStream body = page.toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Replaces text in the log, and corrects the checksums, so that no local check can notice. */
  static void rewriteLog(Path data, String from, String to) throws IOException {
    List<Path> segments;
    try (Stream<Path> files = Files.walk(data)) {
      segments = files.filter(file -> file.getFileName().toString().startsWith("log_")).toList();
    }
    for (Path segment : segments) {
      byte[] bytes =
          Files.readString(segment, StandardCharsets.ISO_8859_1)
              .replace(from, to)
              .getBytes(StandardCharsets.ISO_8859_1);
      int start = SEGMENT_HEADER_BYTES;
      while (start < bytes.length && bytes[start] != 0) {
        CodedInputStream entry = CodedInputStream.newInstance(bytes, start, bytes.length - start);
        int length = entry.readRawVarint32() + entry.getTotalBytesRead();
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, start, length);
        ByteBuffer.wrap(bytes).putInt(start + length, (int) checksum.getValue());
        start += length + Integer.BYTES;
      }
      Files.write(segment, bytes);
    }
  }
}
