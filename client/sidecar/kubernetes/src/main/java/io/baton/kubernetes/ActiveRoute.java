package io.baton.kubernetes;

import io.baton.agent.ActiveMember;
import java.util.Optional;

/** A Kubernetes resource that routes traffic to the active member. */
interface ActiveRoute {
  /**
   * The annotation that records the revision of the group view from which an object was written.
   */
  String REVISION = "baton.io/revision";

  /**
   * Routes traffic to the given member, or nowhere if it is empty. The call is idempotent, and
   * several processes may make it concurrently: changes made from a newer revision are not
   * overwritten.
   *
   * @param revision the revision of the group view
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if the Kubernetes API rejects a
   *     request or is unreachable
   */
  void routeTo(Optional<ActiveMember> active, long revision);
}
