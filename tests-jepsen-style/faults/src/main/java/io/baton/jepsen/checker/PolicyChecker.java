package io.baton.jepsen.checker;

import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Preference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the grants and revocations in the history against the failover policy, in revision order:
 *
 * <ul>
 *   <li>A drained member is granted a lease only if its handover was aborted or has failed.
 *   <li>A slot does not move automatically while it waits for an operator: during a pause, if
 *       failover is manual or in observe mode, or after the flap budget is exhausted.
 *   <li>During a cool-down, no lease is moved that could have stayed with its holder.
 *   <li>A member that lags too far behind is never granted a lease.
 *   <li>No process holds two slots of a group, unless the group is sharded.
 * </ul>
 *
 * <p>{@link CauseChecker} verifies the causes on which the exemptions depend.
 *
 * <p>After a gap in the history, the checker discards its state and rebuilds it from the events
 * that follow. Not thread-safe.
 */
public final class PolicyChecker {
  private static final String REVOCATION = "LEASE_REVOKED";
  private static final String REQUEST = "LEASE_RELEASE_REQUESTED";
  private static final String UNHEALTHY = "UNHEALTHY";
  private static final Set<String> AUTOMATIC_CAUSES = Set.of("FAILBACK", "REBALANCED", UNHEALTHY);

  private final Map<String, String> hosts;
  private final Map<String, GroupSpec> specs;
  private final Set<String> drained = new HashSet<>();
  private final Set<String> drainedHosts = new HashSet<>();
  private final Set<String> paused = new HashSet<>();
  private final Set<String> flapping = new HashSet<>();

  private final HandoverModel handovers = new HandoverModel();
  private final FailoverBudgetModel failovers;
  private final LagChecker lags = new LagChecker();
  private final List<String> violations = new ArrayList<>();
  private final Map<String, Integer> causes = new TreeMap<>();
  private final Map<String, Integer> decisions = new TreeMap<>();
  private long lastRevision;
  private long checkedCount;

  /**
   * Creates a checker with no history.
   *
   * @param hosts the host that each member reports to the cluster, by member id
   * @param specs the group specs, by name. Their mode, failover kind, flap budget and lag limit
   *     must not change during the run. Other groups are assumed to have the defaults.
   */
  public PolicyChecker(Map<String, String> hosts, Map<String, GroupSpec> specs) {
    this.hosts = Map.copyOf(hosts);
    this.specs = Map.copyOf(specs);
    this.failovers = new FailoverBudgetModel(this.specs);
  }

  /** Returns the revision of the last event that was processed. */
  public long lastRevision() {
    return lastRevision;
  }

  /** Returns the number of grants and revocations that were checked. */
  public long checkedCount() {
    return checkedCount;
  }

  /** Returns the number of grants for each cause. */
  public Map<String, Integer> causes() {
    return new TreeMap<>(causes);
  }

  /**
   * Returns how often failovers were left to an operator and how the operator responded, by
   * outcome.
   */
  public Map<String, Integer> decisions() {
    return new TreeMap<>(decisions);
  }

  /** Describes all violations found so far. */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** Processes the next event. A gap in the revisions resets the checker's state. */
  public void onEvent(ObservedEvent change) {
    if (change.revision() != lastRevision + 1 && !change.isBootstrap()) {
      clear();
    }
    lastRevision = change.revision();
    String group = change.group();
    String member = group + "/" + change.member();
    switch (change.type()) {
      case "MEMBER_DRAINED" -> drained.add(member);
      case "MEMBER_UNDRAINED" -> drained.remove(member);
      case "HOST_DRAINED" -> drainedHosts.add(change.host());
      case "HOST_UNDRAINED" -> drainedHosts.remove(change.host());
      case "GROUP_PAUSED", "CLUSTER_PAUSED" -> paused.add(group);
      case "GROUP_RESUMED", "CLUSTER_RESUMED" -> paused.remove(group);
      case "FAILOVER_WITHHELD" -> countDecision(isObserved(group) ? "only observed" : "waited");
      case "FAILOVER_APPROVED" -> countDecision("ordered");
      case "GROUP_FLAPPING" -> {
        flapping.add(group);
        countDecision("stopped by a flap budget");
      }
      case "GROUP_ACKNOWLEDGED" -> {
        flapping.remove(group);
        countDecision("acknowledged");
      }
      case REQUEST -> checkRevocation(change);
      case REVOCATION -> {
        // With a trigger, it concludes a release that was judged when it was requested.
        if (!change.details().containsKey("trigger")) {
          checkRevocation(change);
        }
      }
      case ObservedEvent.GRANT -> checkGrant(change);
      case "LEASE_STARTED" -> checkLag(change, lags.lagAtStart(change), "the previous holder");
      case "GROUP_REMOVED" -> onGroupRemoved(group);
      default -> {}
    }
    lags.onEvent(change);
    failovers.onEvent(change);
    handovers.onEvent(change);
  }

  private void countDecision(String outcome) {
    decisions.merge(outcome, 1, Integer::sum);
  }

  private void clear() {
    drained.clear();
    drainedHosts.clear();
    paused.clear();
    flapping.clear();
    handovers.clear();
    failovers.clear();
    lags.clear();
  }

  private void onGroupRemoved(String group) {
    drained.removeIf(member -> member.startsWith(group + "/"));
    paused.remove(group);
    flapping.remove(group);
  }

  // ------------------------------------------------------------------ revocations

  private void checkRevocation(ObservedEvent change) {
    checkedCount++;
    String reason = AUTOMATIC_CAUSES.contains(change.cause()) ? reasonToStay(change) : "";
    if (!reason.isEmpty()) {
      violations.add(describe(change) + " was revoked (" + change.cause() + ") although " + reason);
    }
  }

  private String reasonToStay(ObservedEvent change) {
    String group = change.group();
    if (isPaused(change)) {
      return "the group is paused";
    }
    if (flapping.contains(group)) {
      return "the group is flapping and needs an acknowledgement";
    }
    if (!isAutomatic(group)) {
      return "failover is not automatic";
    }
    if (change.cause().equals(UNHEALTHY)) {
      return mayContinueFailover(change) ? "" : reasonToKeepUnhealthy(group);
    }
    return failovers.isCoolingDown(group) ? "the group is in a cool-down" : "";
  }

  /**
   * Returns whether the revocation may belong to a failover that was already counted. Also returns
   * true if the history does not show the lease.
   */
  private boolean mayContinueFailover(ObservedEvent revocation) {
    Optional<HandoverModel.LostLease> holder = handovers.holder(revocation);
    return holder.isEmpty() || failovers.mayHaveCounted(revocation.group(), holder.get());
  }

  /** Returns why an unhealthy holder must keep its lease, or empty if there is no reason. */
  private String reasonToKeepUnhealthy(String group) {
    if (failovers.isExhausted(group)) {
      return "the flap budget is exhausted";
    }
    return failovers.isCoolingDown(group) ? "the group is in a cool-down" : "";
  }

  // ------------------------------------------------------------------ grants

  private void checkGrant(ObservedEvent change) {
    checkedCount++;
    causes.merge(change.cause(), 1, Integer::sum);
    boolean regained =
        change.cause().equals("HANDOVER_ABORTED") && change.member().equals(change.previous());
    if (!regained
        && !handovers.isReturn(change)
        && (drained.contains(change.group() + "/" + change.member())
            || drainedHosts.contains(hosts.getOrDefault(change.member(), "")))) {
      violations.add(describe(change) + " was granted although the member is drained");
    }
    if (mode(change) != Mode.MODE_SHARDED && handovers.holdsAnother(change)) {
      violations.add(describe(change) + " was granted although the member holds another slot");
    }
    String reason = reasonToWait(change);
    if (!reason.isEmpty()) {
      violations.add(describe(change) + " was granted (" + change.cause() + ") although " + reason);
    }
    if (failovers.onGrant(change, handovers)) {
      violations.add(
          describe(change)
              + " was granted ("
              + change.cause()
              + ") although the flap budget is exhausted");
    }
    checkLag(change, lags.lagAtGrant(change), "another");
  }

  /**
   * Returns why this grant must not happen automatically, or empty if it may. A handover that an
   * operator requested or that is in progress may continue, even with another member if the new
   * holder failed before it became active. The previous holder may get its slot back, unless the
   * group is flapping.
   */
  private String reasonToWait(ObservedEvent grant) {
    String group = grant.group();
    boolean lost = !grant.cause().equals("FREE_SLOT");
    if (mode(grant) == Mode.MODE_ALL_ACTIVE
        || HandoverModel.isTaken(grant)
        || handovers.isApprovedOrResumed(grant)
        || (lost && !handovers.isKnown(grant))) {
      return "";
    }
    if (lost && flapping.contains(group)) {
      return "the group is flapping and needs an acknowledgement";
    }
    if (grant.member().equals(grant.previous())) {
      return "";
    }
    if (isPaused(grant)) {
      return "the group is paused";
    }
    return lost && !isAutomatic(group) ? "failover is not automatic" : "";
  }

  /**
   * Reports a violation if the lag exceeds the group's limit. In a sharded group, a grant lists
   * only the member that received it, and the most advanced member may hold no slot.
   */
  private void checkLag(ObservedEvent change, long behind, String reference) {
    Preference preference = spec(change.group()).getPreference();
    if (preference.hasMaxLag() && behind > preference.getMaxLag()) {
      violations.add(
          "%s was granted although the member is %d behind %s"
              .formatted(describe(change), behind, reference));
    }
  }

  // ------------------------------------------------------------------ groups

  private GroupSpec spec(String group) {
    return specs.getOrDefault(group, GroupSpec.getDefaultInstance());
  }

  private Mode mode(ObservedEvent change) {
    return spec(change.group()).getMode();
  }

  private FailoverKind kind(String group) {
    return spec(group).getFailover().getKind();
  }

  private boolean isObserved(String group) {
    return kind(group) == FailoverKind.FAILOVER_KIND_OBSERVE;
  }

  private boolean isAutomatic(String group) {
    return !isObserved(group) && kind(group) != FailoverKind.FAILOVER_KIND_MANUAL;
  }

  private boolean isPaused(ObservedEvent change) {
    return paused.contains("") || paused.contains(change.group());
  }

  private static String describe(ObservedEvent change) {
    return "at revision %d, the lease of %s for %s"
        .formatted(change.revision(), change.name(), change.member());
  }
}
