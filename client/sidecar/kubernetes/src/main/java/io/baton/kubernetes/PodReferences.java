package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds the pod behind a member, by which a service mesh learns the endpoint's identity. A mesh
 * ignores an endpoint that refers to a missing pod, so a reference is never guessed. The permission
 * to read pods is optional. Not thread-safe.
 */
final class PodReferences {
  /** Keeps a process without the permission from filling the API server's audit log. */
  private static final long DENIED_RETRY_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final KubernetesClient client;
  private final String namespace;
  private long retryAtNanos = System.nanoTime();

  PodReferences(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /** Returns the pod that is named after the member, if it can be read and has this IP address. */
  Optional<ObjectReference> find(String member, String ip) {
    if (System.nanoTime() - retryAtNanos < 0 || !member.matches("[a-z0-9][a-z0-9.-]*")) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(client.pods().inNamespace(namespace).withName(member).get())
          .filter(pod -> hasAddress(pod, ip))
          .map(this::referenceTo);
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

  private ObjectReference referenceTo(Pod pod) {
    return new ObjectReferenceBuilder()
        .withKind("Pod")
        .withNamespace(namespace)
        .withName(pod.getMetadata().getName())
        .withUid(pod.getMetadata().getUid())
        .build();
  }
}
