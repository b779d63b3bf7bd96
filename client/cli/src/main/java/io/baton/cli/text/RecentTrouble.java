package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats what {@code baton status} says about a group's recent past: its last incident, the
 * members that it has lost, and the wait after a restore.
 */
final class RecentTrouble {
  private static final long RECENT_MILLIS = Duration.ofHours(24).toMillis();
  private static final int MAX_INCIDENTS = 10;
  private static final int MAX_LOST = 3;

  private final long nowMillis;

  /** The groups that have a recent incident, the latest first. */
  private final List<String> recent;

  RecentTrouble(GetStatusResponse status) {
    this.nowMillis = status.getAtMillis();
    this.recent =
        status.getGroupsList().stream()
            .filter(group -> group.hasLastIncident() && age(group) < RECENT_MILLIS)
            .sorted(Comparator.comparingLong(this::age))
            .map(Group::getName)
            .toList();
  }

  private long age(Group group) {
    long resumed = group.getLastIncident().getResumedAtMillis();
    return resumed == 0 ? 0 : nowMillis - resumed;
  }

  /** Returns the group's lines, each with a line break. */
  String of(Group group) {
    StringBuilder text = new StringBuilder();
    if (recent.stream().limit(MAX_INCIDENTS).anyMatch(group.getName()::equals)) {
      text.append("Last incident: ")
          .append(EnumNames.printable(IncidentText.headline(group.getLastIncident())))
          .append(". See: baton explain ")
          .append(group.getName())
          .append('\n');
    }
    if (group.getLostMembersCount() > 0) {
      text.append("Lost: ")
          .append(
              group.getLostMembersList().stream()
                  .limit(MAX_LOST)
                  .map(RecentTrouble::lost)
                  .collect(Collectors.joining(", ")))
          .append(
              group.getLostMembersCount() > MAX_LOST
                  ? ", and more: baton members " + group.getName()
                  : "")
          .append('\n');
    }
    long wait = group.getRestoreWaitMillis();
    if (wait > 0) {
      text.append(
          "The wait after the restore ends in %s, at %s\n"
              .formatted(TimeFormats.span(wait), TimeFormats.instant(nowMillis + wait)));
    }
    return text.toString();
  }

  /** Returns a line that counts the incidents that are left out, or an empty string. */
  String omitted() {
    return recent.size() <= MAX_INCIDENTS
        ? ""
        : (recent.size() - MAX_INCIDENTS)
            + " more groups had an incident in the last 24 hours. See: baton history --handovers\n";
  }

  private static String lost(Member member) {
    return "%s at %s (%s)"
        .formatted(
            member.getId(),
            TimeFormats.instant(member.getGoneAtMillis()),
            EnumNames.of(member.getGoneCause()));
  }
}
