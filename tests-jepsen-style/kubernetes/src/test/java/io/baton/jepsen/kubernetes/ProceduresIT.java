package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.ActiveRole.assertUnchangedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Follows the manual's procedures for the coordinators, while the cold example serves requests. */
@Tag(Tier.SOAK)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ProceduresIT extends ChartFixture {
  @BeforeAll
  static void deployApplication() throws InterruptedException {
    deploy("cold");
  }

  /** The new tag has the same content. */
  @Test
  void anUpgradeReplacesAllCoordinatorsAndAddsAGroup() throws Throwable {
    List<String> addresses =
        awaitVoters(3).stream().map(pod -> pod.getStatus().getPodIP()).toList();
    desk.write(
        "values.yaml",
        Files.readString(desk.directory().resolve("values.yaml"))
            .replace("image: {", "image: {tag: next, ")
            .replace("groups:\n", "groups:\n  added: {mode: active-passive}\n"));

    assertUnchangedBy(
        () -> {
          shell(commands("Upgrading").get(0));
          for (Pod pod : awaitVoters(3)) {
            assertThat(pod.getSpec().getContainers().get(0).getImage()).endsWith(":next");
            assertThat(pod.getStatus().getPodIP()).isNotIn(addresses);
          }
          assertThat(groups()).contains("added");
        });
  }

  @Test
  void aCoordinatorThatLostItsVolumeBecomesAVoterAgain() throws Throwable {
    String getVolume = "kubectl -n baton get pvc data-baton-1 -o jsonpath={.spec.volumeName}";
    String volume = shell(getVolume);
    String clusterId = status().getClusterId();

    assertUnchangedBy(
        () -> {
          shell(commands("A lost volume").get(0));
          awaitVoters(3);
        });

    assertThat(shell(getVolume)).isNotEqualTo(volume);
    assertThat(status().getClusterId()).isEqualTo(clusterId);
  }

  /** Evicts each coordinator as soon as the budget allows, as the upgrade of a node pool does. */
  @Test
  void theDisruptionBudgetAllowsOneEvictionAtATime() throws Throwable {
    assertUnchangedBy(
        () -> {
          for (Pod pod : awaitVoters(3)) {
            await(
                "the eviction of " + name(pod),
                () -> cluster.client().pods().resource(pod).evict());
            assertThat(pods("baton", "baton").stream().filter(ChartFixture::isReady).count())
                .as("ready coordinators")
                .isGreaterThanOrEqualTo(2);
          }
          awaitVoters(3);
        });
  }

  @Test
  void theClusterGrowsToFiveAndShrinksToThree() throws Throwable {
    assertUnchangedBy(
        () -> {
          shell("echo 'replicas: 5' >>values.yaml\n" + commands("Scaling").get(0));
          awaitVoters(5);
          shell(commands("Scaling").get(1));
          shell("sed -i '/^replicas:/d' values.yaml\n" + commands("Upgrading").get(0));
          awaitVoters(3);
        });
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aBackupCanBeCopiedAndTheClusterIsRecoveredFromOneVolume() throws InterruptedException {
    ActiveRole before = ActiveRole.await();
    shell(commands("Backups").get(0));

    List<String> steps = commands("Recovering and restoring");
    shell(steps.get(0));
    for (String pod : List.of("baton-1", "baton-2")) {
      awaitReady("baton", "baton", 3);
      shell(commands("A lost volume").get(0).replace("baton-1", pod));
    }
    awaitReady("baton", "baton", 3);
    steps.stream().skip(1).forEach(ChartFixture::shell);

    awaitVoters(3);
    assertThat(groups()).contains("reports");
    before.awaitSuccessor();
  }
}
