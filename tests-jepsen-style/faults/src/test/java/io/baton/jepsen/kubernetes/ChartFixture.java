package io.baton.jepsen.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.baton.jepsen.machine.Await;
import io.baton.operator.Operator;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Gives a test class a cluster with the chart. The commands come from the code blocks of the
 * manual, with a longer {@code --timeout}.
 */
@Tag(Area.KUBERNETES)
@Requires({
  Need.ROOT,
  Need.NAMESPACES,
  Need.KUBERNETES,
  Need.KUBELET,
  Need.PACKAGING,
  Need.CURL,
  Need.PYTHON
})
abstract class ChartFixture {
  /** Saves a minute in a test that does not replace one coordinator after another. */
  static final String NO_READINESS_DELAY = "readinessDelaySeconds: 0\n";

  private static final Page MANUAL =
      Page.of(Checkout.root().resolve("docs/operations/kubernetes.md"));
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String ENDPOINTS =
      "baton-0.baton.baton.svc:7000,baton-1.baton.baton.svc:7000,baton-2.baton.baton.svc:7000";

  static KubernetesCluster cluster;
  static WorkLog workLog;

  /** Starts the cluster, and installs the chart with more values and the applications' accounts. */
  static void install(int nodes, String moreValues, List<Application> applications)
      throws IOException {
    cluster = new KubernetesCluster(nodes);
    workLog = new WorkLog();
    shell("cp -r %s/deploy/target/baton/{examples,helm} .".formatted(Checkout.root()));
    ApplicationImages.add(applications);

    // The coordinators use the name in the image's archive, and the examples use a further tag.
    String image = Files.readString(cluster.file("cluster/baton-image")).strip();
    String values =
        MANUAL
            .section("Installing")
            .blocks("yaml")
            .get(0)
            .replace("registry.example.org/baton", image.replaceFirst(".*:", "baton, tag: "));
    String account =
        values.lines().filter(line -> line.startsWith("  jobs:")).findAny().orElseThrow();
    List<String> accounts = applications.stream().map(each -> each.rename(account)).toList();
    Files.writeString(
        cluster.file("values.yaml"),
        values.replace(account, String.join("\n", accounts)) + moreValues);
    commands("Installing").forEach(ChartFixture::shell);
    assertThat(groups()).contains("reports");
  }

  @AfterAll
  static void stopCluster() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Returns the shell blocks under a heading. A busy machine can use up the CLI's timeout. */
  static List<String> commands(String heading) {
    List<String> blocks = MANUAL.section(heading).blocks("sh");
    assertThat(blocks).as("commands under %s", heading).isNotEmpty();
    String command = "baton (status|coordinator) (?!.*--timeout).*";
    return blocks.stream().map(block -> block.replaceAll(command, "$0 --timeout 2m")).toList();
  }

  static String shell(String commands) {
    return cluster.shell(commands);
  }

  /**
   * Runs a scenario for all applications at once, because it mostly waits. Reports each failure.
   */
  static void inParallel(List<Application> applications, ThrowingConsumer<Application> scenario) {
    List<Executable> results = new ArrayList<>();
    for (Application application : applications) {
      Runnable run = () -> assertAll(application.name(), () -> scenario.accept(application));
      FutureTask<Boolean> task = new FutureTask<>(run, true);
      new Thread(task, application.name()).start();
      results.add(task::get);
    }
    assertAll(results);
  }

  /** Asks the leader over a new connection, so that no cached address is involved. */
  static GetStatusResponse status() {
    Path credentials = cluster.file("coordinator-pods");
    try (Operator operator =
        Operator.builder(ENDPOINTS).credentials(credentials).timeout(TIMEOUT).connect()) {
      return operator.status();
    }
  }

  static List<String> groups() {
    return status().getGroupsList().stream().map(Group::getName).toList();
  }

  static List<Pod> pods(String namespace, String app) {
    return cluster.client().pods().inNamespace(namespace).withLabel("app", app).list().getItems();
  }

  /** Waits until the application has exactly this many pods, and all are ready. */
  static List<Pod> awaitReady(String namespace, String app, int count) throws InterruptedException {
    return awaitValue(
        count + " ready pods of " + app,
        () -> {
          List<Pod> pods = pods(namespace, app);
          assertThat(pods.stream().filter(pod -> !pod.isMarkedForDeletion() && restarts(pod) > 1))
              .as("pods that keep crashing")
              .map(ChartFixture::name)
              .isEmpty();
          return Optional.of(pods)
              .filter(all -> all.size() == count && all.stream().allMatch(ChartFixture::isReady));
        });
  }

  /** Waits for that many ready coordinators. A ready coordinator must be a voter. */
  static List<Pod> awaitVoters(int count) throws InterruptedException {
    List<Pod> pods = awaitReady("baton", "baton", count);
    assertThat(status().getCoordinatorsList())
        .filteredOn(Coordinator::getVoter)
        .map(Coordinator::getId)
        .containsExactlyInAnyOrderElementsOf(pods.stream().map(ChartFixture::name).toList());
    assertNoRestart(pods);
    return pods;
  }

  static boolean isReady(Pod pod) {
    return !pod.isMarkedForDeletion() && Readiness.isPodReady(pod);
  }

  static void assertNoRestart(List<Pod> pods) {
    pods.forEach(pod -> assertThat(restarts(pod)).as("restarts of %s", name(pod)).isZero());
  }

  private static int restarts(Pod pod) {
    return Stream.concat(
            pod.getStatus().getInitContainerStatuses().stream(),
            pod.getStatus().getContainerStatuses().stream())
        .mapToInt(ContainerStatus::getRestartCount)
        .sum();
  }

  static String name(Pod pod) {
    return pod.getMetadata().getName();
  }

  static <T> T awaitValue(String description, Supplier<Optional<T>> source)
      throws InterruptedException {
    return Await.value(description, TIMEOUT, Duration.ofMillis(500), source);
  }

  static void await(String description, BooleanSupplier condition) throws InterruptedException {
    awaitValue(description, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }
}
