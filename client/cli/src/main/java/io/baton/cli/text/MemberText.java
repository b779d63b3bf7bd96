package io.baton.cli.text;

import io.baton.files.internal.MetadataKeys;
import io.baton.health.DrainedNames;
import io.baton.health.ReportedConditions;
import io.baton.health.TakeoverText;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Selects and describes the members of a group. */
final class MemberText {
  private static final int BAR_WIDTH = 10;

  private MemberText() {}

  /** Returns the group's members that are not gone. */
  static Stream<Member> of(GetStatusResponse status, Group group) {
    return status.getMembersList().stream()
        .filter(member -> member.getGroup().equals(group.getName()) && !ListTables.isGone(member));
  }

  /** Returns the ids of the present members that are drained, or whose host or zone is. */
  static SortedSet<String> drained(GetStatusResponse status, Group group) {
    SortedSet<String> ids = new TreeSet<>(DrainedNames.members(group).present());
    of(status, group).filter(Member::getDrained).forEach(member -> ids.add(member.getId()));
    return ids;
  }

  /** Returns the text for the member's {@code NOTE} column, which may be empty. */
  static String note(Member member) {
    if (ListTables.isGone(member)) {
      return ListTables.goneNote(member);
    }
    List<String> notes = new ArrayList<>();
    if (member.getReadiness() == Readiness.READINESS_SYNCING
        && member.getProgress().hasResyncPermille()) {
      notes.add(bar(member.getProgress().getResyncPermille()));
    }
    if (member.getDrained()) {
      notes.add("drained");
    }
    if (member.getReadiness() == Readiness.READINESS_READY
        && !member.getDrained()
        && !member.getExcludedBy().isEmpty()) {
      notes.add("not a candidate: " + member.getExcludedBy());
    }
    String obstacle = TakeoverText.obstacle(member);
    if (!obstacle.isEmpty()) {
      notes.add(obstacle);
    }
    notes.addAll(ReplicationText.notes(member.getReplica()));
    if (member.getSlotsHeld() > 1) {
      notes.add(member.getSlotsHeld() + " slots");
    }
    List<String> texts = new ArrayList<>(List.of(member.getReadinessDetail()));
    ReportedConditions.of(member).forEach(condition -> texts.add(condition.text()));
    if (obstacle.isEmpty() && member.getStartFailed() && member.getEpoch() == 0) {
      texts.add("could not be started");
    }
    for (String text : texts) {
      if (!text.isEmpty() && notes.stream().noneMatch(shown -> shown.contains(text))) {
        notes.add(text);
      }
    }
    if (member.getFailures() > 0 && member.getEpoch() != 0) {
      notes.add("recent failures: " + member.getFailures());
    }
    return String.join(", ", notes);
  }

  /** Returns the member's rollout ID with its state, or an empty string if it has none. */
  static String rollout(Member member) {
    return member.getMetadataOrDefault(MetadataKeys.ROLLOUT, "")
        + switch (member.getRollout()) {
          case ROLLOUT_STATE_PENDING -> " (pending)";
          case ROLLOUT_STATE_FAILED -> " (failed)";
          case ROLLOUT_STATE_PASSED -> " (passed)";
          default -> "";
        };
  }

  /** Returns a progress bar such as {@code [##### ] 52 %}. The bar is full only at 100%. */
  static String bar(int permille) {
    int done = Math.max(0, Math.min(1_000, permille));
    int full = done * BAR_WIDTH / 1_000;
    return String.format(
        Locale.ROOT, "[%s%s] %d %%", "#".repeat(full), " ".repeat(BAR_WIDTH - full), done / 10);
  }
}
