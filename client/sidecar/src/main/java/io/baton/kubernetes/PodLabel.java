package io.baton.kubernetes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The label that marks the active member's pod, and the rules for whose label a pod carries. */
record PodLabel(String key, String value) {
  /** The value that a pod gets when its member is no longer active. */
  static final String PASSIVE = "passive";

  private static final String NAME = "[A-Za-z0-9](?:[A-Za-z0-9._-]{0,61}[A-Za-z0-9])?";
  private static final String PREFIX = "[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?/";
  private static final Pattern FORMAT =
      Pattern.compile("((?:" + PREFIX + ")?" + NAME + ")=(" + NAME + ")");

  static PodLabel parse(String text) {
    Matcher label = FORMAT.matcher(text);
    if (!label.matches() || label.group(2).equals(PASSIVE)) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' is not a valid label for the active member; use KEY=VALUE with a value other than 'passive'");
    }
    return new PodLabel(label.group(1), label.group(2));
  }

  /** Returns the stamp's annotation. Each key has its own, because a pod may serve many groups. */
  String annotation() {
    return key.contains("/") ? key.replace("/", ".route.baton.io/") : "route.baton.io/" + key;
  }

  /** Returns the pod's value for the key, or an empty string. */
  String valueOn(Pod pod) {
    Map<String, String> labels = pod.getMetadata().getLabels();
    return labels == null ? "" : labels.getOrDefault(key, "");
  }

  /** Returns the label's stamp. Removing the label from a pod also voids its stamp. */
  RouteStamp stampOn(Pod pod) {
    return valueOn(pod).isEmpty() ? RouteStamp.NONE : RouteStamp.read(pod, annotation());
  }

  /**
   * Returns the pods whose label belongs to the target's group and slot. A label from version 0.2.0
   * or from a pod template names no owner. It belongs to the group if the pod is a member, or is in
   * the same workload as a member.
   */
  List<Pod> ownPods(List<Pod> pods, RouteTarget target) {
    Set<String> workloads =
        pods.stream()
            .filter(pod -> target.members().contains(pod.getMetadata().getName()))
            .map(PodLabel::workloadOf)
            .collect(Collectors.toSet());
    return pods.stream().filter(pod -> isOwn(pod, target.stamp().owner(), workloads)).toList();
  }

  private boolean isOwn(Pod pod, String owner, Set<String> workloads) {
    String stamped = stampOn(pod).owner();
    return stamped.isEmpty()
        ? List.of(value, PASSIVE).contains(valueOn(pod)) && workloads.contains(workloadOf(pod))
        : stamped.equals(owner);
  }

  /** Identifies the pod's controller, or the pod itself if it has none. */
  private static String workloadOf(Pod pod) {
    ObjectMeta metadata = pod.getMetadata();
    for (OwnerReference owner : metadata.getOwnerReferences()) {
      if (Objects.equals(owner.getController(), true)) {
        // The names of a Deployment's ReplicaSets differ only in this suffix.
        String suffix = "-" + metadata.getLabels().getOrDefault("pod-template-hash", "");
        String name = owner.getName();
        return name.endsWith(suffix)
            ? "Deployment/" + name.substring(0, name.length() - suffix.length())
            : owner.getKind() + "/" + name;
      }
    }
    return "Pod/" + metadata.getName();
  }

  @Override
  public String toString() {
    return key + "=" + value;
  }
}
