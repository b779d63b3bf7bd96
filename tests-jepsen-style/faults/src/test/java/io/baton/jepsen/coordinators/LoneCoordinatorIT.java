package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Wipes the disk of the only coordinator while a service that survives outages is working. */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class LoneCoordinatorIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Two TTLs of work, in which a new cluster would have made the new member active. */
  private static final int LINES = 50;

  private final Testbed testbed;
  private final Path work;

  LoneCoordinatorIT(Testbed testbed) throws IOException {
    this.testbed = testbed;
    this.work = Files.createFile(testbed.directory().resolve("work"));
  }

  @Test
  void theHolderWorksAloneFromTheLossOfTheDiskUntilAfterTheRestore() throws Exception {
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(1).withFlags("--lease.max-ttl=10s"));
    OperatorShell shell = OperatorShell.at(cluster, 0);
    Path group = testbed.directory().resolve("jobs.yaml");
    Files.writeString(group, "group: jobs\non-coordinator-loss: hold-if-peers-agree\n");
    shell.run("baton apply -f jobs.yaml --timeout 1m");
    member("a").startActive(command("a"));
    member("b").startReady(command("b"));
    shell.run("baton snapshot save prod.backup --timeout 1m");
    awaitMoreWork();

    cluster.kill9(0);
    TemporaryDirectories.delete(cluster.dataDirectory(0));
    cluster.start(0);
    member("c").options("--create-group=" + group).start(command("c"));

    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .untilAsserted(() ->
            assertThat(shell.run("baton status --timeout 3s || true"))
                .contains("baton cluster bootstrap", "baton snapshot restore"));
    awaitMoreWork();
    cluster.terminate(0);
    shell.run("baton snapshot restore prod.backup --config baton.yaml --yes");
    cluster.start(0);
    shell.run("until baton status jobs --check --timeout 1m; do sleep 1; done");
    awaitMoreWork();

    assertThat(Files.readAllLines(work)).containsOnly("a");
  }

  private Member member(String id) {
    return testbed
        .member("jobs", id)
        .options("--peers=127.0.0.1:" + FreePorts.one(), "--insecure-peers")
        .options("--state-directory=" + testbed.directory().resolve("state-" + id));
  }

  private List<String> command(String id) {
    return List.of("sh", "-c", "while echo %s >>'%s'; do sleep 0.2; done".formatted(id, work));
  }

  private void awaitMoreWork() throws IOException {
    int lines = Files.readAllLines(work).size() + LINES;
    await().atMost(TIMEOUT).until(() -> Files.readAllLines(work).size() >= lines);
  }
}
