package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.ChartFixture.assertNoRestart;
import static io.baton.jepsen.kubernetes.ChartFixture.awaitReady;
import static io.baton.jepsen.kubernetes.ChartFixture.awaitValue;
import static io.baton.jepsen.kubernetes.ChartFixture.cluster;
import static io.baton.jepsen.kubernetes.ChartFixture.commands;
import static io.baton.jepsen.kubernetes.ChartFixture.shell;
import static io.baton.jepsen.kubernetes.ChartFixture.workLog;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * A deployment of one of the examples.
 *
 * @param name replaces "jobs" as the name of the namespace, the objects, the group and the account,
 *     so that several applications can share a cluster
 * @param example the part of the file's name after "kubernetes-"
 */
record Application(String name, String example, int replicas) {
  Application(String example) {
    this(example, example, 2);
  }

  boolean usesSpring() {
    return List.of("embedded", "witness").contains(example);
  }

  /** Adapts a text of the manual or of an example. The images keep their names. */
  String rename(String text) {
    return text.replaceAll("(?<!example.org/)jobs", name);
  }

  /** Deploys the example, which must fit a quota, create its group, and start without a restart. */
  void deploy() throws IOException, InterruptedException {
    deploy(commands("Applications").get(0));
  }

  /** Deploys the example with a block of the manual's commands. */
  void deploy(String block) throws IOException, InterruptedException {
    apply(manifest(example).replace("replicas: 2", "replicas: " + replicas), block);
  }

  /** Deploys the example with its Service, and returns the member that the Service reaches. */
  ActiveRole deployWithService() throws IOException, InterruptedException {
    return deployWithService(manifest("address"));
  }

  ActiveRole deployWithService(String service) throws IOException, InterruptedException {
    apply(manifest(example) + "---\n" + service, commands("Applications").get(0));
    assertNoRestart(awaitReady(name, name + "-address", 2));
    return ActiveRole.await(this);
  }

  static String manifest(String example) throws IOException {
    return Files.readString(cluster.file("examples/kubernetes-" + example + ".yaml"));
  }

  private void apply(String manifest, String block) throws IOException, InterruptedException {
    Files.writeString(cluster.file(name + ".yaml"), rename(manifest));
    String quota =
        "kubectl -n jobs create quota jobs --hard=requests.cpu=9,limits.cpu=20,limits.memory=9Gi";
    String commands =
        block
            .replaceFirst("create namespace.*", "$0\n" + quota)
            .replaceFirst("apply -f .*", "apply -f jobs.yaml");
    assertThat(shell(rename(commands))).doesNotContain("Warning:");
    assertNoRestart(awaitPods());
  }

  /** Waits until the application has exactly its replicas, and all are ready. */
  List<Pod> awaitPods() throws InterruptedException {
    return awaitReady(name, name, replicas);
  }

  /** Runs kubectl in the application's namespace, where "jobs" stands for its name. */
  String kubectl(String arguments) {
    return shell(rename("kubectl -n jobs " + arguments));
  }

  /** Returns the application's activations so far, and asserts that they did not overlap. */
  List<WorkLog.Activation> work() {
    return workLog.of(name);
  }

  /** Waits until one activation of the release has worked for that long from now on. */
  WorkLog.Activation awaitWork(String release, Duration duration) throws InterruptedException {
    long nowNanos = System.nanoTime();
    return awaitValue(
        "the release \"%s\" of %s to work for %d s".formatted(release, name, duration.toSeconds()),
        () ->
            work().stream()
                .filter(each -> each.release().equals(release))
                .filter(each ->
                    each.lastNanos() - Math.max(nowNanos, each.firstNanos()) > duration.toNanos())
                .findAny());
  }

  void delete() {
    kubectl("delete --cascade=foreground --ignore-not-found -f jobs.yaml");
  }
}
