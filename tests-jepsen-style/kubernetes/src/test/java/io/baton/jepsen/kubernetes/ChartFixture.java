package io.baton.jepsen.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.kubernetes.node.KubernetesCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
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
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * Starts a cluster for a test class, installs the chart, and enables authorization. The commands
 * come from the code blocks of the manual, with a longer {@code --timeout}. The cluster runs until
 * the JVM exits.
 */
@Tag(Area.KUBERNETES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.KUBERNETES, Need.PACKAGING, Need.CURL, Need.PYTHON})
abstract class ChartFixture {
  static final Path DISTRIBUTION = Checkout.root().resolve("deploy/target/baton");

  private static final Page MANUAL =
      Page.of(Checkout.root().resolve("docs/operations/kubernetes.md"));
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String ENDPOINTS =
      "baton-0.baton.baton.svc:7000,baton-1.baton.baton.svc:7000,baton-2.baton.baton.svc:7000";

  static KubernetesCluster cluster;

  /** The user's workstation, with the chart, the examples and the certificates. */
  static Machine desk;

  private static Path directory;
  private static boolean deployed;

  @BeforeAll
  static void installChart() throws IOException, InterruptedException {
    // Pods change their addresses, so neither the JVM nor gRPC may cache them.
    for (String name : List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl")) {
      Security.setProperty(name, "0");
      System.setProperty(name, "0");
    }
    directory = Files.createTempDirectory("kubernetes.");
    System.out.println("The logs of the pods and of the control plane are in " + directory);
    Files.createDirectory(directory.resolve("images"));
    cluster = KubernetesCluster.start(directory);
    desk = cluster.machines().machine("desk");
    shell("ln -s %s/{examples,helm} .".formatted(DISTRIBUTION));
    addImage("baton");
    shell("mkdir -p jobs-image/usr/bin");
    for (String name : List.of("my-scheduler", "my-service")) {
      shell("install %s jobs-image/usr/bin/%s".formatted(resource("service.py"), name));
    }
    addImage("jobs jobs-image");

    // The default of 60 s also allows for a cache in the DNS server, which this cluster lacks.
    String values = MANUAL.section("Installing").blocks("yaml").get(0);
    desk.write("values.yaml", values + "readinessDelaySeconds: 30\n");
    commands("Installing").forEach(ChartFixture::shell);
    awaitVoters(3);
    assertThat(groups()).contains("reports");
  }

  static Path resource(String name) {
    return Checkout.root().resolve("tests-jepsen-style/kubernetes/src/test/resources/" + name);
  }

  static void addImage(String arguments) {
    shell(Checkout.root().resolve("scripts/kubernetes") + " image " + arguments);
  }

  /** Returns the shell blocks under a heading. A busy machine can use up the CLI's timeout. */
  static List<String> commands(String heading) {
    List<String> blocks = MANUAL.section(heading).blocks("sh");
    assertThat(blocks).as("commands under %s", heading).isNotEmpty();
    String command = "-- baton (access|coordinator) (?!.*--timeout).*";
    return blocks.stream().map(block -> block.replaceAll(command, "$0 --timeout 2m")).toList();
  }

  /** Runs a script on the workstation up to its first failure, and logs it. */
  static String shell(String script) {
    System.out.println(Instant.now() + " $ " + script.strip());
    String variables =
        "export HOME=$PWD TEST_CLUSTER=%1$s KUBECONFIG=%1$s/control/admin.conf PATH=%2$s/bin:$PATH"
            .formatted(directory, DISTRIBUTION);
    String output = desk.run("set -o pipefail; unset \"${!HELM_@}\"; " + variables + "\n" + script);
    System.out.println(output);
    return output;
  }

  /** Replaces the application by an example, which must create its group and start at once. */
  static void deploy(String example) throws InterruptedException {
    String file = "kubernetes-" + example + ".yaml";
    String commands = commands("Applications").get(0).replace("kubernetes-cold.yaml", file);
    if (deployed) {
      shell("kubectl -n jobs delete deployment jobs --cascade=foreground");
      shell("kubectl -n baton exec baton-0 -- baton group delete jobs --timeout 2m");
      await("the deletion of the group", () -> !groups().contains("jobs"));
      commands = "kubectl -n jobs apply -f examples/" + file;
    }
    deployed = true;
    assertThat(shell(commands)).doesNotContain("Warning:");
    assertNoRestart(awaitReady("jobs", "jobs", 2));
    assertNoRestart(awaitReady("jobs", "jobs-address", 2));
  }

  /** Asks the leader over a new connection, so that no cached address is involved. */
  static GetStatusResponse status() {
    Path credentials = desk.directory().resolve("coordinator-pods");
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

  private static void assertNoRestart(List<Pod> pods) {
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
