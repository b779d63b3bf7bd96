package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds the pod behind a member, which has the endpoint's node, its named ports, and its identity
 * in a service mesh. A mesh ignores an endpoint that refers to a missing pod, so a reference is
 * never guessed. The permission to read pods is optional. Not thread-safe.
 */
final class MemberPods {
  /** What an operator can do if a pod is needed, but not found. */
  static final String ADVICE =
      "name the members after their pods and allow get on pods, or use --pod-label";

  /** Keeps a process without the permission from filling the API server's audit log. */
  private static final long DENIED_RETRY_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final KubernetesClient client;
  private final String namespace;
  private long retryAtNanos = System.nanoTime();

  MemberPods(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /** Returns the pod that is named after the member, if it can be read and has this IP address. */
  Optional<Pod> find(String member, String ip) {
    if (System.nanoTime() - retryAtNanos < 0 || !member.matches("[a-z0-9][a-z0-9.-]*")) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(client.pods().inNamespace(namespace).withName(member).get())
          .filter(pod -> hasAddress(pod, ip));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        retryAtNanos = System.nanoTime() + DENIED_RETRY_NANOS;
      }
      return Optional.empty();
    }
  }

  private static boolean hasAddress(Pod pod, String ip) {
    List<PodIP> addresses = requireNonNullElse(pod.getStatus().getPodIPs(), List.of());
    return addresses.stream().anyMatch(each -> ip.equalsIgnoreCase(each.getIp()));
  }
}
