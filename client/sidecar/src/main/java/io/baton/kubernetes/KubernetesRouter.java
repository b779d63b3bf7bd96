package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.balancers.BalancerUpdater;
import io.baton.http.ProbePort;
import io.baton.kubernetes.RouteStatus.Result;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a Kubernetes Service or a pod label pointed at the active member of a group. Two instances
 * may run at the same time for high availability.
 */
public final class KubernetesRouter implements AutoCloseable {
  private final KubernetesClient client;
  private final RouteReconciler reconciler;
  private final BalancerUpdater updater;
  private @Nullable ProbePort port;

  KubernetesRouter(
      KubernetesClient client, ActiveRoute route, List<String> endpoints, String group, int slot) {
    this.client = client;
    this.reconciler = new RouteReconciler(route, slot, System::nanoTime);
    this.updater = new BalancerUpdater(endpoints, group, "Kubernetes", this::update);
  }

  /**
   * Starts a router that manages the EndpointSlices of a Service without a selector.
   *
   * @param namespace the namespace, or an empty string for that of this pod or of the kubectl
   *     configuration
   * @param slot the slot to route to; 0 in an active-passive group
   */
  public static KubernetesRouter service(
      List<String> endpoints, String group, int slot, String namespace, String service) {
    requireName("Service name", service);
    KubernetesClient client = connect(namespace);
    return new KubernetesRouter(
        client,
        new EndpointSliceRoute(client, client.getNamespace(), service),
        endpoints,
        group,
        slot);
  }

  /**
   * Starts a router that keeps a label on the active member's pod. The pod must have the same name
   * as the member.
   *
   * @param label the label, as key=value
   */
  public static KubernetesRouter label(
      List<String> endpoints, String group, int slot, String namespace, String label) {
    PodLabel parsed = PodLabel.parse(label);
    KubernetesClient client = connect(namespace);
    return new KubernetesRouter(
        client, new PodLabelRoute(client, client.getNamespace(), parsed), endpoints, group, slot);
  }

  private static void requireName(String kind, String name) {
    if (!name.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not a valid "
              + kind
              + "; use up to 63 lower-case letters, digits and hyphens");
    }
  }

  private static KubernetesClient connect(String namespace) {
    if (!namespace.isEmpty()) {
      requireName("namespace", namespace);
    }
    try {
      Config.getKubeconfigFilenames().forEach(KubernetesRouter::requireSmall);
      Config config = new ConfigBuilder().build();
      config.setNamespace(
          namespace.isEmpty() ? requireNonNullElse(config.getNamespace(), "default") : namespace);
      return KubernetesClients.create(config);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          "cannot load the Kubernetes configuration: "
              + requireNonNullElse(e.getCause(), e).getMessage(),
          e);
    }
  }

  /** Applies the limit of the client's YAML parser before the client reads the whole file. */
  private static void requireSmall(String kubeconfig) {
    long maxBytes = 3 << 20;
    if (new File(kubeconfig).length() > maxBytes) {
      throw new IllegalArgumentException(
          kubeconfig + ": the file is larger than " + maxBytes + " bytes");
    }
  }

  private String update(GroupSnapshot group, String clusterId) throws IOException {
    RouteStatus status = reconciler.update(group, clusterId);
    if (status.result() != Result.OK) {
      throw new IOException(status.message());
    }
    return status.hasWarnings() ? "warning: " + status.message() : "";
  }

  /**
   * Serves {@code /live}, {@code /ready} and {@code /metrics} until the router is closed. Call this
   * at most once.
   *
   * @param log receives the errors of the metrics page
   * @return the port number
   * @throws IOException if the address cannot be bound
   */
  public int serve(InetSocketAddress bind, Consumer<String> log) throws IOException {
    port = new ProbePort(bind, new RouterProbes(updater, reconciler), log);
    return port.portNumber();
  }

  /** Returns the current problem with the updates or the watch, or empty if none is known. */
  public Optional<String> problem() {
    return updater.problem();
  }

  /** Returns whether only a restart of the process can resume the updates. */
  public boolean isBroken() {
    return updater.isBroken();
  }

  /** Stops updating. The Kubernetes objects keep their current state. */
  @Override
  public void close() {
    if (port != null) {
      port.close();
    }
    updater.close();
    client.close();
  }
}
