package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.AgreementEvent;
import io.baton.coordinator.state.ClusterEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.lifetime.LifetimeDecisions;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.HomeZones;
import io.baton.coordinator.state.policy.Placement;
import io.baton.coordinator.state.replica.DataLossDecisions;
import io.baton.coordinator.state.replica.ReplicaMaintenance;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.InputValidation;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides {@link OperatorCommand}s. Reads the state but does not change it. */
public final class OperatorDecisions {
  private final ClusterState state;

  public OperatorDecisions(ClusterState state) {
    this.state = state;
  }

  // ------------------------------------------------------------------ leases

  public Decision decide(OperatorCommand command) {
    return switch (command) {
      case OperatorCommand.Switchover c -> switchover(c);
      case OperatorCommand.Failover c -> failover(c);
      case OperatorCommand.Revoke c -> revoke(c);
      case OperatorCommand.DrainMember c -> drainMember(c);
      case OperatorCommand.DrainHost c -> drainHost(c);
      case OperatorCommand.DrainZone c -> drainZone(c);
      case OperatorCommand.Pause c -> pause(c);
      case OperatorCommand.Resume c -> resume(c);
      case OperatorCommand.Acknowledge c -> acknowledge(c);
      case OperatorCommand.StartReplicaTask c -> startReplicaTask(c);
      case OperatorCommand.ForgetReplica c -> forgetReplica(c);
      case OperatorCommand.ForgetAbsent c -> forgetAbsent(c);
      case OperatorCommand.ForceHandover c -> new HandoverDecisions(state).force(c.selector());
      case OperatorCommand.AbortHandover c -> new HandoverDecisions(state).abort(c.selector());
    };
  }

  private Decision switchover(OperatorCommand.Switchover command) {
    if (state.group(command.group()) != null
        && StateRestorer.isRolledBack(state, command.group())) {
      return Decision.reject(Code.PRECONDITION, "group", FailoverRule.OLD_COPY.text());
    }
    Decision noSlot = noSlot(command.group(), command.slot());
    if (noSlot != null) {
      return noSlot;
    }
    if (command.waitMillis() > StateLimits.MAX_POLICY_MILLIS) {
      return Decision.reject(
          Code.INVALID,
          "wait_millis",
          command.waitMillis() + " exceeds the maximum of " + StateLimits.MAX_POLICY_MILLIS);
    }
    Group group = state.requireGroup(command.group());
    Decision manualMoveRejection = manualMoveRejection(group, "group");
    if (manualMoveRejection != null) {
      return manualMoveRejection;
    }
    Lease lease = group.lease(command.slot());
    if (lease == null) {
      return precondition(
          "group", "group " + command.group() + " has no active member to switch from");
    }
    if (command.slot() >= group.info().spec().slots()) {
      return precondition(
          "slot",
          "slot %d will be removed once enough other slots are active, because the group's slot count is now %d"
              .formatted(command.slot(), group.info().spec().slots()));
    }
    Decision wrongHolder = wrongHolder(lease, command.from());
    return wrongHolder != null ? wrongHolder : switchFrom(group, lease, command);
  }

  /** Forces the handover that is waiting for the holder, or begins another. */
  private Decision switchFrom(Group group, Lease lease, OperatorCommand.Switchover command) {
    GracefulRelease release = lease.release();
    if (release != null && !release.followsAbort()) {
      if (!command.force()) {
        return precondition(
            "group",
            "a handover is waiting for "
                + lease.member()
                + " to finish its work; wait for it, force it or abort it");
      }
      if (command.to().isEmpty() || command.to().equals(release.target())) {
        return handover(
            lease,
            release.target(),
            LeaseTerminations.revokeReleasing(lease, release, ChangeCause.REQUESTED));
      }
    }
    GroupRules rules = new GroupRules(state, group);
    Decision wrongTarget = wrongTarget(rules, command, lease);
    return wrongTarget != null ? wrongTarget : moveOrPlan(rules, lease, command);
  }

  /** Moves the lease now if there is a candidate, and otherwise plans to wait for one. */
  private Decision moveOrPlan(GroupRules rules, Lease lease, OperatorCommand.Switchover command) {
    Group group = rules.group();
    Placement placement = new Placement(rules);
    Member best = placement.bestSpareCandidate(command.slot());
    Member target =
        command.to().isEmpty()
            ? placement.switchoverTarget(lease, command.force())
            : group.member(command.to());
    Obstacle obstacle = best == null ? null : rules.members().takeover().obstacle(best);
    if (target == null && best != null && obstacle != null && command.waitMillis() == 0) {
      return precondition(
          "to",
          "%s cannot take over: %s; name it as the target to try anyway"
              .formatted(best.id(), obstacle.detail()));
    }
    if (best == null || target == null || !rules.members().isCandidate(target)) {
      if (lease.release() != null) {
        return precondition(
            "to",
            lease.member() + " is already stopping, so the switchover cannot wait for a candidate");
      }
      return handover(
          lease,
          command.to(),
          new LeaseEvent.SwitchoverPlanned(
              lease.group(),
              lease.slot(),
              lease.member(),
              lease.epoch(),
              command.to(),
              command.waitMillis(),
              command.force()));
    }
    List<Event> events = new ArrayList<>();
    Slot.Planned planned = requireSlot(group, command.slot()).planned();
    if (planned != null) {
      events.add(
          new LeaseEvent.SwitchoverDropped(
              lease.group(), lease.slot(), planned.to(), ChangeCause.SWITCHOVER));
    }
    events.addAll(LeaseTerminations.switchover(group, lease, target, command.force()));
    return handover(lease, target.id(), events);
  }

  private static @Nullable Decision manualMoveRejection(Group group, String field) {
    GroupMode mode = group.info().spec().mode();
    return mode.isSharded() || mode.hasSlotPerMember()
        ? precondition(
            field,
            "slots of a group in mode "
                + mode
                + " are assigned by member weight and health and cannot be moved manually; drain a"
                + " member or change its weight")
        : null;
  }

  private static @Nullable Decision wrongHolder(Lease lease, String from) {
    if (lease.isRevoked()) {
      return precondition(
          "group", "a handover from " + lease.member() + " is in progress; wait for it to finish");
    }
    return from.isEmpty() || from.equals(lease.member())
        ? null
        : precondition("from", "the active member is " + lease.member() + ", not " + from);
  }

  private static @Nullable Decision wrongTarget(
      GroupRules rules, OperatorCommand.Switchover command, Lease lease) {
    Group group = rules.group();
    boolean waits = command.waitMillis() > 0;
    if (command.to().isEmpty()) {
      if (waits) {
        return null;
      }
      return rules.members().countCandidates() == 0
          ? precondition("to", "no other member of " + command.group() + " is ready to take over")
          : hasNoSpareCandidate(rules, command) ? noSpareCandidate(command) : null;
    }
    if (command.to().equals(lease.member())) {
      return precondition("to", command.to() + " is already the active member");
    }
    Member target = group.member(command.to());
    if (target == null) {
      return noMember("to", command.group(), command.to());
    }
    if (rules.targetsOfOtherSlots(command.slot()).contains(command.to())) {
      return precondition("to", command.to() + " is about to take over another slot");
    }
    FailoverRule hardExclusion = rules.members().hardExclusionRule(target);
    FailoverRule exclusion = rules.members().exclusionRule(target);
    boolean mayBecomeCandidate =
        hardExclusion == null
            || hardExclusion == FailoverRule.SYNCING
            || hardExclusion == FailoverRule.HUNG;
    if (exclusion != null && !(waits && mayBecomeCandidate)) {
      return precondition("to", command.to() + " is not a candidate: " + exclusion.text());
    }
    return !waits && hasNoSpareCandidate(rules, command) ? noSpareCandidate(command) : null;
  }

  /**
   * Returns whether every candidate for the slot is needed for another slot that is being handed
   * over.
   */
  private static boolean hasNoSpareCandidate(GroupRules rules, OperatorCommand.Switchover command) {
    return new Placement(rules).bestSpareCandidate(command.slot()) == null;
  }

  private static Decision noSpareCandidate(OperatorCommand.Switchover command) {
    return precondition(
        "to",
        "every candidate in group " + command.group() + " is about to take over another slot");
  }

  /**
   * Approves the failover of a slot that is waiting for an operator, or revokes the lease of an
   * unhealthy holder.
   */
  private Decision failover(OperatorCommand.Failover command) {
    List<Event> holderDeadEvents = holderDeadEvents(command);
    Decision noSlot = noSlot(command.group(), command.slot());
    if (noSlot != null) {
      return holderDeadEvents.isEmpty()
          ? noSlot
          : Decision.accept(Outcome.Done.DONE, holderDeadEvents);
    }
    Group group = state.requireGroup(command.group());
    GroupRules rules =
        holderDeadEvents.isEmpty()
            ? new GroupRules(state, group)
            : GroupRules.withoutAgreement(state, group);
    Decision wrongTarget = command.to().isEmpty() ? null : wrongTarget(rules, command.to());
    if (wrongTarget != null) {
      return wrongTarget;
    }
    Decision dataLoss = DataLossDecisions.rejection(rules, command);
    if (dataLoss != null) {
      return dataLoss;
    }
    Slot slot = requireSlot(group, command.slot());
    Lease lease = slot.lease();
    if (lease == null) {
      if (command.to().isEmpty()
          && new Placement(rules).chooseIgnoringBlocks(slot).chosen() == null) {
        return noCandidate(group);
      }
      List<Event> events = new ArrayList<>(holderDeadEvents);
      for (Slot each : HomeZones.approvedTogether(group, slot)) {
        events.add(new LeaseEvent.FailoverApproved(command.group(), each.index(), command.to()));
      }
      events.addAll(DataLossDecisions.override(rules, command));
      events.addAll(giveUpRestoredHolder(command.group()));
      return Decision.accept(Outcome.Done.DONE, events);
    }
    Member holder = group.member(lease.member());
    if (holder != null && holder.readiness() != MemberReadiness.UNHEALTHY) {
      return precondition(
          "group",
          lease.member()
              + " is active and does not report itself as unhealthy; use switchover or revoke"
              + " instead");
    }
    if (command.to().isEmpty() && rules.members().countCandidates() == 0) {
      return noCandidate(group);
    }
    Decision wrongHolder = wrongHolder(lease, "");
    if (wrongHolder != null) {
      return wrongHolder;
    }
    List<Event> events = new ArrayList<>(DataLossDecisions.override(rules, command));
    events.add(
        LeaseTerminations.revoke(
            lease,
            ChangeCause.FAILOVER,
            command.to(),
            holder == null ? "" : holder.readinessDetail()));
    return handover(lease, command.to(), events);
  }

  /**
   * Returns the events that end the peer agreement if the operator asserts that its holder is dead,
   * which the cluster cannot verify. This also works if the group or the slot no longer exists.
   */
  private List<Event> holderDeadEvents(OperatorCommand.Failover command) {
    PeerAgreement agreement = state.agreement(command.group());
    Group group = state.group(command.group());
    boolean open =
        agreement != null
            && (group == null
                ? agreement.hasAcknowledgedPeers()
                : agreement.mayBeRunningWithoutLease(group));
    if (!command.holderIsDead() || agreement == null || !open) {
      return List.of();
    }
    List<Event> events = new ArrayList<>();
    events.add(
        new AgreementEvent.AgreementEnded(
            command.group(), agreement.holder().member(), ChangeCause.FAILOVER));
    if (group != null && !group.hasLeases()) {
      events.addAll(giveUpHolder(command.group()));
    }
    return events;
  }

  /** Returns the events for an order that ends a restored group's wait for a claim. */
  private List<Event> giveUpRestoredHolder(String group) {
    return ClaimRules.isAwaitedAfterRestore(state, group) ? giveUpHolder(group) : List.of();
  }

  /** The holder may be alive after all, so its promises must end first (protocol rule 39). */
  private List<Event> giveUpHolder(String group) {
    return state.cluster().has(ReplayRule.GRANTS_WAIT_FOR_PROMISES)
        ? List.of(new AgreementEvent.HolderGivenUp(group))
        : List.of();
  }

  private static Decision noCandidate(Group group) {
    Decision manualMoveRejection = manualMoveRejection(group, "group");
    return manualMoveRejection != null
        ? manualMoveRejection
        : precondition("to", "no member is a candidate; name a target member to fail over anyway");
  }

  private static @Nullable Decision wrongTarget(GroupRules rules, String to) {
    Decision manualMoveRejection = manualMoveRejection(rules.group(), "to");
    if (manualMoveRejection != null) {
      return manualMoveRejection;
    }
    Member target = rules.group().member(to);
    if (target == null) {
      return noMember("to", rules.group().info().name(), to);
    }
    FailoverRule hardExclusion = rules.members().hardExclusionRule(target);
    return hardExclusion == null
        ? null
        : precondition("to", to + " is not a candidate: " + hardExclusion.text());
  }

  private Decision revoke(OperatorCommand.Revoke command) {
    Decision noSlot = noSlot(command.group(), command.slot());
    if (noSlot != null) {
      return noSlot;
    }
    Group group = state.requireGroup(command.group());
    Decision manualMoveRejection = manualMoveRejection(group, "group");
    if (manualMoveRejection != null) {
      return manualMoveRejection;
    }
    Lease lease = group.lease(command.slot());
    if (lease == null) {
      return precondition("group", "group " + command.group() + " has no lease to revoke");
    }
    Decision wrongHolder = wrongHolder(lease, command.from());
    return wrongHolder != null
        ? wrongHolder
        : handover(lease, "", LeaseTerminations.revoke(lease, ChangeCause.REVOKED, "", ""));
  }

  private Decision handover(Lease lease, String to, Event event) {
    return handover(lease, to, List.of(event));
  }

  /** Accepts the events of a handover. The last of them must be the event that begins it. */
  private Decision handover(Lease lease, String to, List<Event> events) {
    long revision = state.revision() + events.size();
    return Decision.accept(
        new Outcome.HandoverBegun(revision, lease.member(), to, lease.epoch()), events);
  }

  // ------------------------------------------------------------------ drains

  private Decision drainMember(OperatorCommand.DrainMember command) {
    Outcome.Rejected name = InputValidation.name("member", command.member());
    if (name != null) {
      return new Decision.Reject(name);
    }
    Decision noGroup = noGroup(command.group());
    if (noGroup != null) {
      return noGroup;
    }
    return new DrainDecisions(state)
        .decide(
            Name.member(command.group(), command.member()), command.drained(), command.millis(), 0);
  }

  private Decision drainHost(OperatorCommand.DrainHost command) {
    Outcome.Rejected wrong = InputValidation.host("host", command.host());
    return wrong != null
        ? new Decision.Reject(wrong)
        : new DrainDecisions(state)
            .decide(
                Name.host(command.host()), command.drained(), command.millis(), command.parallel());
  }

  private Decision drainZone(OperatorCommand.DrainZone command) {
    Outcome.Rejected wrong = InputValidation.zone("zone", command.zone());
    return wrong != null
        ? new Decision.Reject(wrong)
        : new DrainDecisions(state)
            .decide(
                Name.zone(command.zone()), command.drained(), command.millis(), command.parallel());
  }

  // ------------------------------------------------------------------ groups and the cluster

  private Decision pause(OperatorCommand.Pause command) {
    if (command.millis() > StateLimits.MAX_PAUSE_MILLIS) {
      return Decision.reject(
          Code.INVALID,
          "millis",
          command.millis() + " exceeds the maximum of " + StateLimits.MAX_PAUSE_MILLIS);
    }
    if (command.group().isEmpty()) {
      return Decision.accept(new ClusterEvent.ClusterPaused(command.millis()));
    }
    Decision noGroup = noGroup(command.group());
    return noGroup != null
        ? noGroup
        : Decision.accept(new GroupEvent.GroupPaused(command.group(), command.millis()));
  }

  private Decision resume(OperatorCommand.Resume command) {
    if (command.group().isEmpty()) {
      return state.cluster().pause() == null
          ? Decision.noChange()
          : Decision.accept(new ClusterEvent.ClusterResumed(ChangeCause.REQUESTED));
    }
    Decision noGroup = noGroup(command.group());
    if (noGroup != null) {
      return noGroup;
    }
    if (state.requireGroup(command.group()).info().operating().pause() == null) {
      return Decision.noChange();
    }
    List<Event> events = new ArrayList<>();
    events.add(new GroupEvent.GroupResumed(command.group(), ChangeCause.REQUESTED));
    events.addAll(giveUpRestoredHolder(command.group()));
    return Decision.accept(Outcome.Done.DONE, events);
  }

  private Decision acknowledge(OperatorCommand.Acknowledge command) {
    Decision noGroup = noGroup(command.group());
    if (noGroup != null) {
      return noGroup;
    }
    return state.requireGroup(command.group()).info().operating().isFlapping()
            || StateRestorer.isRolledBack(state, command.group())
        ? Decision.accept(new GroupEvent.GroupAcknowledged(command.group()))
        : Decision.noChange();
  }

  private Decision startReplicaTask(OperatorCommand.StartReplicaTask command) {
    Decision noGroup = noGroup(command.group());
    return noGroup != null
        ? noGroup
        : ReplicaMaintenance.startTask(state.requireGroup(command.group()), command);
  }

  private Decision forgetReplica(OperatorCommand.ForgetReplica command) {
    Decision noGroup = noGroup(command.group());
    return noGroup != null
        ? noGroup
        : ReplicaMaintenance.forget(state.requireGroup(command.group()), command);
  }

  private Decision forgetAbsent(OperatorCommand.ForgetAbsent command) {
    Decision noGroup = command.group().isEmpty() ? null : noGroup(command.group());
    return noGroup != null ? noGroup : new LifetimeDecisions(state).forget(command);
  }

  // ------------------------------------------------------------------ lookups and rejections

  private @Nullable Decision noGroup(String name) {
    Group group = state.group(name);
    return group == null || group.info().deleting() ? GroupDecisions.noGroup("group", name) : null;
  }

  private @Nullable Decision noSlot(String group, int slot) {
    Decision noGroup = noGroup(group);
    if (noGroup != null) {
      return noGroup;
    }
    return state.requireGroup(group).slots().containsKey(slot)
        ? null
        : Decision.reject(Code.NOT_FOUND, "slot", "group " + group + " has no slot " + slot);
  }

  private static Slot requireSlot(Group group, int index) {
    Slot slot = group.slots().get(index);
    if (slot == null) {
      throw new IllegalStateException("slot " + index + " does not exist");
    }
    return slot;
  }

  static Decision noMember(String field, String group, String member) {
    return Decision.reject(Code.NOT_FOUND, field, "group " + group + " has no member " + member);
  }

  private static Decision precondition(String field, String message) {
    return Decision.reject(Code.PRECONDITION, field, message);
  }
}
