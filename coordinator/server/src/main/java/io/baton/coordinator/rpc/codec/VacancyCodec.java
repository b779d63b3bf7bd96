package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.Vacancy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes the handovers of a group that have begun, but have no active successor yet. The history
 * records a handover only when it is complete, so these come from the slots.
 */
public final class VacancyCodec {
  private static final int MAX_VACANCIES = 8;
  private static final int MAX_LOST_MEMBERS = 4;

  private record Loss(String member, long atMillis) {}

  private VacancyCodec() {}

  /** Returns who was last active in a free slot. */
  public static Optional<Handover> lastHolder(Group group, int index) {
    Slot slot = group.slots().get(index);
    if (slot == null) {
      return lastOfAllActive(group);
    }
    return Optional.ofNullable(slot.lease() == null ? slot.handover() : null)
        .map(Slot.Handover::record)
        .map(EventCodec::handover);
  }

  /** The slots of an all-active group end with their leases, so only its former members remain. */
  private static Optional<Handover> lastOfAllActive(Group group) {
    if (!group.info().spec().mode().hasSlotPerMember()
        || !group.members().isEmpty()
        || group.hasLeases()) {
      return Optional.empty();
    }
    return group.formerMembers().stream()
        .filter(Member::hasYieldedSinceJoin)
        .max(Comparator.comparingLong(Member::yieldedRevision))
        .flatMap(member ->
            Optional.ofNullable(member.gone())
                .map(gone ->
                    Handover.newBuilder()
                        .setFrom(member.id())
                        .setSession(member.session())
                        .setCause(WireEnums.cause(gone.cause()))
                        .setFreedAtMillis(gone.atMillis())
                        .build()));
  }

  /** Returns the former members that did not leave by themselves, the latest first. */
  static List<io.baton.proto.v1.Member> lostMembers(Group group) {
    List<io.baton.proto.v1.Member> lost = new ArrayList<>();
    for (Member member : group.formerMembers()) {
      Member.Gone gone = member.gone();
      if (gone != null
          && gone.cause() != ChangeCause.LEFT
          && gone.cause() != ChangeCause.GROUP_DELETED
          && !member.isForOneCommand()) {
        lost.add(
            io.baton.proto.v1.Member.newBuilder()
                .setId(member.id())
                .setGoneCause(WireEnums.cause(gone.cause()))
                .setGoneAtMillis(gone.atMillis())
                .build());
      }
    }
    lost.sort(Comparator.comparingLong(member -> -member.getGoneAtMillis()));
    return lost.subList(0, Math.min(MAX_LOST_MEMBERS, lost.size()));
  }

  static List<Vacancy> encode(Group group) {
    Optional<Handover> last = lastOfAllActive(group);
    if (last.isPresent()) {
      return List.of(Vacancy.newBuilder().setSlots(1).setHandover(last.get()).build());
    }
    Map<Loss, Vacancy.Builder> byLoss = new LinkedHashMap<>();
    for (Slot slot : group.slots().values()) {
      Slot.Handover handover = slot.handover();
      HandoverRecord record = handover == null ? null : handover.record();
      if (record != null) {
        Vacancy.Builder vacancy =
            byLoss.computeIfAbsent(
                new Loss(record.from(), record.freedMillis()),
                first ->
                    Vacancy.newBuilder()
                        .setSlot(slot.index())
                        .setHandover(EventCodec.handover(record)));
        vacancy.setSlots(vacancy.getSlots() + 1);
      }
    }
    return byLoss.values().stream()
        .sorted(Comparator.comparingLong(each -> -each.getHandover().getFreedAtMillis()))
        .limit(MAX_VACANCIES)
        .map(Vacancy.Builder::build)
        .toList();
  }
}
