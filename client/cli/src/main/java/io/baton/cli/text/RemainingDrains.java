package io.baton.cli.text;

import io.baton.health.ZoneHealth;
import io.baton.operator.internal.handover.HostCheck;
import io.baton.operator.internal.handover.MoveText;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why an undrain may not have the intended effect: a member can be drained individually,
 * through its host and through its zone at once, and a name can be misspelled. Uses the status from
 * before the undrain, and does no I/O.
 */
public final class RemainingDrains {
  private RemainingDrains() {}

  /**
   * Returns a message if the member is still drained through its host or zone, or was not drained
   * at all.
   */
  public static Optional<String> member(GetStatusResponse before, String group, String member) {
    Optional<String> zone =
        drainedZone(before, m -> m.getGroup().equals(group) && m.getId().equals(member));
    if (zone.isPresent()) {
      return Optional.of(stillDrainedByZone(member + " of " + group, zone.get()));
    }
    String host =
        before.getMembersList().stream()
            .filter(m -> m.getGroup().equals(group) && m.getId().equals(member))
            .map(m -> m.getSite().getHost())
            .findFirst()
            .orElse("");
    if (before.getDrainedHostsList().contains(host)) {
      return Optional.of(
          member
              + " of "
              + group
              + " is still drained, because its host is. Try: baton undrain --host "
              + host);
    }
    List<String> drained =
        before.getGroupsList().stream()
            .filter(g -> g.getName().equals(group))
            .flatMap(g -> g.getDrainedList().stream())
            .toList();
    return drained.contains(member)
        ? Optional.empty()
        : Optional.of(member + " of " + group + " was not drained" + others(drained));
  }

  /**
   * Returns a message if members of the host are still drained individually, or if the host was not
   * drained at all.
   */
  public static Optional<String> host(GetStatusResponse before, String host) {
    Optional<String> zone = drainedZone(before, m -> m.getSite().getHost().equals(host));
    if (zone.isPresent()) {
      return Optional.of(stillDrainedByZone("Host " + host, zone.get()));
    }
    if (!before.getDrainedHostsList().contains(host)) {
      return Optional.of(
          "Host " + host + " was not drained" + others(before.getDrainedHostsList()));
    }
    String drainedIndividually =
        before.getGroupsList().stream()
            .flatMap(group -> drainedOn(before, group, host))
            .collect(Collectors.joining(", "));
    return drainedIndividually.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Host "
                + host
                + " is no longer drained, but these members are still drained individually: "
                + drainedIndividually
                + ". Try: baton undrain GROUP MEMBER");
  }

  /**
   * Returns a message if members of the zone are still drained individually or through their hosts,
   * or if the zone was not drained at all.
   */
  public static Optional<String> zone(GetStatusResponse before, String zone) {
    if (!before.getDrainedZonesList().contains(zone)) {
      return Optional.of(
          "Zone " + zone + " was not drained" + others(before.getDrainedZonesList()));
    }
    String remaining =
        before.getMembersList().stream()
            .filter(m -> m.getSite().getZone().equals(zone) && hasOtherDrain(before, m))
            .map(m -> MoveText.holder(m.getGroup(), m.getId()))
            .collect(Collectors.joining(", "));
    return remaining.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Zone "
                + zone
                + " is no longer drained, but these members are still drained individually or by host: "
                + remaining
                + ". Try: baton status");
  }

  private static boolean hasOtherDrain(GetStatusResponse status, Member member) {
    return status.getDrainedHostsList().contains(member.getSite().getHost())
        || status.getGroupsList().stream()
            .anyMatch(g ->
                g.getName().equals(member.getGroup())
                    && g.getDrainedList().contains(member.getId()));
  }

  /** Returns a drained zone that contains one of the selected members. */
  static Optional<String> drainedZone(GetStatusResponse status, Predicate<Member> selected) {
    return status.getMembersList().stream()
        .filter(selected)
        .map(m -> m.getSite().getZone())
        .filter(status.getDrainedZonesList()::contains)
        .findFirst();
  }

  private static String stillDrainedByZone(String subject, String zone) {
    return subject
        + " is still drained, because its zone is. Try: baton undrain --zone "
        + ZoneHealth.argument(zone);
  }

  private static Stream<String> drainedOn(GetStatusResponse status, Group group, String host) {
    return status.getMembersList().stream()
        .filter(m -> m.getGroup().equals(group.getName()) && m.getSite().getHost().equals(host))
        .map(Member::getId)
        .filter(group.getDrainedList()::contains)
        .map(id -> MoveText.holder(group.getName(), id));
  }

  private static String others(List<String> drained) {
    return drained.isEmpty()
        ? "; nothing is drained"
        : "; currently drained: " + HostCheck.abbreviate(drained);
  }
}
