package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainResponse;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats the output of {@code baton explain}: the rule that selects or excludes each member.
 */
public final class ExplanationText {
  /**
   * The maximum number of members to list in a sentence.
   */
  private static final int NAMED = 3;

  private ExplanationText() {}

  /**
   * Returns the explanation, without a trailing line break.
   * @param asked the requested slot, which is used if the response does not name one
   */
  public static String of(String group, int asked, ExplainResponse why, Display display) {
    int slot = why.hasSlot() ? why.getSlot() : asked;
    String decision =
        why.hasEvent() ? past(why.getEvent()) : holder(group, slot, why) + "\n" + choice(why);
    return decision
        + "\n"
        + new Table<Candidate>()
            .text("MEMBER", Candidate::getMember)
            .text("RULE", Candidate::getRule)
            .number("POSITION", c -> EnumNames.orEmpty(c.getPosition()))
            .ifAny()
            .message("WHICH SAYS", c -> why.getRulesOrDefault(c.getRule(), ""))
            .render(why.getCandidatesList(), display);
  }

  /**
   * Returns the rules that exclude members from succeeding the holder. For one member, the result is the rule's name and its description. For all members, it is a short list such as {@code db-2 SYNCING, db-3 DRAINED}. No rule excludes a candidate that is merely reserved for another slot.
   * @param member the member to explain, or an empty string for all members
   * @return the rules, or an empty string if none is known
   */
  public static String whyNot(String member, ExplainResponse now) {
    List<Candidate> others =
        now.getCandidatesList().stream()
            .filter(c -> !c.getChosen() && !c.getRule().equals("NOT_FIRST"))
            .filter(c -> !c.getMember().equals(now.getHolder()))
            .toList();
    return EnumNames.printable(member.isEmpty() ? rules(others) : rule(member, others, now));
  }

  private static String rules(List<Candidate> others) {
    String named =
        others.stream()
            .limit(NAMED)
            .map(c -> c.getMember() + " " + c.getRule())
            .collect(Collectors.joining(", "));
    return others.size() > NAMED ? named + ", and " + (others.size() - NAMED) + " more" : named;
  }

  private static String rule(String member, List<Candidate> others, ExplainResponse now) {
    return others.stream()
        .filter(c -> c.getMember().equals(member))
        .findFirst()
        .map(c -> c.getRule() + ", " + now.getRulesOrDefault(c.getRule(), ""))
        .orElse("");
  }

  private static String past(Event event) {
    String omitted =
        event.getCandidatesOmitted() == 0
            ? ""
            : "\nCandidates kept in the history: " + event.getCandidatesCount() + "; omitted: " + event.getCandidatesOmitted() + ".";
    return "Revision "
        + event.getRevision()
        + ", "
        + TimeFormats.instant(event.getAtMillis())
        + ": "
        + EnumNames.printable(event.getText())
        + "."
        + omitted;
  }

  private static String holder(String group, int slot, ExplainResponse why) {
    String where = "Slot " + slot + " of " + group;
    return why.getHolder().isEmpty()
        ? where + " is free."
        : where
            + " is held by "
            + why.getHolder()
            + " under epoch "
            + why.getEpoch()
            + "."
            + phase(why);
  }

  /**
   * Describes the lease's state. Returns an empty string if the lease is active without a note, or if the coordinator's version does not report the lease.
   */
  private static String phase(ExplainResponse why) {
    String state = LeaseText.state(why.getLease());
    String note = LeaseText.note(why.getLease());
    if (!why.hasLease() || (state.equals("ACTIVE") && note.isEmpty())) {
      return "";
    }
    return "\nThe lease is " + state + (note.isEmpty() ? "" : ": " + note) + ".";
  }

  private static String choice(ExplainResponse why) {
    boolean free = why.getHolder().isEmpty();
    String nobody = free ? "No member" : "no member";
    String held =
        why.getHeldBack().isEmpty()
            ? ""
            : ". Failover is restricted: " + why.getRulesOrDefault(why.getHeldBack(), "");
    return (free ? "" : "If the slot were free now, ")
        + (why.getChosen().isEmpty() ? nobody : why.getChosen())
        + " would get it"
        + held
        + ".";
  }
}
