package io.baton.coordinator.service;

import io.baton.coordinator.state.command.ClaimRef;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.LockClaimState;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupCheck;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a coordinator says on an agent's stream. */
public sealed interface ToAgent {
  /** The stream is accepted. */
  record Welcome(
      String clusterId,
      long session,
      long revision,
      int driftPermille,
      long defaultTtlMillis,
      LeaderHint leader)
      implements ToAgent {}

  /** Every membership with its orders; what is absent is lost (rule 13). */
  record CompleteSet(
      long session, long revision, List<Assignment> assignments, List<ClaimState> claims)
      implements ToAgent {}

  /**
   * Where a claim stands.
   *
   * @param claim null: the session has no such claim
   * @param refused why it has none, if it has just asked
   */
  record ClaimState(
      ClaimRef ref, @Nullable LockClaimState claim, Outcome.@Nullable Rejected refused)
      implements ToAgent {}

  /**
   * The complete present orders of one membership.
   *
   * @param peers on whom the holder may rely
   * @param endedCause null: the membership lives
   * @param checks what the group has its members look at; none once the membership has ended
   * @param acceptsReleasing whether the cluster is at feature level 3 or higher
   */
  record Assignment(
      long session,
      long revision,
      String group,
      long joinRevision,
      long ttlMillis,
      long keepaliveMillis,
      long promoteMillis,
      long demoteMillis,
      FailoverPolicy.CoordinatorLoss onCoordinatorLoss,
      PeerLists peers,
      List<Order> leases,
      @Nullable Cause endedCause,
      List<GroupCheck> checks,
      boolean acceptsReleasing)
      implements ToAgent {
    /** An assignment in a cluster below feature level 3. */
    public Assignment(
        long session,
        long revision,
        String group,
        long joinRevision,
        long ttlMillis,
        long keepaliveMillis,
        long promoteMillis,
        long demoteMillis,
        FailoverPolicy.CoordinatorLoss onCoordinatorLoss,
        PeerLists peers,
        List<Order> leases,
        @Nullable Cause endedCause,
        List<GroupCheck> checks) {
      this(
          session,
          revision,
          group,
          joinRevision,
          ttlMillis,
          keepaliveMillis,
          promoteMillis,
          demoteMillis,
          onCoordinatorLoss,
          peers,
          leases,
          endedCause,
          checks,
          false);
    }
  }

  /**
   * On whom an active may rely while no coordinator confirms it.
   *
   * @param afterPromises it is somebody else who may: what is granted is started when promises of
   *     this member's earlier processes have run out
   */
  record PeerLists(PeerList acknowledged, PeerList offered, boolean afterPromises) {
    /** On nobody. */
    public static final PeerLists NONE = new PeerLists(PeerList.NONE, PeerList.NONE, false);
  }

  /**
   * One lease: hold it, or, once {@code revokedRevision} is not 0, stop.
   *
   * @param releaseRevision if not 0, finish the work and then stop; at once if it is also revoked
   */
  record Order(
      int slot,
      long epoch,
      long revokedRevision,
      @Nullable Cause revokeCause,
      long releaseRevision,
      @Nullable Cause releaseCause) {
    /** An order without a release request. */
    public Order(int slot, long epoch, long revokedRevision, @Nullable Cause revokeCause) {
      this(slot, epoch, revokedRevision, revokeCause, 0, null);
    }
  }

  /** The renewal that was packed under {@code number} is applied. */
  record Ack(long session, long revision, long number, List<Coverage> covered) implements ToAgent {}

  /** What an acknowledgement covers, and the TTL it grants from the sending of the keepalive. */
  record Coverage(String group, long joinRevision, long ttlMillis, boolean drained) {
    /** Of a member that is not drained. */
    public Coverage(String group, long joinRevision, long ttlMillis) {
      this(group, joinRevision, ttlMillis, false);
    }
  }

  /** The answer to a join: covered, or refused. */
  record JoinAnswer(
      long session,
      long revision,
      long joinId,
      String group,
      @Nullable Coverage joined,
      Outcome.@Nullable Rejected refused)
      implements ToAgent {}

  /** Who is active in a group of the session, and how many slots there are. */
  record GroupView(long session, long revision, String group, int slots, List<Active> active)
      implements ToAgent {

    /** The same for another session. */
    GroupView to(long other) {
      return new GroupView(other, revision, group, slots, active);
    }
  }

  /** One active member. */
  record Active(
      int slot,
      long epoch,
      String member,
      String address,
      Map<String, String> metadata,
      boolean started) {}

  /** The session does not exist any more; the last message of the stream. */
  record SessionGone(long session, long revision, Cause cause) implements ToAgent {}

  /** Another coordinator leads. */
  record Leader(LeaderHint hint) implements ToAgent {}
}
