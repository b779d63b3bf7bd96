package io.baton.cli.rebalance;

import io.baton.proto.v1.Failback;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Spread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Builds cluster states for the planner's tests. Member IDs are single letters. */
final class Clusters {
  private Clusters() {}

  /** Adds a healthy group, whose first members hold its slots. */
  static Group.Builder addGroup(GetStatusResponse.Builder status, int slots, String members) {
    String name = "g" + status.getGroupsCount();
    Group.Builder group = status.addGroupsBuilder().setName(name);
    group
        .getSpecBuilder()
        .setMode(slots == 1 ? Mode.MODE_ACTIVE_PASSIVE : Mode.MODE_N_ACTIVE)
        .setSlots(slots)
        .setTtlMillis(5_000)
        .getFailoverBuilder()
        .setKind(FailoverKind.FAILOVER_KIND_AUTOMATIC);
    for (int i = 0; i < members.length(); i++) {
      String id = members.substring(i, i + 1);
      status
          .addMembersBuilder()
          .setGroup(name)
          .setId(id)
          .setPresence(Presence.PRESENCE_PRESENT)
          .setReadiness(Readiness.READINESS_READY)
          .getSiteBuilder()
          .setZone(zone(id));
      if (i < slots) {
        group.addLeasesBuilder().setSlot(i).setMember(id).setStarted(true);
      }
    }
    return group;
  }

  static GetStatusResponse.Builder of(String... groups) {
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
    Stream.of(groups).forEach(members -> addGroup(status, 1, members));
    return status;
  }

  static String zone(String member) {
    return "z" + (member.charAt(0) - 'a') % 3;
  }

  static void setPriority(Group.Builder group, String member, int priority) {
    group
        .getSpecBuilder()
        .getPreferenceBuilder()
        .putMembers(member, MemberPreference.newBuilder().setPriority(priority).build());
  }

  /**
   * Returns groups with random subsets of seven members, in which the first IDs tend to be active.
   */
  static GetStatusResponse.Builder random(long seed, int groups, int maxSlots) {
    Random random = new Random(seed);
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
    for (int i = 0; i < groups; i++) {
      int slots = 1 + random.nextInt(maxSlots);
      List<String> ids = new ArrayList<>(List.of("a", "b", "c", "d", "e", "f", "g"));
      Collections.shuffle(ids, random);
      ids = ids.subList(0, slots + 1 + random.nextInt(3));
      if (random.nextInt(4) > 0) {
        Collections.sort(ids);
      }
      Group.Builder group = addGroup(status, slots, String.join("", ids));
      group
          .getSpecBuilder()
          .setSpread(random.nextBoolean() ? Spread.SPREAD_ZONE : Spread.SPREAD_NONE);
      for (int rule = 0; rule < 2; rule++) {
        switch (random.nextInt(14)) {
          case 0, 1 -> setPriority(group, ids.get(random.nextInt(ids.size())), 1);
          case 2, 3 -> group.getSpecBuilder().getPreferenceBuilder().clearZones().addZones("z0");
          case 4, 5 -> status.getMembersBuilder(status.getMembersCount() - 1).setExcludedBy("LAGS");
          case 6 -> group.getPausedBuilder();
          case 7 ->
              group
                  .getSpecBuilder()
                  .getFailoverBuilder()
                  .setKind(FailoverKind.FAILOVER_KIND_MANUAL);
          case 8 ->
              group.getSpecBuilder().getFailoverBuilder().setFailback(Failback.FAILBACK_PREFERRED);
          default -> {}
        }
      }
    }
    return status;
  }
}
