package io.baton.coordinator.state.move;

import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_RELEASE_ABORTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.SWITCHOVER_PLANNED;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.AbortReason;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HomeZone;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.move.Move.Status;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.HolderFault;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.files.internal.fitness.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the moves of one group. The history gives a move's outcome and evidence, and the state
 * gives the phase of a move that has no outcome yet. Both are replicated, so every leader gives the
 * same answer, however late a client asks.
 *
 * @param events the group's events from some revision on, in order
 */
public record Moves(ClusterState state, Group group, List<HistoryEvent> events) {
  /** After these aborts, a drain requests the release again by itself. */
  private static final Set<String> RETRIED_ABORTS =
      Set.of(AbortReason.NO_SUCCESSOR.label(), AbortReason.SPEC_CHANGED.label());

  /**
   * One group's part of a drain.
   *
   * @param remaining the moves that keep the drain from being complete. The drain has given up on
   *     one that has an outcome.
   */
  public record Drain(List<Move> completed, List<Move> remaining) {}

  /** Returns the move that began at a revision, also if its group has been removed since. */
  public static Optional<Move> find(
      ClusterState state, String name, List<HistoryEvent> events, long id) {
    Group group = state.group(name);
    return MoveHistory.of(
            events,
            event ->
                event.revision() == id && (begins(event) || event.type() == SWITCHOVER_PLANNED),
            group == null || needsSuccessor(group))
        .stream()
        .findFirst()
        .map(move -> group == null ? move : new Moves(state, group, events).current(move));
  }

  /**
   * Returns how the drain of a member, a host or a zone stands. What remains follows from the state
   * alone, so a drain is not complete while a role has returned, or is about to.
   */
  public Drain ofDrain(Name drained) {
    List<Move> moves =
        MoveHistory.of(
                events, e -> begins(e) && selects(drained, e.member()), needsSuccessor(group))
            .stream()
            .map(this::current)
            .toList();
    Map<Integer, List<Move>> bySlot = moves.stream().collect(Collectors.groupingBy(Move::slot));
    List<Move> remaining = new ArrayList<>();
    for (Slot slot : group.slots().values()) {
      List<Move> own = bySlot.getOrDefault(slot.index(), List.of());
      Lease lease = slot.lease();
      Optional<Move> open = own.stream().filter(move -> !move.status().isOutcome()).findFirst();
      if (lease != null && selects(drained, lease.member())) {
        Move move = open.orElseGet(() -> withoutEvents(slot, lease.member()));
        remaining.add(abandoned(lease, own, move).orElse(move));
      } else {
        open.or(() ->
                formerHolder(slot)
                    .filter(id -> selects(drained, id))
                    .map(id -> withoutEvents(slot, id)))
            .filter(move -> !move.status().isOutcome())
            .ifPresent(remaining::add);
      }
    }
    return new Drain(moves.stream().filter(move -> move.status().isSuccess()).toList(), remaining);
  }

  /**
   * Returns the possible successors of a holder that waits in a drain, if each has an obstacle, and
   * otherwise none. The mildest obstacle comes first.
   */
  public List<Member> blockedSuccessors(Move move, Name drained) {
    if (!needsSuccessor(group) || !group.leases().allMatch(this::works)) {
      return List.of();
    }
    MemberRules rules = new GroupRules(state, group).members();
    Slot slot = group.slots().get(move.slot());
    HomeZone home = slot == null || drained.type() == Name.Type.ZONE ? null : slot.home();
    List<Member> successors =
        group.members().values().stream()
            .filter(member -> !drained.selects(member) && !rules.isDrained(member))
            .filter(member -> !member.isForOneCommand() && (home == null || home.contains(member)))
            .filter(member ->
                rules.hardExclusionRule(member) != FailoverRule.NEVER
                    && rules.hardExclusionRule(member) != FailoverRule.HOLDS_A_LEASE)
            .toList();
    return successors.stream().allMatch(member -> rules.takeover().obstacle(member) != null)
        ? successors.stream()
            .sorted(
                Comparator.comparing(
                    m -> Objects.requireNonNull(rules.takeover().obstacle(m)).kind()))
            .toList()
        : List.of();
  }

  /** Returns the failed move, if the drain will not take the lease from its member again. */
  private Optional<Move> abandoned(Lease lease, List<Move> moves, Move latest) {
    boolean keepsRole = lease.isPinned() && !lease.isLeaving();
    for (Move move : moves) {
      boolean returned =
          move.status() == Status.RETURNED
              || (!move.status().isOutcome() && lease.epoch() != move.fromEpoch());
      boolean aborted =
          move.eventsOf(LEASE_RELEASE_ABORTED)
              .anyMatch(e -> !RETRIED_ABORTS.contains(e.details().getOrDefault("reason", "")));
      // With replication, the data decides on a return, which does not pin the lease.
      boolean lacksCopy =
          group.replication() != null
              && move.events().getFirst().cause() != ChangeCause.HANDOVER_ABORTED;
      if (aborted || (returned && (keepsRole || lacksCopy))) {
        return Optional.of(aborted ? move : move.with(Status.RETURNED));
      }
    }
    return keepsRole ? Optional.of(latest.with(Status.RETURNED)) : Optional.empty();
  }

  /** Returns the member to which the slot can still return, or which a drain has moved it from. */
  private static Optional<String> formerHolder(Slot slot) {
    return Optional.ofNullable(slot.move())
        .map(PlannedMove::from)
        .or(() -> Optional.ofNullable(slot.drainedFrom()));
  }

  private Move withoutEvents(Slot slot, String from) {
    return current(new Move(slot.group(), slot.index(), from, List.of(), Status.WAITING));
  }

  /** Completes a move from the state, unless the events have shown its outcome. */
  private Move current(Move move) {
    Slot slot = group.slots().get(move.slot());
    Lease lease = group.lease(move.slot());
    if (move.status().isOutcome()) {
      return move;
    }
    if (lease == null) {
      return expectsHolder(slot, move) ? move.with(Status.VACANT) : move.endedAt("");
    }
    boolean isNew = !lease.member().equals(move.from()) || move.last(LEASE_GRANTED).isPresent();
    if (isNew) {
      // The retained history has no confirmations, so only the state shows that of an old start.
      return works(lease)
          ? move.endedAt(lease.member())
          : move.with(lease.started() && !lease.isLeaving() ? Status.CONFIRMING : Status.STARTING);
    }
    if (lease.isRevoked() || !lease.isLeaving()) {
      return move.with(lease.isRevoked() ? Status.REVOKED : Status.WAITING);
    }
    return move.with(
        fault(lease) == HolderFault.NOT_STOPPED ? Status.STOP_OVERDUE : Status.RELEASING);
  }

  /** A slot may also stay free by intent, because {@code min-active} allows that. */
  private boolean expectsHolder(@Nullable Slot slot, Move move) {
    if (slot == null || group.info().deleting()) {
      return false;
    }
    boolean delayed =
        state.pendingDelay(
                PendingDelay.keyOf(slot.group(), PendingDelay.Kind.LOCK_DELAY, slot.index()))
            != null;
    return slot.move() != null
        || slot.isOperatorRequested()
        || !move.failedStarts().isEmpty()
        || (delayed && new GroupRules(state, group).members().countCandidates() > 0)
        || (group.replication() != null && group.info().spec().minActive() > 0);
  }

  private boolean works(Lease lease) {
    Member holder = group.holder(lease);
    boolean isServing =
        holder != null
            && holder.conditions().stream()
                .noneMatch(c ->
                    c.source() == Condition.Source.WORK && c.kind() != Condition.Kind.UNCHECKED);
    return isServing && lease.works() && !lease.isLeaving() && fault(lease) == HolderFault.NONE;
  }

  private HolderFault fault(Lease lease) {
    return HolderFault.of(lease, group.holder(lease));
  }

  private boolean selects(Name drained, String id) {
    return Stream.of(group.member(id), group.formerMember(id))
        .filter(Objects::nonNull)
        .limit(1)
        .anyMatch(drained::selects);
  }

  /** The abort of a drain also reaches leases whose release has not begun. */
  private static boolean begins(HistoryEvent event) {
    return MoveHistory.LEAVING.contains(event.type()) || event.type() == LEASE_RELEASE_ABORTED;
  }

  private static boolean needsSuccessor(Group group) {
    return !group.info().spec().mode().hasSlotPerMember();
  }
}
