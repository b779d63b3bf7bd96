package io.baton.cli.text;

import io.baton.health.RuleNames;
import io.baton.health.problem.ClaimRemedies;
import io.baton.health.problem.Remedy;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HeldBack;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Slots of a group that have no active member for the same reason.
 *
 * @param rule the rule that holds the slots back, or an empty string if there is none
 * @param previous the previous holder, or an empty string if it is unknown
 */
record UnfilledSlots(
    String group,
    SortedSet<Integer> slots,
    String rule,
    String previous,
    Cause cause,
    String advice) {

  private record Reason(String rule, String previous, Cause cause) {}

  static List<UnfilledSlots> of(GetStatusResponse status, Group group) {
    Map<Reason, SortedSet<Integer>> held = new LinkedHashMap<>();
    for (HeldBack slot : group.getHeldBackList()) {
      Reason reason = new Reason(slot.getRule(), slot.getPrevious(), slot.getCause());
      held.computeIfAbsent(reason, first -> new TreeSet<>()).add(slot.getSlot());
    }
    List<UnfilledSlots> all = new ArrayList<>();
    held.forEach((reason, slots) ->
        all.add(
            new UnfilledSlots(
                group.getName(),
                slots,
                reason.rule(),
                reason.previous(),
                reason.cause(),
                advice(status, group, slots, reason.rule()))));
    SortedSet<Integer> others = ActiveSummary.freeSlotsNotHeldBack(group);
    if (!others.isEmpty()) {
      all.add(
          new UnfilledSlots(
              group.getName(),
              others,
              "",
              "",
              Cause.CAUSE_UNSPECIFIED,
              noCandidateAdvice(group, others)));
    }
    return all;
  }

  private static String noCandidateAdvice(Group group, SortedSet<Integer> slots) {
    if (group.getMembersPresent() == 0) {
      return "no member is present";
    }
    return (group.getMembersReady() == 0 ? "no member is ready" : "no candidate")
        + ". Try: baton explain "
        + slotArguments(group, slots);
  }

  /**
   * Describes what the rule is waiting for. The rules are documented in
   * docs/reference/failover-rules.md.
   */
  private static String advice(
      GetStatusResponse status, Group group, SortedSet<Integer> slots, String rule) {
    Optional<Remedy> forClaim = ClaimRemedies.of(group);
    if (forClaim.isPresent()) {
      return "the last holder may claim its lease. Try: " + forClaim.get().text();
    }
    return switch (rule) {
      case RuleNames.OLD_COPY -> "the coordinators' data was rolled back to an older copy";
      case RuleNames.RESTORED -> "the cluster was restored: waiting for earlier leases to expire";
      case RuleNames.AWAITING_PEERS ->
          "an operator gave up the last holder. Try: "
              + ClaimRemedies.awaitingPeers(group).orElseThrow().text();
      case RuleNames.LOCK_DELAY ->
          "the last holder did not confirm its stop: waiting for lock-delay";
      case RuleNames.AWAITING_POSITIONS -> "waiting for the members to report their positions";
      case RuleNames.CATCHING_UP -> "waiting for a successor to catch up";
      case RuleNames.DATA_UNVERIFIED ->
          "the records of the data may be stale, so an operator must choose. Try: baton explain "
              + group.getName();
      case RuleNames.FLAPPING -> "the flap budget is exhausted. Try: baton ack " + group.getName();
      case RuleNames.PAUSED ->
          group.hasPaused() || !status.hasPaused()
              ? "the group is paused. Try: baton resume " + group.getName()
              : "the cluster is paused. Try: baton resume --cluster";
      case RuleNames.MANUAL, RuleNames.OBSERVE ->
          "failover is manual. Try: baton failover " + slotArguments(group, slots);
      case RuleNames.CROSS_ZONE ->
          "cross-zone failover is manual. Try: baton failover " + slotArguments(group, slots);
      default -> "Try: baton explain " + slotArguments(group, slots);
    };
  }

  private static String slotArguments(Group group, SortedSet<Integer> slots) {
    return group.getSpec().getSlots() > 1
        ? group.getName() + " --slot " + slots.first()
        : group.getName();
  }

  String ranges() {
    return SlotRanges.of(slots);
  }

  /** Returns the previous holder and the cause, such as {@code sched-a (SESSION_EXPIRED)}. */
  String lastHolder() {
    String why = EnumNames.of(cause);
    return previous.isEmpty() || why.isEmpty() ? previous : previous + " (" + why + ")";
  }

  /** Returns a table with one row per group and reason. */
  static String tableOfAll(List<UnfilledSlots> all, Display display) {
    return addReasonColumns(new Table<UnfilledSlots>().text("GROUP", UnfilledSlots::group))
        .render(all, display);
  }

  /** Returns the table for one group, without the group column. */
  static String tableOfGroup(List<UnfilledSlots> all, Display display) {
    return addReasonColumns(new Table<>()).render(all, display);
  }

  private static Table<UnfilledSlots> addReasonColumns(Table<UnfilledSlots> table) {
    return table
        .text("SLOTS", UnfilledSlots::ranges)
        .text("RULE", UnfilledSlots::rule)
        .text("LAST HELD BY", UnfilledSlots::lastHolder)
        .optional()
        .message("WHY", UnfilledSlots::advice);
  }
}
