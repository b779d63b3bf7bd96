package io.baton.jepsen.kubernetes.node;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Machines;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A stand-in for the kubelets of all nodes. It runs each scheduled pod on a {@link Machine} with a
 * new IP address. It knows nothing about the programs in the pods.
 *
 * <p>kind and minikube would need a container engine and a registry.
 */
final class Kubelet {
  private static final int NODES = 6;
  private static final List<String> ZONES = List.of("a", "b", "c");

  private final ClusterView view;
  private final Machines machines;
  private final Path directory;
  private final Map<String, PodWorker> workersByUid = new ConcurrentHashMap<>();
  private int podCount;

  Kubelet(ClusterView view, Machines machines, Path directory) {
    this.view = view;
    this.machines = machines;
    this.directory = directory;
  }

  void start() {
    for (int i = 0; i < NODES; i++) {
      register("node-" + (i + 1), ZONES.get(i % ZONES.size()));
    }
    Background.repeat(
        "kubelet", Duration.ofMillis(200), () -> view.pods().list().forEach(this::admit));
  }

  PodWorker pod(String namespace, String name) throws IOException {
    return Optional.ofNullable(view.pods().getByKey(namespace + "/" + name))
        .map(pod -> workersByUid.get(pod.getMetadata().getUid()))
        .orElseThrow(() -> new IOException("pod " + name + " is not running"));
  }

  private void register(String name, String zone) {
    Node node =
        view.client()
            .getKubernetesSerialization()
            .unmarshal(
                """
        metadata:
          name: %1$s
          labels: {kubernetes.io/hostname: %1$s, kubernetes.io/os: linux, topology.kubernetes.io/zone: %2$s}
        status:
          capacity: {cpu: "16", memory: 64Gi, ephemeral-storage: 100Gi, pods: "110"}
          addresses: [{type: InternalIP, address: %3$s}]
          daemonEndpoints: {kubeletEndpoint: {Port: %4$d}}
          conditions: [{type: Ready, status: "True"}]
        """
                    .formatted(name, zone, machines.network().harnessHost(), KubeletServer.PORT),
                Node.class);
    // Admission taints a new node as not ready.
    Node created = view.client().resource(node).create();
    view.client().resource(created.edit().withSpec(new NodeSpec()).build()).unlock().update();
  }

  private void admit(Pod pod) {
    ObjectMeta metadata = pod.getMetadata();
    if (pod.getSpec().getNodeName() == null || workersByUid.containsKey(metadata.getUid())) {
      return;
    }
    String name = metadata.getNamespace() + "_" + metadata.getName() + "_" + ++podCount;
    Machine machine = machines.machine(name);
    Path files = machine.directory();
    var environment =
        new PodEnvironment(view, pod, machine.address(), machines.network().harnessHost());
    PodWorker worker =
        new PodWorker(
            new PodSandbox(
                environment,
                new PodVolumes(environment, files.resolve("volumes")),
                machine.location().prefix(),
                files,
                directory.resolve("logs").resolve(name),
                directory.resolve("images")));
    workersByUid.put(metadata.getUid(), worker);
    Background.start(
        name,
        () -> {
          worker.run();
          machines.remove(machine);
          workersByUid.remove(metadata.getUid());
        });
  }
}
