package io.baton.coordinator.metrics;

import io.baton.metrics.MeterGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The group metrics that the leader reports. The totals cover all groups. A cluster may have ten
 * thousand groups, and each time series costs memory here and in Prometheus, so only a limited
 * number of groups get their own series, the most urgent first. Owned by the metrics thread.
 */
final class GroupMeters {
  static final int MAX_GROUPS = 500;

  private static final String WAITING_HELP =
      "Handovers that are waiting for a holder to finish its work.";

  private final KeyedMeters<GroupStatsCollector> totals;
  private final KeyedMeters<GroupStats> groups;
  private final KeyedMeters<ReplicationStats> replication;
  private final KeyedMeters<IncidentStats> incidents;

  GroupMeters(MeterGroup meters) {
    this.totals = KeyedMeters.single(meters, GroupMeters::registerTotals);
    this.groups = KeyedMeters.byLabel("group", meters, GroupMeters::registerGroup);
    this.replication = KeyedMeters.byLabel("group", meters, GroupMeters::registerReplication);
    this.incidents =
        KeyedMeters.byLabels(
            each -> meters.detachedChild("group", each.group()), IncidentStats::register);
  }

  /**
   * Updates the metrics. An empty value removes them, as on a coordinator that is not the leader.
   */
  void update(Optional<GroupStatsCollector> groupStats, long nowMillis) {
    totals.update(groupStats);
    List<GroupStats> urgent =
        groupStats.map(all -> all.mostUrgent(MAX_GROUPS, nowMillis)).orElse(List.of());
    groups.update(urgent.stream().collect(Collectors.toMap(GroupStats::name, group -> group)));
    incidents.update(
        urgent.stream()
            .flatMap(group -> group.incident().stream())
            .collect(Collectors.toMap(IncidentStats::key, incident -> incident)));
    replication.update(
        urgent.stream()
            .filter(group -> group.replication().isPresent())
            .collect(
                Collectors.toMap(GroupStats::name, group -> group.replication().orElseThrow())));
  }

  private static void registerTotals(MeterGroup meters, Supplier<GroupStatsCollector> all) {
    meters.gauge("baton_groups", "Groups in the cluster.", () -> all.get().size());
    meters.gauge(
        "baton_groups_without_active",
        "Groups that have no active member.",
        () -> all.get().count(GroupStats::lacksActive));
    meters.gauge(
        "baton_groups_not_working",
        "Groups that have active members, each of which hangs or keeps failing.",
        () -> all.get().count(GroupStats::isNotWorking));
    meters.gauge(
        "baton_groups_without_standby",
        "Groups that have an active member, but no standby that could take over.",
        () -> all.get().count(group -> group.active() > 0 && group.standbys() == 0));
    meters.gauge(
        "baton_groups_paused",
        "Groups that are paused.",
        () -> all.get().count(GroupStats::paused));
    meters.gauge(
        "baton_groups_flapping",
        "Groups that have exhausted their flap budget.",
        () -> all.get().count(GroupStats::flapping));
    meters.gauge(
        "baton_groups_omitted",
        "Groups that have no per-group series because there are too many groups.",
        () -> Math.max(0, all.get().size() - MAX_GROUPS));
    meters.gauge(
        "baton_members", "Members that are present.", () -> all.get().sum(GroupStats::members));
    meters.gauge(
        "baton_active_slots",
        "Slots that have an active member.",
        () -> all.get().sum(GroupStats::active));
    meters.gauge("baton_handovers_waiting", WAITING_HELP, () -> all.get().sum(GroupStats::waiting));
  }

  private static void registerGroup(MeterGroup meters, Supplier<GroupStats> group) {
    meters.gauge(
        "baton_group_slots", "Slots that should have an active member.", () -> group.get().slots());
    meters.gauge(
        "baton_group_active_slots",
        "Slots that have an active member.",
        () -> group.get().active());
    meters.gauge("baton_group_handovers_waiting", WAITING_HELP, () -> group.get().waiting());
    meters.gauge(
        "baton_group_epoch",
        "Highest epoch of the group's current leases, or 0 if there is no lease.",
        () -> group.get().epoch());
    String members = "baton_group_members";
    String membersHelp = "Members that are present, by readiness.";
    meters.gauge(members, membersHelp, () -> group.get().ready(), "readiness", "ready");
    meters.gauge(members, membersHelp, () -> group.get().syncing(), "readiness", "syncing");
    meters.gauge(members, membersHelp, () -> group.get().unhealthy(), "readiness", "unhealthy");
    meters.gauge(
        "baton_group_standbys", "Members that could take over.", () -> group.get().standbys());
    meters.flag(
        "baton_group_paused",
        "Whether the group or the whole cluster is paused.",
        () -> group.get().paused());
    meters.flag(
        "baton_group_flapping",
        "Whether the group has exhausted its flap budget and is waiting for an operator.",
        () -> group.get().flapping());
    meters.gauge(
        "baton_group_cross_zone_waits",
        "Slots that are waiting for an operator to move them to another zone.",
        () -> group.get().crossZoneWaits());
    meters.counter(
        "baton_group_failovers_total",
        "Failovers completed while this coordinator was the leader, counted per slot.",
        () -> group.get().failovers().counted());
    meters.gauge(
        "baton_group_last_failover_timestamp_seconds",
        "Time at which the group's last failover completed, or 0 if there was none since this"
            + " coordinator started.",
        () -> group.get().failovers().lastMillis() / 1000.0);
  }

  private static void registerReplication(MeterGroup meters, Supplier<ReplicationStats> stats) {
    meters.flag(
        "baton_group_synchronous",
        "Whether the group's replication is synchronous.",
        () -> stats.get().synchronous());
    meters.gauge(
        "baton_group_in_sync_standbys",
        "Standbys that have every acknowledged write.",
        () -> stats.get().inSync());
    meters.gauge(
        "baton_group_standbys_not_following",
        "Standbys that do not replicate from the current primary.",
        () -> stats.get().notFollowing());
    meters.gauge(
        "baton_group_min_lag",
        "Lag of the best standby, or infinity if no standby has a known lag.",
        () -> stats.get().minLag());
    meters.gauge(
        "baton_group_max_lag",
        "Highest known lag of a standby, or 0 if there is none.",
        () -> stats.get().maxLag());
    meters.gauge(
        "baton_group_max_applied_lag",
        "Highest known lag that a reader of a standby sees, or 0 if there is none.",
        () -> stats.get().maxAppliedLag());
    meters.gauge(
        "baton_group_max_retained_lag",
        "Highest known lag of an absent member for which the primary retains its log, or 0.",
        () -> stats.get().maxRetainedLag());
  }
}
