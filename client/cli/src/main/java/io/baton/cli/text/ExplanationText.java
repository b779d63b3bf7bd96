package io.baton.cli.text;

import io.baton.health.RuleNames;
import io.baton.health.TakeoverText;
import io.baton.health.ZoneHealth;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.CrossZoneWait;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.KeptRole;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the output of {@code baton explain}: the rule that selects or excludes each member. */
public final class ExplanationText {
  /** The maximum number of members to list in a sentence. */
  private static final int MAX_NAMES = 3;

  private ExplanationText() {}

  /**
   * Returns the explanation, without a trailing line break.
   *
   * @param requestedSlot the requested slot, which is used if the response does not name one
   */
  public static String of(
      String group, int requestedSlot, ExplainResponse response, Display display) {
    int slot = response.hasSlot() ? response.getSlot() : requestedSlot;
    String decision =
        response.hasEvent()
            ? pastDecision(response.getEvent())
            : holder(group, slot, response)
                + DeparturesText.lastHolder(response)
                + "\n"
                + (response.hasKeptRole() ? keptRole(group, response) : choice(response))
                + crossZoneWait(group, response);
    String members =
        response.getFormerMembersCount() > 0
            ? DeparturesText.formerMembers(group, response.getFormerMembersList(), display)
            : candidates(response, display);
    return decision
        + "\n"
        + members
        + (response.hasReplication()
            ? "\n\n" + ReplicationText.explain(group, response, display)
            : "");
  }

  /**
   * Returns the rules that exclude members from succeeding the holder. For one member, the result
   * is the rule's name and its description. For all members, it is a short list such as {@code db-2
   * SYNCING, db-3 DRAINED}. No rule excludes a candidate that is merely reserved for another slot.
   *
   * @param member the member to explain, or an empty string for all members
   * @return the rules, or an empty string if none is known
   */
  public static String exclusionReasons(String member, ExplainResponse explanation) {
    List<Candidate> others =
        explanation.getCandidatesList().stream()
            .filter(c -> !c.getChosen() && !c.getRule().equals(RuleNames.NOT_FIRST))
            .filter(c -> !c.getMember().equals(explanation.getHolder()))
            .toList();
    return EnumNames.printable(
        member.isEmpty() ? rules(others) : rule(member, others, explanation));
  }

  private static String candidates(ExplainResponse response, Display display) {
    return new Table<Candidate>()
        .text("MEMBER", Candidate::getMember)
        .text("RULE", Candidate::getRule)
        .number("LINEAGE", c -> EnumNames.orEmpty(c.getLineage()))
        .omitIfEmpty()
        .number("POSITION", c -> EnumNames.orEmpty(c.getPosition()))
        .omitIfEmpty()
        .message("MEANING", c -> response.getRulesOrDefault(c.getRule(), ""))
        .render(response.getCandidatesList(), display);
  }

  private static String rules(List<Candidate> others) {
    String named =
        others.stream()
            .limit(MAX_NAMES)
            .map(c -> c.getMember() + " " + c.getRule())
            .collect(Collectors.joining(", "));
    return others.size() > MAX_NAMES
        ? named + ", and " + (others.size() - MAX_NAMES) + " more"
        : named;
  }

  private static String rule(String member, List<Candidate> others, ExplainResponse explanation) {
    return others.stream()
        .filter(c -> c.getMember().equals(member))
        .findFirst()
        .map(c -> c.getRule() + ", " + explanation.getRulesOrDefault(c.getRule(), ""))
        .orElse("");
  }

  private static String pastDecision(Event event) {
    String omitted =
        event.getCandidatesOmitted() == 0
            ? ""
            : "\nCandidates kept in the history: "
                + event.getCandidatesCount()
                + "; omitted: "
                + event.getCandidatesOmitted()
                + ".";
    return "Revision "
        + event.getRevision()
        + ", "
        + TimeFormats.instant(event.getAtMillis())
        + ": "
        + EnumNames.printable(event.getText())
        + "."
        + omitted;
  }

  private static String holder(String group, int slot, ExplainResponse response) {
    String slotName = "Slot " + slot + " of " + group;
    return response.getHolder().isEmpty()
        ? slotName + " is free."
        : slotName
            + " is held by "
            + response.getHolder()
            + " under epoch "
            + response.getEpoch()
            + "."
            + phase(response);
  }

  /**
   * Describes the lease's state. Returns an empty string if the lease is active without a note, or
   * if there is none.
   */
  private static String phase(ExplainResponse response) {
    String state = LeaseText.state(response.getLease());
    String note = LeaseText.note(response.getLease());
    if (!response.hasLease() || (state.equals("ACTIVE") && note.isEmpty())) {
      return "";
    }
    return "\nThe lease is " + state + (note.isEmpty() ? "" : ": " + note) + ".";
  }

  private static String keptRole(String group, ExplainResponse response) {
    KeptRole kept = response.getKeptRole();
    String why = response.getHolder() + " is unhealthy, but " + TakeoverText.keptRole(kept) + ".";
    return EnumNames.printable(why)
        + "\n"
        + (kept.getSuccessor().isEmpty()
            ? choice(response)
            : "To move the role now: "
                + EnumNames.printable(TakeoverText.failoverCommand(group, kept)));
  }

  private static String choice(ExplainResponse response) {
    boolean free = response.getHolder().isEmpty();
    String noMember = free ? "No member" : "no member";
    String held =
        response.getHeldBack().isEmpty()
            ? ""
            : ". Failover is restricted: " + response.getRulesOrDefault(response.getHeldBack(), "");
    return (free ? "" : "If the slot were free now, ")
        + (response.getChosen().isEmpty() ? noMember : response.getChosen())
        + " would get it"
        + held
        + ".";
  }

  private static String crossZoneWait(String group, ExplainResponse response) {
    CrossZoneWait wait = response.getCrossZoneWait();
    return response.hasCrossZoneWait()
        ? "\nThe slot " + ZoneHealth.describe(wait) + ". Try: " + ZoneHealth.command(group, wait)
        : "";
  }
}
