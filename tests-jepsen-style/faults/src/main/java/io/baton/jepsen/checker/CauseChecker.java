package io.baton.jepsen.checker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that no work is stopped for a reason that does not exist. A move that names an operator
 * needs a command that the run has sent, any other move needs the condition that it names, and a
 * grant names the member that really lost the slot, and how.
 *
 * <p>After a gap in the history, conditions that may have arisen in the gap are assumed to hold.
 * Not thread-safe.
 */
public final class CauseChecker {
  private record Loss(String member, String cause) {}

  private static final Loss NO_LOSS = new Loss("", "FREE_SLOT");

  private final SentCommands commands;
  private final Map<String, String> hosts;
  private final Set<String> allActiveGroups;
  private final Set<String> drainedMembers = new HashSet<>();
  private final Set<String> drainedHosts = new HashSet<>();
  private final Set<String> changedGroups = new HashSet<>();
  private final Map<String, String> readiness = new HashMap<>();
  private final Set<Long> abortedEpochs = new HashSet<>();
  private final Map<Long, String> releases = new HashMap<>();
  private final Map<Long, String> revocations = new HashMap<>();
  private final Set<Long> grantedEpochs = new HashSet<>();
  private final Map<SlotName, Loss> losses = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private final Map<String, Integer> grantsByCause = new TreeMap<>();
  private long lastRevision;
  private boolean hasGap;

  /**
   * Creates a checker with no history.
   *
   * @param hosts the host that each member reports to the cluster, by member id
   * @param allActiveGroups the groups whose slots end with their leases
   */
  public CauseChecker(
      SentCommands commands, Map<String, String> hosts, Set<String> allActiveGroups) {
    this.commands = commands;
    this.hosts = Map.copyOf(hosts);
    this.allActiveGroups = Set.copyOf(allActiveGroups);
  }

  /** Describes all violations found so far. */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** Returns the revision of the last event that was processed. */
  public long lastRevision() {
    return lastRevision;
  }

  /** Returns the number of grants for each cause. */
  public Map<String, Integer> grants() {
    return new TreeMap<>(grantsByCause);
  }

  /** Processes the next event. */
  public void onEvent(ObservedEvent event) {
    if (event.revision() != lastRevision + 1 && !event.isBootstrap()) {
      hasGap = true;
      readiness.clear();
      grantedEpochs.clear();
      losses.clear();
    }
    lastRevision = event.revision();
    boolean isTrue =
        switch (event.type()) {
          case "LEASE_RELEASE_REQUESTED", "LEASE_REVOKED", "FAILOVER_APPROVED" -> isTrueMove(event);
          case ObservedEvent.GRANT -> isTrueGrant(event);
          default -> true;
        };
    if (!isTrue) {
      violations.add(
          "at revision %d, nothing accounts for %s (%s) of %s in %s"
              .formatted(
                  event.revision(), event.type(), event.cause(), event.member(), event.name()));
    }
    record(event);
  }

  private boolean isTrueMove(ObservedEvent event) {
    if (event.details().containsKey("trigger")
        && (event.cause().equals(releases.get(event.epoch()))
            || !grantedEpochs.contains(event.epoch()))) {
      return true; // concludes a release, which was checked when it was requested
    }
    String member = event.group() + "/" + event.member();
    return switch (event.cause()) {
      case "SWITCHOVER", "REVOKED", "FAILOVER" ->
          commands.claim(SentCommands.Kind.valueOf(event.cause()), event.name());
      case "DRAINED" ->
          hasGap
              || drainedMembers.contains(member)
              || drainedHosts.contains(hosts.getOrDefault(event.member(), ""));
      case "UNHEALTHY" -> readiness.getOrDefault(member, "UNHEALTHY").equals("UNHEALTHY");
      case "SPEC_CHANGED" -> hasGap || changedGroups.contains(event.group());
      case "HANDOVER_ABORTED" -> hasGap || abortedEpochs.contains(event.epoch());
      default -> true; // the holder or the policy has decided
    };
  }

  private boolean isTrueGrant(ObservedEvent grant) {
    Loss named = new Loss(grant.previous(), grant.cause());
    Loss real = losses.get(grant.name());
    if (real == null) {
      return hasGap || named.equals(NO_LOSS);
    }
    boolean slotMayBeNew =
        allActiveGroups.contains(grant.group()) || changedGroups.contains(grant.group()) || hasGap;
    return named.equals(real) || (slotMayBeNew && named.equals(NO_LOSS));
  }

  private void record(ObservedEvent event) {
    String group = event.group();
    String member = group + "/" + event.member();
    switch (event.type()) {
      case "MEMBER_JOINED", "READINESS_CHANGED" -> readiness.put(member, event.readiness());
      case "MEMBER_DRAINED" -> drainedMembers.add(member);
      case "MEMBER_UNDRAINED" -> drainedMembers.remove(member);
      case "HOST_DRAINED" -> drainedHosts.add(event.host());
      case "HOST_UNDRAINED" -> drainedHosts.remove(event.host());
      case "GROUP_CHANGED" -> changedGroups.add(group);
      case "GROUP_REMOVED" -> losses.keySet().removeIf(slot -> slot.group().equals(group));
      case ObservedEvent.GRANT -> {
        grantedEpochs.add(event.epoch());
        grantsByCause.merge(event.cause(), 1, Integer::sum);
      }
      case "LEASE_RELEASE_REQUESTED" -> releases.put(event.epoch(), event.cause());
      case "LEASE_RELEASE_ABORTED" -> {
        abortedEpochs.add(event.epoch());
        releases.remove(event.epoch());
      }
      case "LEASE_REVOKED" -> revocations.put(event.epoch(), event.cause());
      case "LEASE_ENDED" -> onLeaseEnded(event);
      default -> {}
    }
  }

  private void onLeaseEnded(ObservedEvent event) {
    String revocation = revocations.remove(event.epoch());
    releases.remove(event.epoch());
    if (grantedEpochs.remove(event.epoch())) {
      losses.put(
          event.name(), new Loss(event.member(), revocation != null ? revocation : event.cause()));
    }
  }
}
