package io.baton.agent.watch;

import io.baton.agent.Readiness;
import java.util.Map;

/**
 * A member that is present in a group, whether it is active or passive. Immutable.
 *
 * @param id the member's id
 * @param address the address that the member advertises; may be empty
 * @param metadata the metadata that the member advertises
 * @param readiness whether the member can take a lease
 * @param readinessDetail the member's reason for not being READY; may be empty
 * @param drained whether an operator has drained the member or its host, so that it gets no leases
 * @param host the host that the member runs on, or an empty string if it is not reported
 * @param zone the zone that the member runs in, or an empty string if it is not reported
 */
public record GroupMember(
    String id,
    String address,
    Map<String, String> metadata,
    Readiness readiness,
    String readinessDetail,
    boolean drained,
    String host,
    String zone) {
  public GroupMember {
    metadata = Map.copyOf(metadata);
  }
}
