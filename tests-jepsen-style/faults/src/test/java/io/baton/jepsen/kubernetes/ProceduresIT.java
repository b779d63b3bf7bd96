package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.ActiveRole.assertUnchangedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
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
  private static final Application JOBS = new Application("jobs", "cold", 2);

  @BeforeAll
  static void deployApplication() throws IOException, InterruptedException {
    install(3, "antiAffinity: preferred\n", List.of(JOBS));
    JOBS.deployWithService();
  }

  /** The new tag has the same content. */
  @Test
  void anUpgradeReplacesAllCoordinatorsAndAddsAGroup() throws Throwable {
    List<String> addresses =
        awaitVoters(3).stream().map(pod -> pod.getStatus().getPodIP()).toList();
    String tag = "ctr -n k8s.io images tag $(ctr -n k8s.io images ls -q | grep library/baton:)";
    for (String node : List.of("1", "2", "3")) {
      cluster.script("node", node, "sh", "-c", tag + " docker.io/library/baton:next");
    }
    Files.writeString(
        cluster.file("values.yaml"),
        Files.readString(cluster.file("values.yaml"))
            .replaceFirst("tag: [^}]*", "tag: next")
            .replace("groups:\n", "groups:\n  added: {mode: active-passive}\n"));

    assertUnchangedBy(
        JOBS,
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
        JOBS,
        () -> {
          shell(commands("A lost volume").get(0));
          awaitVoters(3);
        });

    assertThat(shell(getVolume)).isNotEqualTo(volume);
    assertThat(status().getClusterId()).isEqualTo(clusterId);
  }

  @Test
  void theClusterGrowsToFiveAndShrinksToThree() throws Throwable {
    assertUnchangedBy(
        JOBS,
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
    ActiveRole before = ActiveRole.await(JOBS);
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
