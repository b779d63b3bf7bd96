package io.baton.coordinator.metrics;

import io.baton.metrics.MeterGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What the leader says of groups. The sums are of all of them. A series costs memory here and in
 * Prometheus, and a cluster may have ten thousand groups: only so many have series of their own,
 * the most urgent first. The page's thread owns it.
 */
final class GroupMeters {
  static final int MOST = 500;

  private static final String WAITING =
      "Handovers that are waiting for a holder to finish its work.";

  private final KeyedMeters<GroupStatsCollector> sums;
  private final KeyedMeters<GroupStats> groups;

  GroupMeters(MeterGroup meters) {
    this.sums = KeyedMeters.ofOne(meters, GroupMeters::describeSums);
    this.groups = KeyedMeters.by("group", meters, GroupMeters::describeGroup);
  }

  /** Empty: this coordinator does not lead, and says nothing of groups. */
  void show(Optional<GroupStatsCollector> census, long nowMillis) {
    sums.show(census);
    groups.show(
        census.map(all -> all.mostUrgent(MOST, nowMillis)).orElse(List.of()).stream()
            .collect(Collectors.toMap(GroupStats::name, group -> group)));
  }

  private static void describeSums(MeterGroup meters, Supplier<GroupStatsCollector> all) {
    meters.gauge("baton_groups", "Groups.", () -> all.get().size());
    meters.gauge(
        "baton_groups_without_active",
        "Groups in which nobody is active.",
        () -> all.get().count(group -> group.active() == 0));
    meters.gauge(
        "baton_groups_without_standby",
        "Groups with an active, and nobody who could take over.",
        () -> all.get().count(group -> group.active() > 0 && group.standbys() == 0));
    meters.gauge(
        "baton_groups_paused",
        "Groups that are paused.",
        () -> all.get().count(GroupStats::paused));
    meters.gauge(
        "baton_groups_flapping",
        "Groups that have used up their flap budget.",
        () -> all.get().count(GroupStats::flapping));
    meters.gauge(
        "baton_groups_omitted",
        "Groups without series of their own, since there are too many.",
        () -> Math.max(0, all.get().size() - MOST));
    meters.gauge(
        "baton_members", "Members that are present.", () -> all.get().sum(GroupStats::members));
    meters.gauge(
        "baton_active_slots",
        "Slots that have an active.",
        () -> all.get().sum(GroupStats::active));
    meters.gauge("baton_handovers_waiting", WAITING, () -> all.get().sum(GroupStats::waiting));
  }

  private static void describeGroup(MeterGroup meters, Supplier<GroupStats> group) {
    meters.gauge(
        "baton_group_slots", "Slots that ought to have an active.", () -> group.get().slots());
    meters.gauge(
        "baton_group_active_slots", "Slots that have an active.", () -> group.get().active());
    meters.gauge("baton_group_handovers_waiting", WAITING, () -> group.get().waiting());
    meters.gauge(
        "baton_group_epoch", "The highest epoch that is held; 0: none.", () -> group.get().epoch());
    String members = "baton_group_members";
    String present = "Members that are present.";
    meters.gauge(members, present, () -> group.get().ready(), "readiness", "ready");
    meters.gauge(members, present, () -> group.get().syncing(), "readiness", "syncing");
    meters.gauge(members, present, () -> group.get().unhealthy(), "readiness", "unhealthy");
    meters.gauge(
        "baton_group_standbys", "Members that could take over.", () -> group.get().standbys());
    meters.flag(
        "baton_group_paused", "Whether it is paused, or the cluster.", () -> group.get().paused());
    meters.flag(
        "baton_group_flapping",
        "Whether it has used up its flap budget, and waits for an operator.",
        () -> group.get().flapping());
    meters.counter(
        "baton_group_failovers_total",
        "Failovers that have ended while this coordinator led, one a slot.",
        () -> group.get().failovers().counted());
    meters.gauge(
        "baton_group_last_failover_timestamp_seconds",
        "When its last failover ended; 0: none since this coordinator started.",
        () -> group.get().failovers().lastMillis() / 1000.0);
  }
}
