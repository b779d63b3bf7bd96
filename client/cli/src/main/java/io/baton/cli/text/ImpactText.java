package io.baton.cli.text;

import io.baton.proto.v1.AffectedClient;
import io.baton.proto.v1.AffectedGroup;
import io.baton.proto.v1.AffectedMember;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.Impact;
import io.baton.proto.v1.MovedLeases;
import java.util.ArrayList;
import java.util.List;

/** Formats whom a change harms, or would harm. */
public final class ImpactText {
  private ImpactText() {}

  /** Returns the summary of a dry run, followed by its impact. */
  public static String ofDryRun(DryRunResult result, Display display) {
    return of(result.getSummary(), result.getImpact(), display)
        + "\n\nDry run: nothing was changed."
        + (result.getAccepted() ? "" : " The command would be refused.");
  }

  /** Returns the heading, followed by those parts of the impact that are not empty. */
  public static String of(String heading, Impact impact, Display display) {
    List<String> parts = new ArrayList<>(List.of(heading));
    if (impact.getMovesCount() > 0) {
      parts.add(
          new Table<MovedLeases>()
              .text("GROUP", MovedLeases::getGroup)
              .text("FROM", MovedLeases::getFrom)
              .text("TO", move -> move.getTo().isEmpty() ? "(no member)" : move.getTo())
              .number("LEASES", MovedLeases::getSlots)
              .render(impact.getMovesList(), display));
    }
    if (impact.getGroupsCount() > 0) {
      parts.add(
          new Table<AffectedGroup>()
              .text("GROUP", AffectedGroup::getGroup)
              .message("EFFECT", AffectedGroup::getEffect)
              .render(impact.getGroupsList(), display));
    }
    if (impact.getMembersCount() > 0) {
      parts.add(
          new Table<AffectedMember>()
              .text("GROUP", AffectedMember::getGroup)
              .text("MEMBER", AffectedMember::getMember)
              .text("ROLE", member -> member.getActive() ? "active" : "passive")
              .message("EFFECT", AffectedMember::getEffect)
              .render(impact.getMembersList(), display));
    }
    if (impact.getClientsCount() > 0) {
      parts.add(
          new Table<AffectedClient>()
              .text("CLIENT", AffectedClient::getName)
              .text("ADDRESS", AffectedClient::getAddress)
              .text("ACTIVITY", AffectedClient::getActivity)
              .message("EFFECT", AffectedClient::getEffect)
              .render(impact.getClientsList(), display));
    }
    if (impact.getOmitted() > 0) {
      parts.add("Affected, but not listed: " + impact.getOmitted() + " more.");
    }
    parts.addAll(impact.getUncheckedList());
    if (impact.getRemediesCount() > 0) {
      parts.add("To avoid this, first run:\n  " + String.join("\n  ", impact.getRemediesList()));
    }
    return String.join("\n\n", parts.stream().map(String::stripTrailing).toList());
  }
}
