package io.baton.jepsen.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.ProxyNetwork;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Three coordinators with faulty disks and links. Their limits are so small that a few dozen writes
 * roll log segments, take a snapshot and purge the log.
 */
final class SweepCluster implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(60);
  static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  static final List<Integer> ALL = List.of(0, 1, 2);

  final Testbed testbed = new Testbed(ProxyNetwork::new);
  final TestNetwork network = testbed.machines().network();
  final LocalCluster nodes;

  SweepCluster() throws InterruptedException {
    ALL.forEach(node -> machine(node).withShim());
    nodes =
        testbed.startCluster(
            ClusterPlan.of(ALL.size())
                .withFlags(
                    "--advanced.segment-size=1KB",
                    "--advanced.snapshot-entries=20",
                    "--advanced.kept-entries=10"));
  }

  Machine machine(int node) {
    return testbed.machine("n" + (node + 1));
  }

  static List<Integer> allBut(int node) {
    return ALL.stream().filter(other -> other != node).toList();
  }

  int awaitLeaderAmong(List<Integer> candidates) throws InterruptedException {
    return Await.value(
        "a leader",
        TIMEOUT,
        POLL_INTERVAL,
        () -> candidates.stream().filter(nodes::confirmsLeadership).findFirst());
  }

  /** Kills the coordinator, starts it on a healthy disk, and waits until it responds. */
  void killAndRestart(int node) throws InterruptedException {
    nodes.kill9(node);
    machine(node).shim().reset();
    nodes.start(node);
    Await.value(
        nodes.id(node) + " to respond",
        TIMEOUT,
        POLL_INTERVAL,
        () -> {
          assertThat(nodes.isRunning(node)).as("%s starts again", nodes.id(node)).isTrue();
          return nodes.localStatus(node);
        });
  }

  /** Returns whether the text is in one of the coordinator's Raft log files. */
  boolean hasLogged(int node, String text) {
    while (true) {
      try (Stream<Path> files = Files.walk(nodes.dataDirectory(node).resolve("raft"))) {
        return files
            .filter(file -> String.valueOf(file.getFileName()).startsWith("log_"))
            .anyMatch(file -> read(file).contains(text));
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e;
        }
        // The coordinator has just renamed or deleted a file, so list the files again.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    testbed.close();
  }
}
