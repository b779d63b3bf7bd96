package io.baton.jepsen.checker;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a history event that the checkers need.
 *
 * @param type the event type, such as LEASE_GRANTED
 * @param cause the cause, such as SESSION_EXPIRED, or empty if there is none
 * @param details the event's other details, by name
 * @param candidates for a grant, the members that were considered
 * @param position for a start, the position of the holder that lost the previous lease, or 0 if it
 *     was not reported
 */
public record ObservedEvent(
    long revision,
    String type,
    String group,
    String member,
    int slot,
    long epoch,
    long session,
    String cause,
    Map<String, String> details,
    List<Candidate> candidates,
    long position) {
  /**
   * A member that was considered for a grant.
   *
   * @param rule the rule that selected or excluded the member
   * @param position the member's replication position, or 0 if it was not reported
   */
  public record Candidate(String member, String rule, long position) {}

  static final String BOOTSTRAP = "CLUSTER_FOUNDED";
  static final String GRANT = "LEASE_GRANTED";

  public ObservedEvent {
    details = Map.copyOf(details);
    candidates = List.copyOf(candidates);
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

  /** For the end of a wait, returns the kind of wait. */
  String waitKind() {
    return details.getOrDefault("wait", "");
  }

  /** For a grant, returns the candidate entry of the member that received it. */
  Optional<Candidate> chosen() {
    return candidates.stream().filter(c -> c.member().equals(member)).findFirst();
  }
}
