package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Formats the output of {@code baton top}, with one line per group. */
public final class TopText {
  private TopText() {}

  /**
   * Returns the text, with a trailing line break.
   *
   * @param responding the API addresses at which a coordinator responded to this client
   */
  public static String render(GetStatusResponse status, Set<String> responding, Display display) {
    List<String> parts = new ArrayList<>();
    parts.add(ClusterStatusText.clusterLine(status, responding));
    if (status.hasPaused()) {
      parts.add("PAUSED" + actorSuffix(status.getPaused()));
    }
    if (status.getDrainedHostsCount() > 0) {
      parts.add("DRAINED HOSTS   " + String.join(", ", status.getDrainedHostsList()));
    }
    if (status.getDrainedZonesCount() > 0) {
      parts.add("DRAINED ZONES   " + String.join(", ", status.getDrainedZonesList()));
    }
    parts.replaceAll(EnumNames::printable);
    parts.add("");
    parts.add(groups(status, display));
    List<UnfilledSlots> unfilled =
        status.getGroupsList().stream().flatMap(g -> UnfilledSlots.of(status, g).stream()).toList();
    if (!unfilled.isEmpty() && !HealthStatus.isUnknown(status)) {
      parts.add("\nSlots without an active member:");
      parts.add(UnfilledSlots.tableOfAll(unfilled, display));
    }
    parts.add("\n" + ClusterStatusText.problems(status, responding));
    return String.join("\n", parts);
  }

  private static String groups(GetStatusResponse status, Display display) {
    String last = HealthStatus.isUnknown(status) ? "LAST " : "";
    return status.getGroupsCount() == 0
        ? "No groups."
        : new Table<Group>()
            .text("GROUP", Group::getName)
            .text("MODE", g -> EnumNames.of(g.getSpec().getMode()))
            .optional()
            .text("HEALTH", g -> HealthStatus.of(status, g))
            .number(last + "ACTIVE", g -> ActiveSummary.of(status, g).count())
            .text(last + "BY", g -> ActiveSummary.of(status, g).names())
            .number("TTL", g -> TimeFormats.setting(g.getSpec().getTtlMillis()))
            .optional()
            .number("PRESENT", Group::getMembersPresent)
            .optional()
            .number("READY", Group::getMembersReady)
            .message("NOTE", g -> note(status, g))
            .render(status.getGroupsList(), display);
  }

  private static String note(GetStatusResponse status, Group group) {
    List<String> notes = new ArrayList<>();
    List<String> starting = LeaseText.starting(group);
    if (!starting.isEmpty()) {
      notes.add("starting: " + ActiveSummary.names(starting));
    }
    List<Lease> releasing = GroupHealth.releasingLeases(group);
    if (!releasing.isEmpty()) {
      notes.add("releasing: " + ListTables.actives(releasing));
    }
    if (group.hasPaused()) {
      notes.add("paused" + actorSuffix(group.getPaused()));
    }
    if (group.getFlappingSinceRevision() != 0) {
      notes.add("flapping: needs an operator");
    }
    if (GroupHealth.waitsForOperator(group)) {
      notes.add("needs a manual failover");
    }
    String withheld = WithheldText.text(group);
    if (!withheld.isEmpty()) {
      notes.add("only observed: " + withheld);
    }
    Set<String> drained = MemberText.drained(status, group);
    if (!drained.isEmpty()) {
      notes.add("drained: " + String.join(", ", drained));
    }
    return String.join("; ", notes);
  }

  static String actorSuffix(Noted noted) {
    Actor actor = noted.getActor();
    String reason = actor.getReason().isEmpty() ? "" : " (" + actor.getReason() + ")";
    return (actor.getName().isEmpty() ? "" : " by " + actor.getName()) + reason;
  }
}
