package io.baton.operator.internal.handover;

import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Site;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks that a zone drain covers every lease holder that might run in the zone. It does no I/O.
 */
public final class ZoneCheck {
  private ZoneCheck() {}

  /**
   * Fails if the zone's name is probably misspelled, or if a drain might leave a lease holder
   * there. A site that is down has no present member, so former members and the groups also count
   * as evidence of the name.
   */
  public static void verify(String zone, List<Member> members, List<Group> groups) {
    SortedSet<String> known = new TreeSet<>();
    members.forEach(member -> known.add(member.getSite().getZone()));
    for (Group group : groups) {
      known.addAll(group.getSpec().getPreference().getZonesList());
      group.getCrossZoneWaitsList().forEach(wait -> known.add(wait.getZone()));
    }
    known.remove("");
    if (!known.contains(zone)) {
      throw refuse(
          zone,
          "no member or group names that zone ("
              + (known.isEmpty()
                  ? "none names any"
                  : "known zones: " + HostCheck.abbreviate(List.copyOf(known)))
              + "). Check the name");
    }
    requireHoldersReportZones(zone, members);
  }

  /** Fails if a present member holds a lease and does not report its zone. */
  public static void requireHoldersReportZones(String zone, List<Member> members) {
    List<String> unknown = HostCheck.holdersWithout(Site::getZone, members);
    if (!unknown.isEmpty()) {
      throw refuse(
          zone,
          "these lease holders report no zone and might run in it: "
              + HostCheck.abbreviate(unknown)
              + ". Set their zone, or drain those that run in it by name: baton drain GROUP MEMBER");
    }
  }

  private static CommandFailure refuse(String zone, String reason) {
    return CommandFailure.precondition(
        EnumNames.printable("cannot verify zone " + zone + ": " + reason));
  }
}
