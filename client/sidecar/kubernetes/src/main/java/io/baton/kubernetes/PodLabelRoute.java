package io.baton.kubernetes;

import io.baton.agent.ActiveMember;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a label on the active member's pod, for a Service that selects by that label. Members must
 * have the same names as their pods. A pod keeps its label when its node is partitioned away, so
 * the old pod's label is set to {@code passive} before the new pod is labelled.
 */
final class PodLabelRoute implements ActiveRoute {
  private static final String PASSIVE = "passive";

  private final KubernetesClient client;
  private final String namespace;
  private final String key;
  private final String value;

  PodLabelRoute(KubernetesClient client, String namespace, String key, String value) {
    if (!key.matches("[A-Za-z0-9][A-Za-z0-9._/-]*")
        || !value.matches("[A-Za-z0-9][A-Za-z0-9._-]*")
        || value.equals(PASSIVE)) {
      throw new IllegalArgumentException(
          "'" + key + "=" + value + "' is not a valid label for the active member");
    }
    this.client = client;
    this.namespace = namespace;
    this.key = key;
    this.value = value;
  }

  @Override
  public void routeTo(Optional<ActiveMember> active, long revision) {
    String name = active.map(ActiveMember::member).orElse("");
    List<Pod> pods = client.pods().inNamespace(namespace).withLabel(key).list().getItems();
    if (pods.stream().anyMatch(pod -> revisionOf(pod) > revision)) {
      return;
    }
    boolean alreadyLabelled = false;
    for (Pod pod : pods) {
      boolean hasActiveLabel = value.equals(pod.getMetadata().getLabels().get(key));
      if (!pod.getMetadata().getName().equals(name)) {
        if (hasActiveLabel) {
          markPassive(pod, revision);
        }
      } else {
        alreadyLabelled = hasActiveLabel;
      }
    }
    if (!name.isEmpty() && !alreadyLabelled) {
      label(name, value, revision);
    }
  }

  private static long revisionOf(Pod pod) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    return annotations == null ? 0 : Long.parseLong(annotations.getOrDefault(REVISION, "0"));
  }

  private void markPassive(Pod pod, long revision) {
    try {
      label(pod.getMetadata().getName(), PASSIVE, revision);
    } catch (KubernetesClientException e) {
      // A pod that has been deleted in the meantime receives no traffic anyway.
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  /**
   * Sets the label with a merge patch, which touches no other field and so cannot conflict with
   * concurrent changes.
   */
  private void label(String pod, String labelValue, long revision) {
    String patch =
        "{\"metadata\":{\"labels\":{\"%s\":\"%s\"},\"annotations\":{\"%s\":\"%d\"}}}"
            .formatted(key, labelValue, REVISION, revision);
    Pod unused =
        client
            .pods()
            .inNamespace(namespace)
            .withName(pod)
            .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }
}
