package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Derives the incidents of a restored cluster from its backup. Pure. */
public final class RestoredIncidents {
  private RestoredIncidents() {}

  /** Returns the backup's incidents, and a new one for the work that ran when it was taken. */
  public static List<Incident> of(ClusterState old) {
    List<Incident> all = new ArrayList<>(old.incidents().all().toList());
    if (old.cluster().recordsIncidents()) {
      old.groups().values().forEach(group -> all.addAll(begin(old, group)));
    }
    return all;
  }

  private static List<Incident> begin(ClusterState old, Group group) {
    IncidentTable table = old.incidents();
    String name = group.info().name();
    Map<String, Incident> byHolder = new LinkedHashMap<>();
    for (Lease lease : group.leases().filter(Lease::started).toList()) {
      int slot = RecordedSlots.numberOf(group, lease.slot());
      if (table.openFor(name, slot) != null || !RecordedSlots.isNeeded(group, slot)) {
        continue;
      }
      String holder = group.info().spec().mode().hasSlotPerMember() ? "" : lease.member();
      Incident incident = byHolder.get(holder);
      if (incident == null) {
        Incident.Origin origin =
            new Incident.Origin(
                IncidentCause.RESTORE,
                lease.member(),
                lease.epoch(),
                "",
                table.availability().lastRoundMillis(),
                group.info().specRevision());
        long id = table.nextId(name, old.revision()) + byHolder.size();
        incident =
            Incident.begin(name, id, origin, old.requireSession(lease.session()).aliveMillis());
      }
      byHolder.put(holder, incident.withSlot(slot, true).withGap(g -> g.withEpoch(lease.epoch())));
    }
    return List.copyOf(byHolder.values());
  }
}
