package io.baton.kubernetes;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.balancers.BalancerUpdater;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a Service, or a label on pods, on whoever is active in a group. Two of them may run, so
 * that one is always there.
 */
public final class KubernetesRouter implements AutoCloseable {
  private final KubernetesClient client;
  private final ActiveRoute pointer;
  private final int slot;
  private final BalancerUpdater following;

  private KubernetesRouter(
      KubernetesClient client,
      ActiveRoute pointer,
      List<String> endpoints,
      String group,
      int slot) {
    this.client = client;
    this.pointer = pointer;
    this.slot = slot;
    this.following = new BalancerUpdater(endpoints, group, "Kubernetes", this::lead);
  }

  /**
   * Keeps the EndpointSlice of a Service that has no selector.
   *
   * @param namespace empty: the one that this pod, or the configuration of kubectl, is in
   * @param slot 0 in an active-passive group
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
   * Keeps a label on the active member's pod, which is named like the member.
   *
   * @param label key=value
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

  private static String namespace(KubernetesClient client, String wanted) {
    String own = client.getNamespace();
    return !wanted.isEmpty() ? wanted : own == null ? "default" : own;
  }

  private String lead(GroupSnapshot group) {
    pointer.leadTo(group.ownerOf(slot), group.revision());
    return "";
  }

  /** What is wrong; empty if nothing is known. */
  public Optional<String> problem() {
    return following.problem();
  }

  /** Kubernetes stays as it is. */
  @Override
  public void close() {
    following.close();
    client.close();
  }
}
