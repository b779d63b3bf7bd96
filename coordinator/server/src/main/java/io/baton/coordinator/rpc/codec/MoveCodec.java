package io.baton.coordinator.rpc.codec;

import static io.baton.coordinator.state.model.HistoryEvent.Type.CATCH_UP_TIMED_OUT;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_RELEASE_REQUESTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_REVOKED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_STARTED;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.move.Move;
import io.baton.coordinator.state.move.Moves;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.MovePhase;
import java.util.Objects;
import java.util.stream.Stream;

/** Encodes moves for the admin API. An instance serves one query, on the core thread. */
public final class MoveCodec {
  private final StateView view;
  private final LeaseCodec leases;

  public MoveCodec(StateView view, GroupScope scope) {
    this.view = view;
    this.leases = new LeaseCodec(view, scope);
  }

  public io.baton.proto.v1.Move.Builder withEvents(Move move) {
    return encode(move).addAllEvents(move.events().stream().map(EventCodec::encode).toList());
  }

  /** Encodes a move that a drain waits for, with the successors that block it. */
  public io.baton.proto.v1.Move.Builder remaining(Move move, Moves moves, Name drained) {
    io.baton.proto.v1.Move.Builder wire = encode(move);
    if (!wire.getLease().getDrainWaitsFor().isEmpty()) {
      return wire;
    }
    MemberRules rules = new GroupRules(view.state(), moves.group()).members();
    for (Member member : moves.blockedSuccessors(move, drained)) {
      Obstacle obstacle = Objects.requireNonNull(rules.takeover().obstacle(member));
      wire.addBlockedSuccessorsBuilder()
          .setId(member.id())
          .setObstacle(WireEnums.obstacle(obstacle.kind()))
          .setObstacleDetail(obstacle.detail());
      if (wire.getForcedTarget().isEmpty()
          && rules.isCandidate(member)
          && !moves.group().info().spec().mode().isSharded()) {
        wire.setForcedTarget(member.id());
      }
    }
    return wire;
  }

  public io.baton.proto.v1.Move.Builder encode(Move move) {
    io.baton.proto.v1.Move.Builder wire = io.baton.proto.v1.Move.newBuilder();
    wire.setId(move.id()).setGroup(move.group()).setSlot(move.slot());
    wire.setFrom(move.from()).setFromEpoch(move.fromEpoch());
    move.eventsOf(LEASE_RELEASE_REQUESTED, LEASE_REVOKED, LEASE_ENDED)
        .findFirst()
        .ifPresent(e -> wire.setCause(WireEnums.cause(e.cause())).setBegunAtMillis(e.atMillis()));
    move.eventsOf(LEASE_ENDED).findFirst().ifPresent(e -> wire.setFreedAtMillis(e.atMillis()));
    move.last(LEASE_STARTED).ifPresent(e -> wire.setActiveAtMillis(e.atMillis()));
    move.last(LEASE_GRANTED).ifPresent(grant -> encodeGrant(grant, wire));
    move.forcedStop().ifPresent(wire::setForcedStop);
    wire.setCatchUpTimedOut(move.last(CATCH_UP_TIMED_OUT).isPresent());
    for (Move.FailedStart failed : move.failedStarts()) {
      wire.addFailedStartsBuilder()
          .setMember(failed.member())
          .setCause(WireEnums.cause(failed.cause()))
          .setDetail(failed.detail());
    }
    if (move.status().isOutcome()) {
      if (!move.status().isSuccess() && !move.events().isEmpty()) {
        wire.setLastEvent(EventCodec.encode(move.events().getLast()));
      }
      return wire.setOutcome(MoveOutcome.valueOf("MOVE_OUTCOME_" + move.status()));
    }
    Group group = view.state().group(move.group());
    Lease lease = group == null ? null : group.lease(move.slot());
    if (group != null && lease != null) {
      wire.setLease(leases.encode(group, lease));
      Stream.ofNullable(group.holder(lease))
          .flatMap(holder -> holder.conditions().stream())
          .filter(condition -> condition.source() == Condition.Source.STOP)
          .forEach(condition -> wire.setStopEvidence(condition.text()));
    }
    return wire.setPhase(MovePhase.valueOf("MOVE_PHASE_" + move.status()))
        .setPhaseLimitMillis(group == null ? 0 : limitMillis(move.status(), group.info().spec()));
  }

  private static void encodeGrant(HistoryEvent grant, io.baton.proto.v1.Move.Builder wire) {
    wire.setTo(grant.member()).setEpoch(grant.epoch());
    if (grant.details().containsKey("discarded")) {
      wire.setDiscardingGrant(EventCodec.encode(grant));
    }
  }

  private static long limitMillis(Move.Status phase, GroupSpec spec) {
    return switch (phase) {
      case REVOKED -> spec.ttlMillis();
      case VACANT ->
          spec.setting(GroupSetting.POSITION_WAIT)
              + spec.setting(GroupSetting.CATCH_UP_DEADLINE)
              + spec.failover().lockDelayMillis();
      case STARTING, CONFIRMING -> Math.max(spec.promoteMillis(), TrackRecord.MAX_ALLOWANCE_MILLIS);
      default -> 0;
    };
  }
}
