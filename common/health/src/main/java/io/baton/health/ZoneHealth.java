package io.baton.health;

import io.baton.health.problem.Remedy;
import io.baton.proto.v1.CrossZoneWait;
import io.baton.proto.v1.Group;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes the slots that wait for an operator because their group's cross-zone failover is
 * manual. The CLI and the status page share these texts.
 */
public final class ZoneHealth {
  private ZoneHealth() {}

  /** Returns the first waiting slot of each zone. */
  public static List<CrossZoneWait> waits(Group group) {
    Map<String, CrossZoneWait> byZone = new TreeMap<>();
    group.getCrossZoneWaitsList().forEach(wait -> byZone.putIfAbsent(wait.getZone(), wait));
    return List.copyOf(byZone.values());
  }

  /** Describes a wait, as the rest of a sentence that begins with the group or the slot. */
  public static String describe(CrossZoneWait wait) {
    String zone = wait.getZone().replaceAll("\\p{Cc}", "?");
    if (wait.getUnverified()) {
      return "is waiting for an operator to choose a zone: "
          + (zone.isEmpty()
              ? "its last zone is unknown"
              : "the restored record of zone " + zone + " may be outdated");
    }
    String holder =
        wait.getHolder().isEmpty()
            ? ""
            : wait.getHolder()
                + (wait.getPlanned() ? " should hand over, but " : " is unhealthy, and ");
    return "is waiting for an operator to cross zones: "
        + holder
        + (zone.isEmpty()
            ? "its latest holder reported no zone"
            : "zone " + zone + " has no candidate");
  }

  /** Returns the command that ends a wait. */
  public static String command(String group, CrossZoneWait wait) {
    if (wait.getSharded() && !wait.getHolder().isEmpty()) {
      return wait.getZone().isEmpty()
          ? "baton group set " + group + " --cross-zone-failover automatic"
          : "baton drain --zone " + argument(wait.getZone());
    }
    return (wait.getPlanned() ? "baton switchover " : "baton failover ")
        + group
        + (wait.getSlot() == 0 ? "" : " --slot " + wait.getSlot());
  }

  /**
   * Returns the zone's name, or a placeholder if the name is not safe to paste into a shell.
   * Members report their own zones.
   */
  public static String argument(String zone) {
    return Remedy.argument(zone, "ZONE");
  }
}
