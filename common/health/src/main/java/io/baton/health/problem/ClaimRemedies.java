package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.RuleNames;
import io.baton.proto.v1.ClaimWait;
import io.baton.proto.v1.Group;
import java.util.Optional;

/**
 * The remedies for a group whose last holder may still claim its lease. They replace the usual
 * ones, because {@code baton resume} and {@code baton failover} rule out the claim, and so would
 * stop a holder that works.
 */
public final class ClaimRemedies {
  private ClaimRemedies() {}

  /** Returns the remedy for the group's free slot, or empty if the usual one applies. */
  public static Optional<Remedy> of(Group group) {
    boolean expired = group.getClaimWait() == ClaimWait.CLAIM_WAIT_EXPIRED;
    // If no other rule holds the slot back, a candidate's grant waits only for its next renewal.
    if (expired
        && group.getCandidates() > 0
        && group.getHeldBackList().stream()
            .allMatch(slot -> slot.getRule().equals(RuleNames.AWAITING_CLAIM))) {
      return Optional.of(
          Remedy.advice(
              "wait; the holder resumes its lease or a peer takes over, without a command"));
    }
    if (expired && group.getMembersPresent() == 0) {
      return Optional.of(afterExpiry(group));
    }
    return afterRestore(group);
  }

  /** Returns the remedy while the grant waits for the promises to a holder that was given up. */
  public static Optional<Remedy> awaitingPeers(Group group) {
    if (group.getHeldBackList().stream()
        .noneMatch(slot -> slot.getRule().equals(RuleNames.AWAITING_PEERS))) {
      return Optional.empty();
    }
    String peers = GroupHealth.names(group.getAwaitedPeersList());
    return Optional.of(
        Remedy.advice(
            group.getAwaitedPeersCount() == 0
                ? "wait; the last promises to the previous holder end within seconds"
                : "wait for "
                    + peers
                    + " to stop promising; if that takes longer than a TTL, the previous holder"
                    + " still works, so stop it or restart "
                    + peers));
  }

  /** Returns the remedy for a restored group, or empty if it waits for no claim. */
  static Optional<Remedy> afterRestore(Group group) {
    String resume = "baton resume " + group.getName();
    return switch (group.getClaimWait()) {
      case CLAIM_WAIT_DEFERRED ->
          Optional.of(
              Remedy.advice(
                  "wait; a holder that still works resumes its lease after the restore's wait,"
                      + " without a command"));
      case CLAIM_WAIT_DUE ->
          Optional.of(
              new Remedy(
                  "if no claim arrives within a minute, confirm that the last holder has been"
                      + " stopped for a minute or that one of its peers has joined, and run",
                  group.hasReplication()
                      ? "baton failover %s --to MEMBER --accept-data-loss && %s"
                          .formatted(group.getName(), resume)
                      : resume));
      case CLAIM_WAIT_EXPIRED, CLAIM_WAIT_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
    };
  }

  /** The coordinators cannot tell a holder that is cut off from one that is dead. */
  static Remedy afterExpiry(Group group) {
    return new Remedy(
        "let %s reconnect, and it resumes its lease without a command; or, if it is dead, %srun"
            .formatted(
                group.getAgreement().getHolder(),
                group.getMembersPresent() == 0 ? "start a member and " : ""),
        "baton failover " + group.getName() + " --holder-is-dead");
  }
}
