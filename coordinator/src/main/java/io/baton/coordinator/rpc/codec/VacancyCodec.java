package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.Slot;
import io.baton.proto.v1.Vacancy;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the handovers of a group that have begun, but have no active successor yet. The history
 * records a handover only when it is complete, so these come from the slots.
 */
final class VacancyCodec {
  private static final int MAX_VACANCIES = 8;

  private record Loss(String member, long atMillis) {}

  private VacancyCodec() {}

  static List<Vacancy> encode(Group group) {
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
