package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.AgreementEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.replica.ReplicaDecisions;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a holder that has worked on its peers' promises resumes its lease (protocol rules
 * 31 to 35). Reads the state but does not change it.
 *
 * <p>The cluster that granted the lease knows whether anybody else can be active. A restored
 * cluster does not. It relies on the holder's statement that the lease was valid after the
 * restore's wait, when the lost cluster could start nobody any more. The lost cluster's mutual
 * exclusion leaves one such holder at most.
 */
public final class ClaimDecisions {
  private final ClusterState state;
  private final long roundAtMillis;

  ClaimDecisions(ClusterState state, long roundAtMillis) {
    this.state = state;
    this.roundAtMillis = roundAtMillis;
  }

  /** Returns whether a rejection means that the holder should go on, and claim again. */
  public static boolean isDeferral(Outcome.Rejected why) {
    return why.code() == Code.CONFLICT && why.field().equals(LeaseClaim.FIELD);
  }

  /**
   * Decides a claim.
   *
   * @param admission the decision on the claim's join alone
   */
  Decision claim(AgentCommand.ClaimLease command, Decision admission) {
    AgentCommand.Join join = command.join();
    Group group = state.group(join.group());
    if (group == null) {
      return StateRestorer.awaitsOldCluster(state)
          ? defer(
              "the restored cluster has no group "
                  + join.group()
                  + "; create it before the restore's wait ends")
          : refuse("the group does not exist");
    }
    if (group.lease(0, join.session(), command.claim().epoch()) != null) {
      return admission;
    }
    Decision rejection = rejection(group, command);
    if (rejection != null) {
      return rejection;
    }
    if (!(admission instanceof Decision.Accept accepted
        && accepted.result() instanceof Outcome.Joined joined)) {
      return admission;
    }
    List<Event> events = new ArrayList<>(accepted.events());
    Lease expired = ClaimRules.expiredLease(state, join.group());
    if (expired != null) {
      events.add(
          new LeaseEvent.LeaseResumed(
              expired.resumedIn(join.session(), joined.joinRevision()), List.of()));
    } else {
      events.addAll(resumeAfterRestore(group, command, joined.joinRevision()));
    }
    return Decision.accept(joined, accepted.locks(), events);
  }

  private @Nullable Decision rejection(Group group, AgentCommand.ClaimLease command) {
    AgentCommand.Join join = command.join();
    Member registered = group.member(join.member());
    if (registered != null && registered.session() == join.session()) {
      return refuse("the member has joined without its lease");
    }
    if (!ClaimRules.admitsClaim(group) || StateRestorer.isRolledBack(state, join.group())) {
      return refuse("the slot has a holder, or an operator has decided about it");
    }
    PendingDelay awaited = state.pendingDelay(ClaimRules.restoreKey(join.group()));
    PeerAgreement agreement = state.agreement(join.group());
    if (awaited != null && agreement == null) {
      return rejectionAfterRestore(group, command, awaited.revision());
    }
    boolean own =
        agreement != null
            && agreement.expiry() != null
            && agreement.epoch() == command.claim().epoch()
            && agreement.holder().member().equals(join.member())
            && agreement.holder().incarnation().equals(join.incarnation());
    return own
        ? null
        : refuse("the lease was revoked, or the slot has been given up or granted since");
  }

  private @Nullable Decision rejectionAfterRestore(
      Group group, AgentCommand.ClaimLease command, long waitEndedRevision) {
    LeaseClaim claim = command.claim();
    if (claim.epoch() >= state.cluster().firstRevision()) {
      return refuse("epoch " + claim.epoch() + " is not from before the restore");
    }
    if (StateRestorer.awaitsOldCluster(state) || claim.seenRevision() < waitEndedRevision) {
      return defer("the cluster was restored, and all earlier leases must expire first");
    }
    ReplicatedData data = group.replication();
    ReplicaReport copy = claim.replica();
    if (data == null) {
      return null;
    }
    if (copy == null || !data.hasRoomFor(command.join().member())) {
      return refuse("the restored group has replication, and cannot record the holder's copy");
    }
    return copy.hasData() ? null : defer("the holder's service reports no data");
  }

  private List<Event> resumeAfterRestore(
      Group group, AgentCommand.ClaimLease command, long joinRevision) {
    AgentCommand.Join join = command.join();
    LeaseClaim claim = command.claim();
    Lease lease =
        new Lease(
            join.group(),
            0,
            join.member(),
            join.session(),
            joinRevision,
            claim.epoch(),
            roundAtMillis,
            false,
            true,
            null,
            null,
            false,
            0,
            false);
    List<Event> events = new ArrayList<>();
    events.add(new LeaseEvent.LeaseResumed(lease, claim.peers()));
    if (claim.replica() != null) {
      events.addAll(ReplicaDecisions.resumeAfterRestore(group, lease, claim.replica()));
    }
    if (StateRestorer.isPausedByRestore(group)) {
      events.add(new GroupEvent.GroupResumed(join.group(), ChangeCause.REQUESTED));
    }
    return events;
  }

  /**
   * Begins to wait for a claim if promises are in use, or stops if a listed peer has none. If the
   * holder was given up, promises in use show that it is alive, and the grant waits again.
   */
  Decision reportPromises(AgentCommand.ReportPromises command) {
    String name = command.group();
    Group group = state.group(name);
    if (command.valid() && PromiseRules.isHolderGivenUp(state, name)) {
      return Decision.accept(new AgreementEvent.HolderGivenUp(name));
    }
    if (group == null || !ClaimRules.admitsClaim(group)) {
      return Decision.noChange();
    }
    if (StateRestorer.blockingRule(state, name) == FailoverRule.RESTORED) {
      return command.valid() && !ClaimRules.isAwaitedAfterRestore(state, name)
          ? Decision.accept(new AgreementEvent.ClaimAwaited(name, true))
          : Decision.noChange();
    }
    PeerAgreement agreement = state.agreement(name);
    if (agreement == null
        || agreement.expiry() == null
        || !agreement.acknowledged().contains(command.member(), command.incarnation())) {
      return Decision.noChange();
    }
    if (!command.valid()) {
      return Decision.accept(new AgreementEvent.ClaimRuledOut(name, agreement.holder().member()));
    }
    // The wait begins again for a peer that has been away for so long that it must join.
    return state.pendingDelay(ClaimRules.graceKey(name)) == null
            || group.member(command.member()) == null
        ? Decision.accept(new AgreementEvent.ClaimAwaited(name, false))
        : Decision.noChange();
  }

  /** Returns the event that a change of the group has made necessary, or null if there is none. */
  static @Nullable Event followUp(ClusterState state, Group group) {
    String name = group.info().name();
    if (ClaimRules.isAwaitedAfterRestore(state, name) && group.info().operating().pause() == null) {
      return new AgreementEvent.ClaimAwaited(name, true); // An operator's pause has run out.
    }
    return ClaimRules.expiredLease(state, name) == null || ClaimRules.admitsClaim(group)
        ? null
        : ruleOut(state, name);
  }

  /** Returns the event that must precede a grant, or null if no lease can be claimed. */
  static @Nullable Event ruleOut(ClusterState state, String group) {
    Lease expired = ClaimRules.expiredLease(state, group);
    return expired == null ? null : new AgreementEvent.ClaimRuledOut(group, expired.member());
  }

  private static Decision refuse(String reason) {
    return Decision.reject(Code.PRECONDITION, LeaseClaim.FIELD, reason);
  }

  private static Decision defer(String reason) {
    return Decision.reject(Code.CONFLICT, LeaseClaim.FIELD, reason);
  }
}
