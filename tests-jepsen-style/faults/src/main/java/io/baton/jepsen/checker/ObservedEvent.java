package io.baton.jepsen.checker;

import java.util.Map;

/**
 * The fields of a history event that the checkers need.
 *
 * @param type the event type, such as LEASE_GRANTED
 * @param cause the cause, such as SESSION_EXPIRED, or empty if there is none
 * @param details the event's other details, by name
 */
public record ObservedEvent(
    long revision,
    String type,
    String group,
    String member,
    int slot,
    long epoch,
    String cause,
    Map<String, String> details) {

  static final String BOOTSTRAP = "CLUSTER_FOUNDED";
  static final String GRANT = "LEASE_GRANTED";

  public ObservedEvent {
    details = Map.copyOf(details);
  }

  /**
   * Returns whether this is the cluster's bootstrap event, which is the first event of the history.
   */
  boolean isBootstrap() {
    return type.equals(BOOTSTRAP);
  }

  boolean isGrant() {
    return type.equals(GRANT);
  }

  SlotName name() {
    return new SlotName(group, slot);
  }

  /** For a grant, returns the member that lost the previous lease, or empty if there is none. */
  String previous() {
    return details.getOrDefault("previous", "");
  }

  /** For a join or a change of readiness, returns the readiness that the member reported. */
  String readiness() {
    return details.getOrDefault("readiness", "");
  }

  /** For a drain, returns the host. */
  String host() {
    return details.getOrDefault("host", "");
  }
}
