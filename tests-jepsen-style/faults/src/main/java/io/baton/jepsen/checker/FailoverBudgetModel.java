package io.baton.jepsen.checker;

import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Models each group's flap budget and cool-down, based on the event history. A cool-down lasts from
 * the grant that counts as a failover until the event that reports the end of the wait. Not
 * thread-safe.
 *
 * <p>A member that loses several slots counts as one failover. The model does not track when that
 * failover ends. If the member later loses another lease that it already held at the time, the
 * group may count a second failover, but the model does not. The model's count is therefore never
 * too high.
 */
final class FailoverBudgetModel {
  private static final Set<String> FAILURES =
      Set.of(
          "SESSION_EXPIRED",
          "LAPSED",
          "PROMOTION_FAILED",
          "SERVICE_FAILED",
          "SUPERSEDED",
          "PROVEN_DEAD",
          "CRASHED",
          "DISCONNECTED",
          "UNHEALTHY");

  private final Map<String, GroupSpec> specs;
  private final Map<String, Integer> failoverCounts = new HashMap<>();
  private final Set<String> coolingDown = new HashSet<>();

  /**
   * The revision at which a slot that a session lost was most recently granted, by group and
   * session.
   */
  private final Map<String, Map<Long, Long>> lastRegrantRevisions = new HashMap<>();

  FailoverBudgetModel(Map<String, GroupSpec> specs) {
    this.specs = specs;
  }

  /** Processes an event other than a grant. */
  void onEvent(ObservedEvent change) {
    String group = change.group();
    switch (change.type()) {
      case "GROUP_ACKNOWLEDGED" -> failoverCounts.remove(group);
      case "WAIT_PASSED" -> {
        switch (change.waitKind()) {
          case "FLAP" -> failoverCounts.computeIfPresent(group, (g, n) -> n > 1 ? n - 1 : null);
          case "COOL_DOWN" -> coolingDown.remove(group);
          default -> {}
        }
      }
      case "GROUP_REMOVED" -> {
        failoverCounts.remove(group);
        coolingDown.remove(group);
        lastRegrantRevisions.remove(group);
      }
      default -> {}
    }
  }

  /** Clears all state. */
  void clear() {
    failoverCounts.clear();
    coolingDown.clear();
    lastRegrantRevisions.clear();
  }

  /**
   * Processes a grant.
   *
   * @return true if the grant is a failover that exceeds the flap budget
   */
  boolean onGrant(ObservedEvent grant, HandoverModel handovers) {
    Optional<HandoverModel.LostLease> loss = handovers.loss(grant);
    if (!FAILURES.contains(grant.cause())
        || handovers.isApprovedOrResumed(grant)
        || loss.isEmpty()) {
      return false;
    }
    String group = grant.group();
    boolean alreadyCounted = mayHaveCounted(group, loss.get());
    lastRegrantRevisions
        .computeIfAbsent(group, g -> new HashMap<>())
        .put(loss.get().session(), grant.revision());
    if (alreadyCounted) {
      return false;
    }
    boolean tooMany = isExhausted(group) && !HandoverModel.isTaken(grant);
    failoverCounts.merge(group, 1, Integer::sum);
    if (!policy(group).hasCoolDownMillis() || policy(group).getCoolDownMillis() > 0) {
      coolingDown.add(group);
    }
    return tooMany;
  }

  /** Returns whether the group's flap budget allows no further failover. */
  boolean isExhausted(String group) {
    int budget = policy(group).getFlapBudget();
    return budget > 0 && failoverCounts.getOrDefault(group, 0) >= budget;
  }

  /** Returns whether the group is still in the cool-down that follows a failover. */
  boolean isCoolingDown(String group) {
    return coolingDown.contains(group);
  }

  /** Returns whether the loss of this lease may belong to a failover that was already counted. */
  boolean mayHaveCounted(String group, HandoverModel.LostLease lease) {
    return lease.epoch()
        < lastRegrantRevisions.getOrDefault(group, Map.of()).getOrDefault(lease.session(), 0L);
  }

  private FailoverPolicy policy(String group) {
    return specs.getOrDefault(group, GroupSpec.getDefaultInstance()).getFailover();
  }
}
