package io.baton.jepsen.kubernetes.node;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.net.NamespaceNetwork;
import io.baton.testing.KubernetesApiServer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A Kubernetes cluster on one machine. The API server, the controllers, the scheduler and
 * kube-proxy are real. The kubelet, DNS and storage are stand-ins. Every namespace enforces the Pod
 * Security level "restricted".
 *
 * <p>This process must run as the real root user in the sandbox of {@code Need.NAMESPACES}. The
 * cluster runs until the process exits.
 */
public final class KubernetesCluster {
  private static final String ADMISSION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: AdmissionConfiguration
      plugins:
        - name: PodSecurity
          configuration:
            apiVersion: pod-security.admission.config.k8s.io/v1
            kind: PodSecurityConfiguration
            defaults: {enforce: restricted, warn: restricted}
      """;

  private final KubernetesClient client;
  private final Kubelet kubelet;
  private final Machines machines;

  private KubernetesCluster(KubernetesClient client, Kubelet kubelet, Machines machines) {
    this.machines = machines;
    this.client = client;
    this.kubelet = kubelet;
  }

  /** Starts a cluster in the directory, whose subdirectory "images" is the image store. */
  public static KubernetesCluster start(Path directory) throws IOException, InterruptedException {
    NamespaceNetwork network = new NamespaceNetwork();
    Machines machines =
        new Machines(Files.createDirectories(directory.resolve("machines")), network);
    String address = network.harnessHost();
    configureRouting(directory, address);
    Path control = Files.createDirectories(directory.resolve("control"));
    Path admission = Files.writeString(control.resolve("admission.yaml"), ADMISSION);
    KubernetesApiServer server =
        KubernetesApiServer.start(control, address, "--admission-control-config-file=" + admission);
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(server.kubeconfig().toFile()))
            .build();

    ClusterView view = ClusterView.watch(client);
    Kubelet kubelet = new Kubelet(view, machines, directory);
    kubelet.start();
    startComponents(server);
    KubeletServer.listen(kubelet, address, control);
    new ClusterDns(view).listen(address);
    new VolumeProvisioner(view, directory.resolve("volumes")).start();
    Await.until(
        "the controllers to start",
        Duration.ofMinutes(5),
        () -> view.configMaps().getByKey("default/kube-root-ca.crt") != null);
    return new KubernetesCluster(client, kubelet, machines);
  }

  private static void configureRouting(Path directory, String address) throws IOException {
    // Without a MAC address of its own, the bridge would change it as pods come and go.
    Commands.run("ip", "link", "set", "br0", "address", "02:00:00:00:00:01", "promisc", "on");
    Commands.run("ip", "route", "add", "default", "dev", "br0");
    Files.writeString(Path.of("/proc/sys/net/ipv4/ip_forward"), "1");
    Path resolver =
        Files.writeString(
            directory.resolve("resolv.conf"), ClusterDns.resolverConfiguration(address, "default"));
    // With systemd-resolved, the file is a link into /run, which is empty in the sandbox.
    Commands.run(
        "sh", "-c", "f=$(readlink -m /etc/resolv.conf); [ -e $f ] || install -D /dev/null $f");
    Commands.run("mount", "--bind", resolver.toString(), "/etc/resolv.conf");
  }

  private static void startComponents(KubernetesApiServer server) throws IOException {
    String kubeconfig = "--kubeconfig=" + server.kubeconfig();
    // The nodes send no heartbeats.
    server.startControllers("*", "-nodelifecycle");
    server.launch("kube-scheduler", kubeconfig, "--secure-port=0", "--leader-elect=false");
    // The size of the connection tracking table belongs to the whole machine, and must not change.
    server.launch(
        "kube-proxy",
        kubeconfig,
        "--hostname-override=node-1",
        "--masquerade-all",
        "--conntrack-max-per-core=0",
        "--oom-score-adj=0");
  }

  /** Returns an administrator's client. */
  public KubernetesClient client() {
    return client;
  }

  /** Returns the machines on the cluster's network. Each pod is one of them. */
  public Machines machines() {
    return machines;
  }

  /** Kills the pod's containers with SIGKILL, as a crash would. Their restart policy applies. */
  public void crash(Pod pod) throws IOException {
    PodWorker worker = kubelet.pod(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
    for (Container container : pod.getSpec().getContainers()) {
      worker.container(container.getName()).process().ifPresent(ContainerProcess::kill);
    }
  }
}
