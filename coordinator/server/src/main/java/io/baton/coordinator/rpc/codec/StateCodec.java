package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.CrossZoneWait;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.files.internal.ConditionCodec;
import io.baton.files.internal.MetadataKeys;
import io.baton.proto.v1.ClaimWait;
import io.baton.proto.v1.FailingSlot;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.Noted;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Progress;
import io.baton.proto.v1.Role;
import io.baton.proto.v1.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Encodes the current state of groups and members for the admin API. An instance serves one query,
 * on the core thread.
 */
public final class StateCodec {
  private final StateView view;
  private final LeaseCodec leases;
  private final SpecWarnings specWarnings;

  /** Many groups have equal specs. */
  private final Map<GroupSpec, io.baton.proto.v1.GroupSpec> specs = new HashMap<>();

  public StateCodec(StateView view, SpecWarnings specWarnings, GroupScope scope) {
    this.view = view;
    this.leases = new LeaseCodec(view, scope);
    this.specWarnings = specWarnings;
  }

  public io.baton.proto.v1.Group encode(Group group) {
    GroupInfo info = group.info();
    io.baton.proto.v1.Group.Builder wire =
        io.baton.proto.v1.Group.newBuilder()
            .setName(info.name())
            .setSpec(specs.computeIfAbsent(info.spec(), SpecCodec::encode))
            .setSpecRevision(info.specRevision())
            .setCreatedRevision(info.createdRevision())
            .setDeleting(info.deleting())
            .setUnused(isUnused(group))
            .setMembersPresent(group.members().size())
            .setMembersReady(countReady(group))
            .setJobsOnly(view.state().isJobsOnly(group))
            .setCandidates(countCandidates(group));
    group.leases().forEach(lease -> wire.addLeases(leases.encode(group, lease)));
    wire.addAllWarnings(specWarnings.of(view.state(), info.name(), info.spec()));
    encode(info.operating(), wire);
    heldBack(group).forEach(wire::addHeldBack);
    group.slots().values().stream()
        .map(Slot::pendingMove)
        .filter(Objects::nonNull)
        .map(PlannedMove::from)
        .distinct()
        .forEach(wire::addMovingFrom);
    wire.addAllVacancies(VacancyCodec.encode(group)).addAllFailingSlots(failingSlots(group));
    wire.addAllLostMembers(VacancyCodec.lostMembers(group));
    Optional.ofNullable(StateRestorer.waitForOldLeases(view.state(), info.name()))
        .ifPresent(wait -> wire.setRestoreWaitMillis(view.remainingMillis(wait)));
    wire.addAllAbsentDrained(DrainCodec.absent(view.state(), Name.Type.MEMBER, info.name()));
    wire.addAllCrossZoneWaits(crossZoneWaits(view.state(), group));
    ReplicationCodec.encode(view.state(), group).ifPresent(wire::setReplication);
    PeerAgreement agreement = view.state().agreement(info.name());
    if (agreement != null && agreement.hasAcknowledgedPeers()) {
      wire.setAgreement(encode(agreement, group));
    }
    claimWait(view.state(), info.name()).ifPresent(wire::setClaimWait);
    PromiseRules.awaitedPeers(view.state(), group).forEach(peer -> wire.addAwaitedPeers(peer.id()));
    IncidentCodec.latest(view, info.name()).ifPresent(wire::setLastIncident);
    return wire.build();
  }

  private static Optional<ClaimWait> claimWait(ClusterState state, String group) {
    if (ClaimRules.isAwaitedAfterRestore(state, group)) {
      return Optional.of(
          StateRestorer.awaitsOldCluster(state)
              ? ClaimWait.CLAIM_WAIT_DEFERRED
              : ClaimWait.CLAIM_WAIT_DUE);
    }
    return ClaimRules.expiredLease(state, group) == null
        ? Optional.empty()
        : Optional.of(ClaimWait.CLAIM_WAIT_EXPIRED);
  }

  private static io.baton.proto.v1.Agreement encode(PeerAgreement agreement, Group group) {
    io.baton.proto.v1.Agreement.Builder wire =
        io.baton.proto.v1.Agreement.newBuilder()
            .setHolder(agreement.holder().member())
            .setEpoch(agreement.epoch())
            .setOpen(agreement.mayBeRunningWithoutLease(group));
    agreement.acknowledged().peers().forEach(peer -> wire.addPeers(peer.member()));
    return wire.build();
  }

  private static void encode(OperatingState operating, io.baton.proto.v1.Group.Builder wire) {
    PauseRecord pause = operating.pause();
    if (pause != null) {
      wire.setPaused(encodePause(pause));
    }
    wire.setFlappingSinceRevision(operating.flappingSince())
        .setFailoversCounted(operating.failovers().size())
        .setFailoversWithheld(operating.withheld().count())
        .setLastWithheldAtMillis(operating.withheld().lastAtMillis())
        .addAllDrained(operating.drained().keySet());
  }

  public static Noted encodePause(PauseRecord pause) {
    return Noted.newBuilder()
        .setRevision(pause.revision())
        .setActor(EventCodec.actor(pause.actor()))
        .build();
  }

  private static List<FailingSlot> failingSlots(Group group) {
    List<FailingSlot> all = new ArrayList<>();
    for (Slot slot : group.slots().values()) {
      SlotFailures failures = slot.failures();
      if (failures != null && slot.isFailing()) {
        FailingSlot.Builder entry =
            FailingSlot.newBuilder().setSlot(slot.index()).setFailures(failures.count());
        if (all.isEmpty()) {
          entry.addAllMembers(failures.members()).setDetail(failures.detail());
        }
        all.add(entry.build());
      }
    }
    return all;
  }

  private List<HeldBack> heldBack(Group group) {
    List<HeldBack> all = new ArrayList<>();
    PlacementExplanation.heldBack(view.state(), group)
        .forEach((slot, rule) -> {
          HeldBack.Builder entry = HeldBack.newBuilder().setSlot(slot.index()).setRule(rule.name());
          Slot.Handover handover = slot.handover();
          if (handover != null) {
            entry.setPrevious(handover.from()).setCause(WireEnums.cause(handover.cause()));
          }
          all.add(entry.build());
        });
    return all;
  }

  /**
   * A restore and {@code baton forget} remove former members, but a slot remembers that it was
   * held. An all-active group keeps no free slots, so its history has to tell.
   */
  private boolean isUnused(Group group) {
    HistoryRetention history = view.state().historyRetentions().get(group.info().name());
    return !group.hasLeases()
        && group.formerMembers().isEmpty()
        && group.members().values().stream().allMatch(Member::isForOneCommand)
        && group.slots().values().stream().allMatch(slot -> slot.handover() == null)
        && (!group.info().spec().mode().hasSlotPerMember()
            || (history != null
                && history.pages().get(0).revision() == group.info().createdRevision()
                && history.pages().stream().allMatch(page -> page.lane() == HistoryLane.GENERAL)));
  }

  private static int countReady(Group group) {
    return (int)
        group.members().values().stream()
            .filter(m -> m.readiness() == MemberReadiness.READY)
            .count();
  }

  private int countCandidates(Group group) {
    Function<Member, Optional<FailoverRule>> excluding =
        PlacementExplanation.exclusionRules(view.state(), group);
    return (int)
        group.members().values().stream().filter(m -> excluding.apply(m).isEmpty()).count();
  }

  /** Returns a function that encodes the group's members, both present and gone. */
  public Function<Member, io.baton.proto.v1.Member> members(Group group) {
    Function<Member, Optional<FailoverRule>> excluding =
        PlacementExplanation.exclusionRules(view.state(), group);
    return member ->
        encode(group, member, member.isCurrent() ? excluding.apply(member) : Optional.empty());
  }

  private io.baton.proto.v1.Member encode(
      Group group, Member member, Optional<FailoverRule> excludedBy) {
    List<Lease> held = leasesOf(group, member);
    boolean started = held.stream().anyMatch(Lease::started);
    boolean stopping = !held.isEmpty() && held.stream().allMatch(Lease::isLeaving);
    io.baton.proto.v1.Member.Builder wire =
        io.baton.proto.v1.Member.newBuilder()
            .setGroup(member.group())
            .setId(member.id())
            .setPresence(member.isCurrent() ? Presence.PRESENCE_PRESENT : Presence.PRESENCE_GONE)
            .setReadiness(WireEnums.readiness(member.readiness()))
            .setRole(started ? Role.ROLE_ACTIVE : Role.ROLE_PASSIVE)
            .setStarting(!held.isEmpty() && !started && !stopping)
            .setStopping(stopping)
            .setAddress(member.address())
            .putAllMetadata(MetadataKeys.withoutSupported(member.metadata()))
            .setSession(member.session())
            .setIncarnation(member.incarnation())
            .setJoinRevision(member.joinRevision())
            .setEpoch(held.isEmpty() ? 0 : held.get(0).epoch())
            .setRenewedMillisAgo(view.silentMillis(member.session()).orElse(0));
    wire.setSite(
            Site.newBuilder()
                .setHost(member.site().host())
                .setZone(member.site().zone())
                .setPeerAddress(member.site().peerAddress())
                .setWeight(group.info().spec().preference().weight(member)))
        .setDrained(PlacementExplanation.isDrained(view.state(), group, member))
        .setReadinessDetail(ReplicaDetailsCodec.readinessDetail(group.replication(), member))
        .setStartFailed(member.isCurrent() && member.startFailed())
        .setSlotsHeld(slotsHeld(group, member))
        .setProgress(progress(member));
    excludedBy
        .filter(rule -> rule != FailoverRule.HOLDS_A_LEASE)
        .ifPresent(rule -> wire.setExcludedBy(rule.name()));
    ReplicationCodec.replica(view.state(), group, member.id()).ifPresent(wire::setReplica);
    Member.Gone gone = member.gone();
    if (gone != null) {
      wire.setGoneCause(WireEnums.cause(gone.cause())).setGoneAtMillis(gone.atMillis());
    } else {
      wire.addAllConditions(ConditionCodec.encode(member.conditions()))
          .setFailures(member.trackRecord().failures())
          .setFailureDetail(member.record().detail());
      if (!held.isEmpty() && held.stream().noneMatch(Lease::isLeaving)) {
        KeptRoleCodec.encode(view, group, held.getFirst()).ifPresent(wire::setKeptRole);
      }
      TakeoverRules takeover = new TakeoverRules(view.state(), group);
      wire.setRollout(WireEnums.rollout(takeover.rollouts().verdictOn(member)));
      Obstacle obstacle = takeover.obstacle(member);
      if (obstacle != null) {
        wire.setObstacle(WireEnums.obstacle(obstacle.kind())).setObstacleDetail(obstacle.detail());
      }
    }
    return wire.build();
  }

  private int slotsHeld(Group group, Member member) {
    Session session = view.state().session(member.session());
    return session == null || !member.isCurrent() ? 0 : session.slotsIn(group.info().name()).size();
  }

  private Progress progress(Member member) {
    Session session = view.state().session(member.session());
    io.baton.coordinator.state.model.ReplicationProgress known =
        session == null || !member.isCurrent()
            ? io.baton.coordinator.state.model.ReplicationProgress.NONE
            : session.progress(member.group());
    Progress.Builder wire = Progress.newBuilder().setPosition(known.position());
    return known.resyncPermille() < 0
        ? wire.build()
        : wire.setResyncPermille(known.resyncPermille()).build();
  }

  /**
   * Returns the leases of the member's current session. A lease belongs to a session, so a
   * restarted member does not hold its predecessor's leases.
   */
  private List<Lease> leasesOf(Group group, Member member) {
    Session session = view.state().session(member.session());
    return session == null || session.slotsIn(member.group()).isEmpty()
        ? List.of()
        : session.slotsIn(member.group()).stream()
            .map(group::lease)
            .filter(Objects::nonNull)
            .filter(lease -> lease.member().equals(member.id()))
            .toList();
  }

  /** Encodes the slots that wait for an operator to move them to another zone. */
  public static List<io.baton.proto.v1.CrossZoneWait> crossZoneWaits(
      ClusterState state, Group group) {
    return CrossZoneWait.in(state, group).stream()
        .map(wait ->
            io.baton.proto.v1.CrossZoneWait.newBuilder()
                .setSlot(wait.slot())
                .setZone(wait.home().zone())
                .setUnverified(wait.home().unverified())
                .setHolder(wait.holder())
                .setPlanned(wait.planned())
                .setSharded(group.info().spec().mode().isSharded())
                .build())
        .toList();
  }
}
