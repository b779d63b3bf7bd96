package io.baton.jepsen.kubernetes;

import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster of {@code scripts/kubernetes}. It shares the network of the test's sandbox, so the test
 * reaches pods and Services, and resolves their names.
 */
final class KubernetesCluster implements AutoCloseable {
  private static final String SCRIPT = Checkout.root().resolve("scripts/kubernetes").toString();

  private final Path directory = Files.createTempDirectory("kubernetes.");
  private final KubernetesClient client;

  KubernetesCluster(int nodes) throws IOException {
    System.out.println(Instant.now() + " The cluster's logs are in " + directory);
    // Pods change their addresses, so neither the JVM nor gRPC may cache them.
    for (String name : List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl")) {
      Security.setProperty(name, "0");
      System.setProperty(name, "0");
    }
    script("up", Integer.toString(nodes));
    Config config = Config.fromKubeconfig(file("cluster/control/admin.conf").toFile());
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Returns an administrator's client. */
  KubernetesClient client() {
    return client;
  }

  /** Returns a file in the working directory of {@link #shell}. */
  Path file(String name) {
    return directory.resolve(name);
  }

  /** Runs a user's commands up to the first failure, and logs them. */
  String shell(String commands) {
    System.out.println(Instant.now() + " $ " + commands.strip());
    String output = script("shell", "bash", "-eo", "pipefail", "-c", commands);
    System.out.print(output);
    return output.strip();
  }

  /** Kills the pod's first container with SIGKILL, as a crash would. Its restart policy applies. */
  void crash(Pod pod) {
    String node = pod.getSpec().getNodeName().replace("node", "");
    String name = pod.getSpec().getContainers().get(0).getName();
    for (ContainerStatus container : pod.getStatus().getContainerStatuses()) {
      if (container.getName().equals(name)) {
        String id = container.getContainerID().replace("containerd://", "");
        script("node", node, "ctr", "-n", "k8s.io", "tasks", "kill", "-s", "SIGKILL", id);
      }
    }
  }

  /** Runs {@code scripts/kubernetes} for this cluster. */
  String script(String... arguments) {
    String path = "PATH=" + String.join(":", Programs.searchPath());
    Stream<String> command =
        Stream.of("env", path, "HOME=" + directory, "TEST_CLUSTER=" + directory, SCRIPT);
    return Programs.run(directory, Stream.concat(command, Stream.of(arguments)).toList());
  }

  @Override
  public void close() {
    try (client) {
      shell("kubectl get pods -A -o wide; kubectl events -A >cluster/events.log");
    } finally {
      script("down");
    }
  }
}
