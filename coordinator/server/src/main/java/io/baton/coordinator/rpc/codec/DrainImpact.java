package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.DrainForecast;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.health.GroupHealth;
import io.baton.proto.v1.AffectedGroup;
import io.baton.proto.v1.AffectedMember;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.Impact;
import io.baton.proto.v1.MovedLeases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Describes the predicted result of a drain, for the groups in which it selects a member. */
public final class DrainImpact {
  private static final int MAX_LISTED = 500;

  private final Name target;
  private final DrainForecast.Result forecast;
  private final List<MovedLeases> moves = new ArrayList<>();
  private final List<AffectedMember> keepers = new ArrayList<>();
  private final List<AffectedGroup> groups = new ArrayList<>();

  private record Move(String from, String to) {}

  private DrainImpact(Name target, DrainForecast.Result forecast) {
    this.target = target;
    this.forecast = forecast;
  }

  /** Returns the result of a dry run whose drain would be accepted. */
  public static DryRunResult of(Name target, DrainForecast.Result forecast) {
    DrainImpact impact = new DrainImpact(target, forecast);
    for (Group before : forecast.before().groups().values()) {
      Group after = forecast.after().group(before.info().name());
      if (after != null && before.members().values().stream().anyMatch(target::selects)) {
        impact.addLeases(before, after);
        impact.addHarm(before, after);
      }
    }
    return impact.build();
  }

  private void addLeases(Group before, Group after) {
    Map<Move, Integer> slots = new LinkedHashMap<>();
    for (Lease lease : before.leases().toList()) {
      Member holder = before.holder(lease);
      Lease next = after.lease(lease.slot());
      if (holder != null && target.selects(holder)) {
        slots.merge(new Move(lease.member(), next == null ? "" : next.member()), 1, Integer::sum);
      }
    }
    String group = before.info().name();
    slots.forEach((move, count) -> {
      if (move.from().equals(move.to())) {
        keepers.add(
            AffectedMember.newBuilder()
                .setGroup(group)
                .setMember(move.from())
                .setActive(true)
                .setEffect(
                    "keeps "
                        + (count == 1 ? "its lease" : count + " leases")
                        + ", so the drain would not finish; see: baton explain "
                        + group)
                .build());
      } else {
        moves.add(
            MovedLeases.newBuilder()
                .setGroup(group)
                .setFrom(move.from())
                .setTo(move.to())
                .setSlots(count)
                .build());
      }
    });
  }

  private void addHarm(Group before, Group after) {
    ClusterState state = forecast.after();
    if (before.hasLeases() && !after.hasLeases()) {
      addGroup(after, true, "would have no active member");
    } else if (after.members().values().stream()
        .allMatch(member -> PlacementExplanation.isDrained(state, after, member))) {
      addGroup(
          after,
          true,
          after.hasLeases()
              ? "would stop as soon as the drained members do"
              : "would have only drained members, which get no lease, lock or job");
    } else if (after.hasLeases() && standbys(state, after) == 0) {
      addGroup(after, false, "would have no standby");
    }
  }

  private static int standbys(ClusterState state, Group group) {
    GroupMode mode = group.info().spec().mode();
    int candidates = new GroupRules(state, group).members().countCandidates();
    return GroupHealth.standbys(
        mode.isSharded(), mode.hasSlotPerMember(), (int) group.leases().count(), candidates);
  }

  private void addGroup(Group group, boolean stops, String effect) {
    groups.add(
        AffectedGroup.newBuilder()
            .setGroup(group.info().name())
            .setStops(stops)
            .setEffect(effect)
            .build());
  }

  private DryRunResult build() {
    groups.sort(Comparator.comparing(group -> !group.getStops()));
    Impact.Builder impact =
        Impact.newBuilder()
            .addAllMoves(listed(moves))
            .addAllMembers(listed(keepers))
            .addAllGroups(listed(groups));
    impact.setOmitted(
        moves.size()
            + keepers.size()
            + groups.size()
            - impact.getMovesCount()
            - impact.getMembersCount()
            - impact.getGroupsCount());
    if (!forecast.complete()) {
      impact.addUnchecked(
          "Only the first handovers were predicted, because the drain takes very many steps.");
    }
    int moved = moves.stream().mapToInt(MovedLeases::getSlots).sum();
    String summary =
        "Draining %s would move %s."
            .formatted(
                subject(), moved == 0 ? "no lease" : moved == 1 ? "1 lease" : moved + " leases");
    return DryRunResult.newBuilder()
        .setAccepted(true)
        .setSummary(summary)
        .setImpact(impact)
        .build();
  }

  private String subject() {
    return target.type() == Name.Type.MEMBER
        ? target.name() + " of " + target.group()
        : target.type().name().toLowerCase(Locale.ROOT) + " " + target.name();
  }

  private static <T> List<T> listed(List<T> all) {
    return all.subList(0, Math.min(MAX_LISTED, all.size()));
  }
}
