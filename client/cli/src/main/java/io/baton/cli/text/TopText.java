package io.baton.cli.text;

import io.baton.health.ActorText;
import io.baton.health.DrainedNames;
import io.baton.health.GroupHealth;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Formats the output of {@code baton top}, with one line per group. */
public final class TopText {
  private TopText() {}

  /** Returns the text, with a trailing line break. */
  public static String render(StatusDiagnosis diagnosis, Display display) {
    GetStatusResponse status = diagnosis.status();
    List<String> parts = new ArrayList<>();
    parts.add(ClusterStatusText.clusterLine(diagnosis));
    if (status.hasPaused()) {
      parts.add("PAUSED" + ActorText.suffix(status.getPaused()));
    }
    List<String> hosts = DrainedNames.hosts(status).present();
    if (!hosts.isEmpty()) {
      parts.add("DRAINED HOSTS   " + String.join(", ", hosts));
    }
    List<String> zones = DrainedNames.zones(status).present();
    if (!zones.isEmpty()) {
      parts.add("DRAINED ZONES   " + String.join(", ", zones));
    }
    parts.replaceAll(EnumNames::printable);
    parts.add("");
    parts.add(groups(diagnosis, display));
    List<UnfilledSlots> unfilled =
        status.getGroupsList().stream().flatMap(g -> UnfilledSlots.of(status, g).stream()).toList();
    if (!unfilled.isEmpty() && !diagnosis.facts().isLeaderless()) {
      parts.add("\nSlots without an active member:");
      parts.add(UnfilledSlots.tableOfAll(unfilled, display));
    }
    parts.add("\n" + ClusterStatusText.problems(diagnosis));
    return String.join("\n", parts);
  }

  private static String groups(StatusDiagnosis diagnosis, Display display) {
    GetStatusResponse status = diagnosis.status();
    String last = diagnosis.facts().isLeaderless() ? "LAST " : "";
    return status.getGroupsCount() == 0
        ? "No groups."
        : new Table<Group>()
            .text("GROUP", Group::getName)
            .text("MODE", g -> EnumNames.of(g.getSpec().getMode()))
            .optional()
            .text("HEALTH", g -> diagnosis.health(g))
            .number(last + "ACTIVE", g -> ActiveSummary.of(g).count())
            .text(last + "BY", g -> ActiveSummary.of(g).names())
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
    List<String> starting = GroupHealth.startingMembers(group);
    if (!starting.isEmpty()) {
      notes.add("starting: " + GroupHealth.names(starting));
    }
    List<Lease> releasing = GroupHealth.releasingLeases(group);
    if (!releasing.isEmpty()) {
      notes.add("releasing: " + ListTables.actives(releasing));
    }
    if (group.hasPaused()) {
      notes.add("paused" + ActorText.suffix(group.getPaused()));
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
}
