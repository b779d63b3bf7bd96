package io.baton.kubernetes;

import io.baton.agent.ActiveMember;
import java.util.Optional;

/** What of Kubernetes leads to whoever is active. */
interface ActiveRoute {
  /** The annotation that says by which picture of the group an object was written. */
  String REVISION = "baton.io/revision";

  /**
   * Has it lead there, or nowhere. May be asked again and again, and by several processes at once:
   * what a newer picture has changed stays.
   *
   * @param revision of the group's picture
   * @throws io.fabric8.kubernetes.client.KubernetesClientException the API has refused it, or is
   *     not reached
   */
  void leadTo(Optional<ActiveMember> active, long revision);
}
