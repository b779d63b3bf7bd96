package io.baton.health;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.HolderFault;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.Optional;

/**
 * What can be said about a group from its leases and members. The {@linkplain
 * io.baton.health.problem.Problems problems} and the tables of the CLI and the status page build on
 * these.
 *
 * <p>The rules read a group as the gRPC API reports it, so that the CLI and the coordinators apply
 * the same rules.
 */
public final class GroupHealth {
  /** The maximum number of members to list by name. */
  public static final int MAX_NAMES = 3;

  private GroupHealth() {}

  /**
   * Returns whether the group has no active member. A group that is being deleted, has never had a
   * member, or is used only for jobs, is not down.
   */
  public static boolean isDown(Group group) {
    return !group.getDeleting()
        && !group.getJobsOnly()
        && !group.getUnused()
        && activeLeases(group).isEmpty();
  }

  /**
   * Returns whether the group has active members, but each of them is known not to do the work.
   * Together with {@link #isDown}, this is the answer to whether nobody works.
   */
  public static boolean isNotWorking(Group group) {
    List<Lease> active = activeLeases(group);
    return !group.getDeleting()
        && !active.isEmpty()
        && active.stream().allMatch(GroupHealth::hasFault);
  }

  /** Returns whether the holder has started, but is known not to do the work. */
  public static boolean hasFault(Lease lease) {
    return lease.getFault() != HolderFault.HOLDER_FAULT_UNSPECIFIED;
  }

  /** Returns whether a handover waits for work that has not stopped after its interrupt. */
  public static boolean hasNotStopped(Lease lease) {
    return lease.getFault() == HolderFault.HOLDER_FAULT_NOT_STOPPED;
  }

  /** Describes the holder's fault in words that follow its name, or returns an empty string. */
  public static String describeFault(Lease lease) {
    return switch (lease.getFault()) {
      case HOLDER_FAULT_UNSPECIFIED -> "";
      case HOLDER_FAULT_HANGS -> "hangs";
      case HOLDER_FAULT_KEEPS_FAILING ->
          lease.getRevokeCause() == Cause.CAUSE_SUPERSEDED
              ? "has been replaced by a new process"
              : "keeps failing";
      case HOLDER_FAULT_NOT_STOPPED -> "has not confirmed its stop, so no successor can start";
      case UNRECOGNIZED -> "does not work";
    };
  }

  /** Explains why a group is down, for a group in which no holder is starting. */
  public static String downReason(Group group) {
    return switch (group.getClaimWait()) {
      case CLAIM_WAIT_DEFERRED ->
          "the cluster was restored, and the last holder may be working on its peers' promises";
      case CLAIM_WAIT_DUE -> "the restore's wait is over, and no holder has claimed the lease yet";
      case CLAIM_WAIT_EXPIRED ->
          "%s; %s may be working on its peers' promises"
              .formatted(vacancyReason(group), group.getAgreement().getHolder());
      case CLAIM_WAIT_UNSPECIFIED, UNRECOGNIZED -> vacancyReason(group);
    };
  }

  private static String vacancyReason(Group group) {
    if (group.getMembersPresent() == 0) {
      return "no member is present"
          + (group.getVacanciesCount() == 0
              ? ""
              : "; the last holder was " + describeLoss(group.getVacancies(0).getHandover()));
    }
    if (isNotWorking(group)) {
      Lease lease = activeLeases(group).get(0);
      return lease.getMember() + " " + describeFault(lease);
    }
    if (group.getLeasesCount() > 0) {
      return "a handover is in progress";
    }
    Optional<String> wait = ReplicationHealth.waitReason(group.getReplication());
    if (wait.isPresent()
        && group.getHeldBackList().stream()
            .allMatch(slot -> slot.getRule().equals(RuleNames.CATCHING_UP))) {
      return wait.get();
    }
    if (group.getHeldBackCount() > 0) {
      return "held back by " + group.getHeldBack(0).getRule();
    }
    if (group.getMembersReady() == 0) {
      return "no member is ready";
    }
    return group.getCandidates() == 0 ? "no member is a candidate" : "a handover is in progress";
  }

  /**
   * Returns the leases whose holder has reported that it started, including those that are being
   * released or revoked.
   */
  public static List<Lease> activeLeases(Group group) {
    return group.getLeasesList().stream().filter(Lease::getStarted).toList();
  }

  /**
   * Returns whether the holder's start has succeeded, it has no fault, and the lease is not
   * revoked.
   */
  public static boolean isWorking(Lease lease) {
    return lease.getStarted()
        && !lease.getUnconfirmed()
        && !hasFault(lease)
        && lease.getRevokedAtRevision() == 0;
  }

  /** Returns the unrevoked leases whose holder has not started yet. */
  public static List<Lease> startingLeases(Group group) {
    return group.getLeasesList().stream()
        .filter(lease -> !lease.getStarted() && lease.getRevokedAtRevision() == 0)
        .toList();
  }

  /** Returns the unrevoked leases whose holder is finishing its work for a handover. */
  public static List<Lease> releasingLeases(Group group) {
    return group.getLeasesList().stream().filter(GroupHealth::isReleasing).toList();
  }

  /** Returns whether a handover is still waiting for the holder, and has not been forced. */
  public static boolean isReleasing(Lease lease) {
    return lease.hasRelease() && lease.getRevokedAtRevision() == 0;
  }

  /** Returns the number of slots that should have an active member. */
  public static int desiredSlots(Group group) {
    if (group.getJobsOnly()) {
      return 0;
    }
    return switch (group.getSpec().getMode()) {
      case MODE_N_ACTIVE, MODE_SHARDED -> Math.max(1, group.getSpec().getSlots());
      case MODE_ALL_ACTIVE -> group.getLeasesCount() + group.getCandidates();
      default -> 1;
    };
  }

  /** Returns the number of members that could take over if one active member were lost. */
  public static int standbys(Group group) {
    Mode mode = group.getSpec().getMode();
    return standbys(
        mode == Mode.MODE_SHARDED,
        mode == Mode.MODE_ALL_ACTIVE,
        group.getLeasesCount(),
        group.getCandidates());
  }

  /**
   * Returns the number of standbys, for a caller that has no gRPC message. In all-active and
   * sharded groups, every other member counts as a standby for the one that fails.
   *
   * @param candidates the number of members that could be granted a slot, which includes the
   *     current holders only in a sharded group
   */
  public static int standbys(boolean sharded, boolean allActive, int leases, int candidates) {
    int members = allActive ? leases + candidates : candidates;
    return sharded || allActive ? Math.max(0, members - 1) : members;
  }

  /** Returns whether a slot stays free until an operator fails it over. */
  public static boolean waitsForOperator(Group group) {
    return group.getHeldBackList().stream().anyMatch(GroupHealth::waitsForOperator);
  }

  /** Returns whether this slot stays free until an operator fails it over. */
  public static boolean waitsForOperator(HeldBack slot) {
    return slot.getRule().equals(RuleNames.MANUAL) || slot.getRule().equals(RuleNames.OBSERVE);
  }

  /** Returns the ids of the members that hold a lease but have not started yet, sorted. */
  public static List<String> startingMembers(Group group) {
    return startingLeases(group).stream().map(Lease::getMember).distinct().sorted().toList();
  }

  /** Lists a few members by name, and more by their number. */
  public static String names(List<String> members) {
    return members.size() <= MAX_NAMES ? String.join(", ", members) : members.size() + " members";
  }

  /** Names a former holder, with the time at which it lost its lease and the cause. */
  public static String describeLoss(Handover loss) {
    return "%s, until %s (%s)"
        .formatted(
            loss.getFrom(),
            TimeText.instant(loss.getFreedAtMillis()),
            loss.getCause().name().replaceFirst("^CAUSE_", ""));
  }
}
