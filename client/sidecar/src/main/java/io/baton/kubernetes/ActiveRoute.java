package io.baton.kubernetes;

import java.util.List;

/** The Kubernetes objects that route traffic to the active member. */
interface ActiveRoute {
  /**
   * Routes traffic to the target's active member, or nowhere if there is none. The call is
   * idempotent, and several processes may make it concurrently.
   *
   * @param guard decides whether the target may replace what the objects hold
   * @return warnings about conditions that did not prevent the update
   * @throws RouteException if the objects cannot or must not be updated
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if the Kubernetes API rejects a
   *     request or is unreachable
   */
  List<String> routeTo(RouteTarget target, RevisionGuard guard);

  /** Describes the RBAC permissions that this route needs, for error messages. */
  String requiredPermissions();
}
