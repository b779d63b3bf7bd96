package io.baton.kubernetes;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.balancers.BalancerUpdater;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a Kubernetes Service or a pod label pointed at the active member of a group. Two instances
 * may run at the same time for high availability.
 */
public final class KubernetesRouter implements AutoCloseable {
  private final KubernetesClient client;
  private final ActiveRoute route;
  private final int slot;
  private final BalancerUpdater updater;

  private KubernetesRouter(
      KubernetesClient client, ActiveRoute route, List<String> endpoints, String group, int slot) {
    this.client = client;
    this.route = route;
    this.slot = slot;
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
    KubernetesClient client = new KubernetesClientBuilder().build();
    return new KubernetesRouter(
        client,
        new EndpointSliceRoute(client, namespace(client, namespace), service),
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
    KubernetesClient client = new KubernetesClientBuilder().build();
    int equals = label.indexOf('=');
    return new KubernetesRouter(
        client,
        new PodLabelRoute(
            client,
            namespace(client, namespace),
            label.substring(0, Math.max(0, equals)),
            label.substring(equals + 1)),
        endpoints,
        group,
        slot);
  }

  private static String namespace(KubernetesClient client, String requested) {
    String clientNamespace = client.getNamespace();
    return !requested.isEmpty() ? requested : clientNamespace == null ? "default" : clientNamespace;
  }

  private String update(GroupSnapshot group) {
    route.routeTo(group.ownerOf(slot), group.revision());
    return "";
  }

  /** Returns the current problem with the updates or the watch, or empty if none is known. */
  public Optional<String> problem() {
    return updater.problem();
  }

  /** Stops updating. The Kubernetes objects keep their current state. */
  @Override
  public void close() {
    updater.close();
    client.close();
  }
}
