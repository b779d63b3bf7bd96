package io.baton.kubernetes;

import io.baton.agent.ActiveMember;
import io.baton.kubernetes.RouteStatus.Result;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps a label on the active member's pod, for a Service that selects by that label. Members must
 * have the same names as their pods. A pod keeps its label when its node is partitioned away, so
 * the old pod's label is set to {@code passive} before the new pod is labelled.
 *
 * <p>The same label on another application's pod is only a warning, because the Service may select
 * further labels, which this process cannot see.
 */
record PodLabelRoute(KubernetesClient client, String namespace, PodLabel label)
    implements ActiveRoute {
  private static final int MAX_PODS_IN_WARNING = 5;

  @Override
  public String requiredPermissions() {
    return "list and patch on pods";
  }

  @Override
  public List<String> routeTo(RouteTarget target, RevisionGuard guard) {
    String active = target.active().map(ActiveMember::member).orElse("");
    List<Pod> pods = readPods(target);
    List<Pod> own = label.ownPods(pods, target);
    RouteStamp stamp =
        guard.admit(
            target.stamp(), own.stream().map(label::stampOn).toList(), "the pod label " + label);
    for (Pod pod : own) {
      if (!nameOf(pod).equals(active)) {
        markPassive(pod, stamp);
      }
    }
    if (!active.isEmpty()) {
      markActive(find(pods, active).orElseThrow(() -> missingPod(active)), stamp);
    }
    String foreign =
        pods.stream()
            .filter(pod -> label.valueOn(pod).equals(label.value()) && !own.contains(pod))
            .limit(MAX_PODS_IN_WARNING)
            .map(PodLabelRoute::nameOf)
            .collect(Collectors.joining(", "));
    return foreign.isEmpty()
        ? List.of()
        : List.of(
            "pods that do not belong to this group and slot also have the label %s (%s); make sure that the Service does not select them"
                .formatted(label, foreign));
  }

  /**
   * Returns the pods that have the label's key, and the active member's pod. Without an active
   * member, another member's pod identifies the group's workload.
   */
  private List<Pod> readPods(RouteTarget target) {
    var api = client.pods().inNamespace(namespace);
    List<Pod> pods = new ArrayList<>(api.withLabel(label.key()).list().getItems());
    // Listing by name saves the permission to get pods.
    target
        .active()
        .map(ActiveMember::member)
        .or(() -> target.members().stream().findFirst())
        .filter(name -> find(pods, name).isEmpty())
        .ifPresent(name -> pods.addAll(api.withField("metadata.name", name).list().getItems()));
    return pods;
  }

  /** Also replaces a stamp of another cluster, whose revision would delay later updates. */
  private void markPassive(Pod pod, RouteStamp stamp) {
    RouteStamp found = label.stampOn(pod);
    if (!label.valueOn(pod).equals(PodLabel.PASSIVE)
        || (found.revision() > 0 && !found.isSameCluster(stamp))) {
      patch(pod, PodLabel.PASSIVE, stamp);
    }
  }

  private void markActive(Pod pod, RouteStamp stamp) {
    RouteStamp found = label.stampOn(pod);
    String value = label.valueOn(pod);
    if (found.hasAnotherOwnerThan(stamp) && !value.equals(PodLabel.PASSIVE)) {
      throw new RouteException(
          Result.CONFLICT,
          "pod %s/%s has the label %s=%s for group and slot %s; use another key, or stop that 'baton lb kubernetes' and remove the label"
              .formatted(namespace, nameOf(pod), label.key(), value, found.owner()));
    }
    if (!value.equals(label.value()) || !found.isSameLease(stamp)) {
      patch(pod, label.value(), stamp);
    }
  }

  /** Sets the label and its stamp. Fails if the pod has changed since it was read. */
  private void patch(Pod pod, String value, RouteStamp stamp) {
    Map<String, Object> metadata =
        Map.of(
            "resourceVersion", pod.getMetadata().getResourceVersion(),
            "labels", Map.of(label.key(), value),
            "annotations", stamp.toAnnotations(label.annotation()));
    String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", metadata));
    // Given only the pod's name, the client would get the pod first.
    var _ = client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  private RouteException missingPod(String member) {
    return new RouteException(
        Result.FAILED,
        "active member %s has no pod in namespace %s; member IDs must match the pod names"
            .formatted(member, namespace));
  }

  private static Optional<Pod> find(List<Pod> pods, String name) {
    return pods.stream().filter(pod -> nameOf(pod).equals(name)).findFirst();
  }

  private static String nameOf(Pod pod) {
    return pod.getMetadata().getName();
  }
}
