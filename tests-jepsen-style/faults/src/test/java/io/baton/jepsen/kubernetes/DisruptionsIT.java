package io.baton.jepsen.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Replaces the coordinators' pods, with the chart's default values. The examples run on another
 * node with their TTL of 10 s, and must keep their roles.
 */
@Tag(Tier.SOAK)
@Isolated
final class DisruptionsIT extends ChartFixture {
  private static final Duration TTL = Duration.ofSeconds(10);
  private static final List<Application> APPLICATIONS =
      Stream.of("cold", "warm", "embedded").map(Application::new).toList();

  @BeforeAll
  static void deployOnAnotherNode() throws IOException, InterruptedException {
    install(4, "", APPLICATIONS);
    String nodes = String.join(" ", coordinatorNodes());
    shell("kubectl cordon " + nodes);
    inParallel(APPLICATIONS, Application::deploy);
    shell("kubectl uncordon " + nodes);
  }

  @Test
  void aRollingRestartCostsNoRole() throws InterruptedException {
    List<Long> before = activations();
    for (int restart = 0; restart < Integer.getInteger("repetitions", 1); restart++) {
      List<String> oldPods = coordinatorUids();
      shell("kubectl -n baton rollout restart statefulset baton");
      shell("kubectl -n baton rollout status statefulset baton --timeout=15m");
      assertThat(coordinatorUids()).doesNotContainAnyElementsOf(oldPods);
    }
    assertThat(activations()).isEqualTo(before);
  }

  /** Drains each node as soon as the budget allows, as the upgrade of a node pool does. */
  @Test
  void aDrainOfEachNodeEvictsOneCoordinatorAtATimeAndCostsNoRole() throws InterruptedException {
    List<Long> before = activations();
    List<String> oldPods = coordinatorUids();
    for (String node : coordinatorNodes()) {
      shell("kubectl drain --delete-emptydir-data --timeout=10m " + node);
      assertThat(pods("baton", "baton"))
          .filteredOn(ChartFixture::isReady)
          .map(ChartFixture::name)
          .hasSize(2);
      // The coordinator's volume is tied to the node, so it stays down for more than a TTL.
      assertThat(activations()).isEqualTo(before);
      shell("kubectl uncordon " + node);
    }
    assertThat(coordinatorUids()).doesNotContainAnyElementsOf(oldPods);
    assertThat(activations()).isEqualTo(before);
  }

  /** Returns when each activation so far began, once all applications have worked for a TTL. */
  private static List<Long> activations() {
    inParallel(APPLICATIONS, application -> application.awaitWork("first", TTL));
    return APPLICATIONS.stream()
        .flatMap(application -> application.work().stream())
        .map(WorkLog.Activation::firstNanos)
        .toList();
  }

  private static List<String> coordinatorNodes() throws InterruptedException {
    return awaitVoters(3).stream().map(pod -> pod.getSpec().getNodeName()).toList();
  }

  private static List<String> coordinatorUids() throws InterruptedException {
    return awaitVoters(3).stream().map(pod -> pod.getMetadata().getUid()).toList();
  }
}
