package io.baton.jepsen.kubernetes;

import io.baton.jepsen.kubernetes.node.Commands;
import io.baton.jepsen.kubernetes.node.KubernetesCluster;
import io.baton.jepsen.machine.Await;
import io.baton.operator.Operator;
import io.baton.proto.v1.GetStatusResponse;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the steps of the trial share.
 *
 * @param directory the user's working directory, with "helm", "examples" and the certificates
 */
record Testbed(KubernetesCluster cluster, Manual manual, Path directory) {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final String ENDPOINTS =
      "baton-0.baton.baton.svc:7000,baton-1.baton.baton.svc:7000,baton-2.baton.baton.svc:7000";

  /** Runs a script up to its first failure, and records it in commands.log. */
  String shell(String script) {
    log("$ " + script.strip());
    String output =
        Commands.run(
            new ProcessBuilder(
                    "timeout", "--verbose", "10m", "bash", "-eo", "pipefail", "-c", script)
                .directory(directory.toFile()));
    log(output);
    return output;
  }

  private void log(String text) {
    try {
      Files.writeString(
          directory.resolveSibling("commands.log"),
          Instant.now() + " " + text + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Asks the leader over a new connection, so that no cached address is involved. */
  GetStatusResponse status() {
    try (Operator operator =
        Operator.builder(ENDPOINTS)
            .credentials(directory.resolve("coordinator-pods"))
            .timeout(TIMEOUT)
            .connect()) {
      return operator.status();
    }
  }

  boolean hasGroup(String name) {
    return status().getGroupsList().stream().anyMatch(group -> group.getName().equals(name));
  }

  List<Pod> pods(String namespace, String app) {
    return cluster.client().pods().inNamespace(namespace).withLabel("app", app).list().getItems();
  }

  /** Waits until the application has exactly this many pods, and all are ready. */
  List<Pod> awaitReady(String namespace, String app, int count) throws InterruptedException {
    return awaitValue(
        count + " ready pods of " + app,
        () -> {
          List<Pod> pods = pods(namespace, app);
          pods.forEach(Testbed::checkNoCrashLoop);
          return Optional.of(pods)
              .filter(all -> all.size() == count && all.stream().allMatch(Testbed::isReady));
        });
  }

  static boolean isReady(Pod pod) {
    return !pod.isMarkedForDeletion()
        && pod.getStatus().getConditions().stream()
            .anyMatch(
                condition ->
                    condition.getType().equals("Ready") && condition.getStatus().equals("True"));
  }

  private static void checkNoCrashLoop(Pod pod) {
    check(pod.isMarkedForDeletion() || restarts(pod) < 2, name(pod) + " keeps crashing");
  }

  static int restarts(Pod pod) {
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
    return Await.value(description, TIMEOUT, POLL_INTERVAL, source);
  }

  static void await(String description, BooleanSupplier condition) throws InterruptedException {
    awaitValue(description, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  static void check(boolean condition, String failure) {
    if (!condition) {
      throw new IllegalStateException(failure);
    }
  }

  static String since(long startNanos) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - startNanos) / 1e9);
  }
}
