package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.Testbed.check;

import io.baton.proto.v1.Coordinator;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The steps that install and operate the coordinators. Each returns a summary, or throws. */
final class CoordinatorSteps {
  private final Testbed testbed;
  private final Manual manual;
  private final Path values;

  CoordinatorSteps(Testbed testbed) {
    this.testbed = testbed;
    this.manual = testbed.manual();
    this.values = testbed.directory().resolve("values.yaml");
  }

  /** Installs the chart, or the plain manifest if there is no chart. */
  String install() throws IOException, InterruptedException {
    String commands = manual.commands("Installing");
    if (!Files.exists(testbed.directory().resolve("helm"))) {
      String[] aroundHelm = commands.split("helm install .*", 2);
      testbed.shell(aroundHelm[0] + "kubectl apply -f examples/kubernetes-coordinators.yaml");
      awaitVoters(3);
      testbed.shell(aroundHelm[1]);
      return "the plain manifest runs three coordinators";
    }
    // The default of 60 s also allows for a cache in the DNS server, which this cluster lacks.
    Files.writeString(
        values, manual.blocks("Installing", "yaml").get(0) + "readinessDelaySeconds: 30\n");
    testbed.shell(commands);
    awaitVoters(3);
    checkGroup("reports");
    return "the chart runs three coordinators, and has created its group";
  }

  /** Upgrades to another tag of the same image, and adds a group. */
  String upgrade() throws IOException, InterruptedException {
    List<String> addresses =
        awaitVoters(3).stream().map(pod -> pod.getStatus().getPodIP()).toList();
    Files.writeString(
        values,
        Files.readString(values)
            .replace("image: {", "image: {tag: next, ")
            .replace("groups:\n", "groups:\n  added: {mode: active-passive}\n"));
    return "three pods have new addresses; "
        + ActiveRole.verifyUnchanged(
            testbed,
            () -> {
              testbed.shell(manual.blocks("Upgrading", "sh").get(0));
              for (Pod pod : awaitVoters(3)) {
                check(
                    pod.getSpec().getContainers().get(0).getImage().endsWith(":next")
                        && !addresses.contains(pod.getStatus().getPodIP()),
                    Testbed.name(pod) + " was not replaced");
              }
              checkGroup("added");
            });
  }

  String lostVolume() throws InterruptedException {
    String clusterId = testbed.status().getClusterId();
    String volume = volumeOf("data-baton-1");
    return "baton-1 rejoined with a new volume; "
        + ActiveRole.verifyUnchanged(
            testbed,
            () -> {
              testbed.shell(manual.commands("A lost volume"));
              awaitVoters(3);
              check(!volumeOf("data-baton-1").equals(volume), "baton-1 still has its old volume");
              check(
                  testbed.status().getClusterId().equals(clusterId), "the cluster ID has changed");
            });
  }

  /**
   * Evicts each coordinator as soon as the disruption budget allows, as the upgrade of a node pool
   * does. Evictions do not wait for minReadySeconds.
   */
  String evictions() throws InterruptedException {
    return "three coordinators were evicted in turn; "
        + ActiveRole.verifyUnchanged(
            testbed,
            () -> {
              for (Pod pod : awaitVoters(3)) {
                Testbed.await(
                    "the eviction of " + Testbed.name(pod),
                    () -> testbed.cluster().client().pods().resource(pod).evict());
                check(
                    testbed.pods("baton", "baton").stream().filter(Testbed::isReady).count() >= 2,
                    "the disruption budget allowed a second eviction");
              }
              awaitVoters(3);
            });
  }

  String scaling() throws InterruptedException {
    List<String> blocks = manual.blocks("Scaling", "sh");
    return "the cluster grew to five and shrank to three; "
        + ActiveRole.verifyUnchanged(
            testbed,
            () -> {
              testbed.shell("echo 'replicas: 5' >>values.yaml\n" + blocks.get(0));
              awaitVoters(5);
              testbed.shell(blocks.get(1));
              testbed.shell(
                  "sed -i '/^replicas:/d' values.yaml\n" + manual.blocks("Upgrading", "sh").get(0));
              awaitVoters(3);
            });
  }

  /** Copies a backup, and then recovers from the volume of baton-0 alone. */
  String recovery() throws InterruptedException {
    ActiveRole before = ActiveRole.await(testbed);
    testbed.shell(manual.commands("Backups"));
    List<String> blocks = manual.blocks("Recovering and restoring", "sh");
    testbed.shell(blocks.get(0));
    for (String pod : List.of("baton-1", "baton-2")) {
      testbed.awaitReady("baton", "baton", 3);
      testbed.shell(manual.commands("A lost volume").replace("baton-1", pod));
    }
    testbed.awaitReady("baton", "baton", 3);
    blocks.stream().skip(1).forEach(testbed::shell);
    awaitVoters(3);
    checkGroup("reports");
    ServiceClient.await("a new activation", response -> !response.equals(before.response()));
    check(ActiveRole.await(testbed).epoch() > before.epoch(), "the epoch did not increase");
    return "the cluster was recovered from one volume, and the Service reaches the active pod again";
  }

  private List<Pod> awaitVoters(int count) throws InterruptedException {
    List<Pod> pods = testbed.awaitReady("baton", "baton", count);
    List<String> voters =
        testbed.status().getCoordinatorsList().stream()
            .filter(Coordinator::getVoter)
            .map(Coordinator::getId)
            .sorted()
            .toList();
    check(
        voters.equals(pods.stream().map(Testbed::name).toList()),
        "all pods are ready, but the voters are " + voters);
    pods.forEach(pod -> check(Testbed.restarts(pod) == 0, Testbed.name(pod) + " has restarted"));
    return pods;
  }

  private void checkGroup(String name) {
    check(testbed.hasGroup(name), "the group " + name + " does not exist");
  }

  private String volumeOf(String claim) {
    return testbed
        .cluster()
        .client()
        .persistentVolumeClaims()
        .inNamespace("baton")
        .withName(claim)
        .require()
        .getSpec()
        .getVolumeName();
  }
}
