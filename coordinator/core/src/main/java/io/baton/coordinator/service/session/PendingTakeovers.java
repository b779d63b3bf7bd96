package io.baton.coordinator.service.session;

import io.baton.coordinator.service.expiry.LeaseTiming;
import io.baton.coordinator.service.expiry.RenewalTimes;
import io.baton.coordinator.service.extension.Extensions;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.model.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the join of a restarted member until it is clear whether the old session is still
 * alive (protocol rule 18). If the old session renews, two processes are using the same member id.
 * If it neither renews nor extends for two keepalive intervals, the new incarnation takes its
 * place. That time is counted from the last renewal that this leader applied, or from when the
 * leader became ready, whichever is later. If the old session loses the membership, the wait ends.
 */
public final class PendingTakeovers {
  private final RenewalTimes renewalTimes;
  private final Extensions extensions;
  private final LinkedHashMap<MembershipRef, HeldJoin> held = new LinkedHashMap<>();

  /** A join that is being held back, and the callback that proposes it. */
  private record HeldJoin(
      AgentCommand.Join join, long oldSession, long renewalNumber, JoinProposer proposer) {}

  /** Proposes a join once it no longer has to wait. */
  @FunctionalInterface
  interface JoinProposer {
    /**
     * Proposes the join. If {@code takeover} is not null, it is proposed first, in the same round.
     */
    void propose(LeaderCommand.@Nullable Takeover takeover);
  }

  public PendingTakeovers(RenewalTimes renewalTimes, Extensions extensions) {
    this.extensions = extensions;
    this.renewalTimes = renewalTimes;
  }

  /**
   * Proposes the join immediately, or holds it back if another session that may be alive has the
   * same member id.
   */
  void proposeOrHold(AgentCommand.Join join, ClusterState state, JoinProposer proposer) {
    MembershipRef ref = new MembershipRef(join.session(), join.group());
    held.remove(ref);
    Group group = state.group(join.group());
    Member registered = group == null ? null : group.member(join.member());
    RenewalTimes.LastRenewal old =
        registered == null ? null : renewalTimes.renewed(registered.session());
    if (registered == null
        || old == null
        || registered.session() == join.session()
        || join.provesDeathOf(registered)) {
      proposer.propose(null);
      return;
    }
    held.put(ref, new HeldJoin(join, old.session, old.renewalNumber, proposer));
  }

  /** Proposes the held joins that no longer have to wait. */
  public void tick(ClusterState state, long leaseNanos, long readyNanos) {
    if (held.isEmpty()) {
      return;
    }
    List<Runnable> ready = new ArrayList<>();
    held.values()
        .removeIf(heldJoin -> {
          Runnable next = nextAction(heldJoin, state, leaseNanos, readyNanos);
          if (next == null) {
            return false;
          }
          ready.add(next);
          return true;
        });
    ready.forEach(Runnable::run);
  }

  private @Nullable Runnable nextAction(
      HeldJoin heldJoin, ClusterState state, long leaseNanos, long readyNanos) {
    RenewalTimes.LastRenewal old = renewalTimes.renewed(heldJoin.oldSession);
    Group group = state.group(heldJoin.join.group());
    Member registered = group == null ? null : group.member(heldJoin.join.member());
    if (old == null
        || group == null
        || registered == null
        || registered.session() != heldJoin.oldSession
        || old.renewalNumber != heldJoin.renewalNumber) {
      return () -> heldJoin.proposer.propose(null);
    }
    long silentNanos = leaseNanos - Math.max(old.atNanos, readyNanos);
    if (silentNanos
        < 2 * LeaseTiming.maxKeepaliveNanos(group.info().spec(), holdsLease(heldJoin, state))) {
      return null;
    }
    if (extensions.isExtendedWithin(
        heldJoin.oldSession, 2 * LeaseTiming.maxKeepaliveNanos(group.info().spec(), false))) {
      return null;
    }
    LeaderCommand.Takeover takeover =
        new LeaderCommand.Takeover(heldJoin.oldSession, heldJoin.renewalNumber);
    return () -> heldJoin.proposer.propose(takeover);
  }

  private static boolean holdsLease(HeldJoin heldJoin, ClusterState state) {
    Session old = state.session(heldJoin.oldSession);
    return old != null && !old.slotsIn(heldJoin.join.group()).isEmpty();
  }

  /** Drops the held joins of a session whose stream has closed. Its agent will send them again. */
  void dropSession(long session) {
    held.keySet().removeIf(ref -> ref.session() == session);
  }

  /** Drops all held joins. Called when leadership is lost. */
  public void clear() {
    held.clear();
  }
}
