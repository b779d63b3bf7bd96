package io.baton.agent.internal.protocol;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.agreement.LeaseClaim;
import io.baton.agent.internal.protocol.agreement.PeerAgreementState;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.stream.RequestIds;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The holder's side of {@code hold-if-peers-agree} in one group. It follows the one lease for which
 * the coordinators have offered peers, and requests the promises that extend its {@link Validity}.
 * Each lease gets a new {@link PeerAgreementState}, so promises for one never extend another.
 *
 * <p>If that lease outlasts its membership, the member is a <em>claimant</em>. It continues as if
 * it were cut off from the coordinators, until the lease expires, the claim is refused, or the next
 * membership lists the lease (protocol rule 31).
 *
 * <p>If the lease ends at its deadline while no coordinator is reachable, it is <em>lapsed</em>.
 * The member goes on requesting promises, and starts the same epoch again once it has them all
 * (protocol rule 43). Nobody can have worked in the gap: until the stop is reported, only a peer
 * gets the slot, and a peer that has had it promises no more.
 */
final class PeerReliance {
  /**
   * How long after it was last seen valid a lease can start again. Its deadline would be too late
   * to count from, because work that is frozen or killed stops before that. An operator who has
   * seen the work stopped for this long can rely on it.
   */
  private static final long RESTART_WINDOW = 60 * NanoTimes.SECOND;

  private final MemberConfig config;
  private final CoreContext context;
  private final LeaseTable leases;
  private @Nullable LeaseLifecycle lease;
  private PeerAgreementState agreement;

  /** A primary that starts again would not know which in-sync set the coordinators have. */
  private boolean replicated;

  private long restartBy = NanoTimes.DISTANT_PAST;

  PeerReliance(MemberConfig config, CoreContext context, LeaseTable leases) {
    this.config = config;
    this.context = context;
    this.leases = leases;
    this.agreement = new PeerAgreementState(context.durations());
  }

  // ------------------------------------------------------------------ peer lists

  /** Applies the peer lists of a reconciled assignment, which are those of its lease of slot 0. */
  void applyPeerLists(GroupMembership membership) {
    Assignment assignment = membership.assignment();
    if (assignment == null || (lease == null && assignment.peers().offered().revision() == 0)) {
      return;
    }
    for (AssignedLease assigned : assignment.leases()) {
      LeaseLifecycle listed = assigned.slot() == 0 ? leases.find(assigned.epoch()) : null;
      if (listed != null && listed.hasBegun() && listed.phase() != Phase.STOPPED) {
        follow(listed);
        agreement.applyPeerLists(assignment.peers());
        replicated = assignment.replication() != null;
      }
    }
  }

  boolean followsLease() {
    return lease != null;
  }

  private void follow(LeaseLifecycle next) {
    if (next != lease) {
      lease = next;
      restartBy = NanoTimes.DISTANT_PAST;
      agreement = new PeerAgreementState(context.durations());
      next.validity().usePromises(agreement);
    }
  }

  /** Acknowledges the newest list if that is safe, and forgets a lease that is over. */
  void evaluate(long now) {
    LeaseLifecycle followed = lease;
    if (followed == null) {
      return;
    }
    if (followed.isValidAt(now)) {
      restartBy = replicated ? NanoTimes.DISTANT_PAST : now + RESTART_WINDOW;
    }
    if (followed.phase() == Phase.STOPPED && !isLapsed(now)) {
      lease = null;
    } else if (followed.phase() != Phase.STOPPED && agreement.acknowledge(reliedUntil(followed))) {
      followed.membership().reportAgain();
    }
  }

  /** Renewals do not cover a frozen lease, whose time to stop may have come from promises. */
  private long reliedUntil(LeaseLifecycle followed) {
    boolean relies =
        followed.isRenewed()
            ? followed.expiryTime() > followed.validity().confirmedUntil()
            : agreement.hasEverRelied();
    return relies ? followed.expiryTime() : NanoTimes.DISTANT_PAST;
  }

  /** Returns the newest list that the membership's reports acknowledge, or 0 if there is none. */
  long acknowledgedRevision(GroupMembership membership) {
    return lease != null && lease.membership() == membership ? agreement.acknowledgedRevision() : 0;
  }

  // ------------------------------------------------------------------ promises

  /** Returns the lease that promises can extend, or null if there is none. */
  private @Nullable LeaseLifecycle extensible() {
    return lease != null && lease.isRenewed() && lease.validity().mayUsePromises() ? lease : null;
  }

  /**
   * Returns when the next requests are due. They begin half a TTL before the deadline, so that the
   * responses arrive in time.
   */
  long nextRequestAt(long now) {
    LeaseLifecycle needy = isLapsed(now) ? lease : extensible();
    if (needy == null) {
      return NanoTimes.NEVER;
    }
    long deadline = needy.validity().confirmedUntil();
    long lead = needy.membership().ttlMillis() * NanoTimes.MILLI / 2;
    return deadline == NanoTimes.DISTANT_PAST
        ? agreement.nextRequestAt()
        : Math.max(deadline - lead, agreement.nextRequestAt());
  }

  void requestPromises(AgentInstant now, String clusterId, RequestIds ids) {
    if (lease == null || now.nanos() < nextRequestAt(now.nanos())) {
      return;
    }
    long epoch = lease.epoch();
    agreement.requestPromises(
        now,
        ids::next,
        (number, peer) -> {
          PromiseRequest request =
              new PromiseRequest(
                  clusterId,
                  config.group(),
                  config.member(),
                  epoch,
                  peer.member(),
                  peer.incarnation());
          context.effects().requestPromise(number, peer, request);
        });
  }

  void onResponse(long number, PromiseResponse response, AgentInstant now) {
    agreement.onResponse(number, response, now);
  }

  /** Returns whether a lease rests on promises, and not on the coordinators. */
  boolean isOnPromises() {
    LeaseLifecycle held = extensible();
    return held != null && (held.validity().basis() == Validity.Basis.PROMISES || isClaimant());
  }

  /** Returns whether work that relied on promises may still be running. */
  boolean mayStillRely() {
    return lease != null && lease.phase() != Phase.STOPPED && agreement.hasEverRelied();
  }

  // ------------------------------------------------------------------ starts after a gap

  private boolean isLapsed(long now) {
    return lease != null
        && lease.hasMerelyExpired()
        && now < restartBy
        && lease.validity().mayUsePromises();
  }

  /** Returns whether a lapsed lease has stopped, and has the promises that it needs to start. */
  boolean canRestart(long now) {
    return lease != null
        && isLapsed(now)
        && lease.phase() == Phase.STOPPED
        && lease.validity().admitsStartAt(now);
  }

  /** Lets the lease wait for {@code onActive} again. {@link #canRestart} must be true. */
  void restart(long now) {
    LeaseLifecycle stopped = Objects.requireNonNull(lease);
    LeaseLifecycle next = leases.add(stopped.slot(), stopped.epoch(), stopped.validity(), now);
    next.start().cutOffAt(restartBy);
    lease = next;
    context.effects().log(next + ": all peers promise again; starting the lease again");
  }

  /**
   * Makes the end of a lapsed lease final. This must precede every report and join, because the
   * coordinators drop the peer list once they learn of the stop.
   */
  void forgoRestart(long now) {
    if (lease != null && !lease.isRenewed()) {
      restartBy = NanoTimes.DISTANT_PAST;
      leases.end(lease, Cause.DEADLINE, "", now);
    }
  }

  /** Handles a suspension of unknown length, which may have outlasted the time to start again. */
  void onUnmeasuredSuspension(long now) {
    restartBy = NanoTimes.DISTANT_PAST;
    forgoRestart(now);
  }

  // ------------------------------------------------------------------ claims

  /** Returns whether a lease goes on although its membership is lost. */
  boolean isClaimant() {
    LeaseLifecycle held = extensible();
    return held != null && held.membership().isLost();
  }

  /** Returns whether the given lease may outlast its membership, in order to be claimed. */
  boolean isClaimable(LeaseLifecycle candidate) {
    return candidate == extensible()
        && agreement.permitsClaim()
        && candidate.phase() == Phase.ACTIVE
        && !candidate.isReleaseRequested();
  }

  /** Returns a claimant's claim, or null if its lease is being released or is not valid now. */
  @Nullable LeaseClaim claim(long now, long seenRevision, @Nullable ReplicaUpdate replica) {
    LeaseLifecycle held = lease;
    if (held == null || !isClaimant() || !isClaimable(held) || !held.isValidAt(now)) {
      return null;
    }
    return new LeaseClaim(
        held.epoch(),
        agreement.acknowledgedPeers(),
        seenRevision,
        replica == null ? null : replica.report());
  }

  /** Ends a claimant's lease. */
  void abandonClaim(long now) {
    if (lease != null && isClaimant()) {
      leases.drop(lease, now);
    }
  }

  /**
   * Ends a claim once the next membership has an assignment, and returns whether that has resumed
   * the lease.
   */
  boolean settleClaim(@Nullable GroupMembership next, long now) {
    LeaseLifecycle held = lease;
    if (held == null || !isClaimant() || next == null || !next.isCurrent()) {
      return false;
    }
    Assignment assignment = next.assignment();
    if (assignment == null) {
      return false;
    }
    if (assignment.leases().stream().noneMatch(each -> each.epoch() == held.epoch())) {
      abandonClaim(now);
      return false;
    }
    leases.relist(held, next);
    context
        .effects()
        .log(held + ": the coordinators have accepted the claim; the lease is resumed");
    return true;
  }
}
