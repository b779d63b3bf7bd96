package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.Member;
import java.util.List;

/** Formats the part of {@code baton explain} that tells who has left a slot or a group. */
final class DeparturesText {
  private static final int MAX_MEMBERS = 10;

  private DeparturesText() {}

  /** Returns a line break and a sentence about the last holder, or nothing if none is known. */
  static String lastHolder(ExplainResponse response) {
    if (!response.hasLastHolder()) {
      return "";
    }
    String detail = response.getLastHolder().getDetail();
    return "\n"
        + EnumNames.printable(
            "The last holder was "
                + GroupHealth.describeLoss(response.getLastHolder())
                + (detail.isEmpty() ? "." : ": " + detail));
  }

  /** Returns the table of the members that have left most recently. */
  static String formerMembers(String group, List<Member> members, Display display) {
    int omitted = members.size() - MAX_MEMBERS;
    return "The group has no members left. These have gone:\n"
        + new Table<Member>()
            .text("MEMBER", Member::getId)
            .text("GONE SINCE", member -> TimeFormats.instant(member.getGoneAtMillis()))
            .text("CAUSE", member -> EnumNames.of(member.getGoneCause()))
            .text("HOST", member -> member.getSite().getHost())
            .omitIfEmpty()
            .optional()
            .message("LAST REPORT", Member::getReadinessDetail)
            .render(members.subList(0, Math.min(MAX_MEMBERS, members.size())), display)
        + (omitted > 0 ? "\nand " + omitted + " more: baton members " + group : "");
  }
}
