package io.baton.cli.text;

import io.baton.health.ReplicationHealth;
import io.baton.health.RuleNames;
import io.baton.operator.internal.replica.TaskHarm;
import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Replica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Describes a group's replicated data, and what a forced failover would lose. */
public final class ReplicationText {
  /** The rules that exclude a member because of its data, and that an operator can override. */
  private static final Set<String> OVERRIDABLE =
      Set.of(
          RuleNames.STALE_POSITION,
          RuleNames.UNKNOWN_DATA,
          RuleNames.LAGS,
          RuleNames.NOT_IN_SYNC,
          RuleNames.BEHIND_FINAL_POSITION,
          RuleNames.MAY_BE_BEHIND);

  /** The rules that even {@code --accept-data-loss} does not override. */
  private static final Set<String> NEVER_PROMOTED =
      Set.of(RuleNames.NO_POSITION, RuleNames.OLD_AGENT);

  private ReplicationText() {}

  /** Returns one line with the mode, the primary's offset and the in-sync set. */
  static String summary(GroupReplication replication) {
    String primary =
        replication.getPrimary().isEmpty()
            ? "no primary yet"
            : "latest primary "
                + replication.getPrimary()
                + " at offset "
                + replication.getOffset();
    if (!ReplicationHealth.isSynchronous(replication)) {
      return "asynchronous; " + primary;
    }
    List<String> inSync = ReplicationHealth.inSync(replication);
    return "synchronous; "
        + primary
        + "; in sync: "
        + (inSync.isEmpty() ? "none" : String.join(", ", inSync));
  }

  static String lag(Replica replica) {
    return replica.hasLag() ? Long.toString(replica.getLag()) : "unknown";
  }

  /** Returns the lag that a reader sees, or an empty string if it equals the lag. */
  static String appliedLag(Replica replica) {
    return replica.getAppliedLag() > replica.getLag() ? Long.toString(replica.getAppliedLag()) : "";
  }

  /** Returns short notes on a present member's service. The problems have the details. */
  static List<String> notes(Replica replica) {
    List<String> notes = new ArrayList<>();
    if (replica.hasTask() && !replica.getTask().getEnded()) {
      notes.add(TaskHarm.name(replica.getTask().getKind()) + " in progress");
    }
    if (!replica.getProgress().isEmpty()) {
      notes.add(replica.getProgress());
    }
    if (!replica.getReplayProblem().isEmpty()) {
      notes.add("does not apply its log");
    }
    if (!replica.getWarning().isEmpty()) {
      notes.add("has a warning");
    }
    if (!replica.getRestartReason().isEmpty()) {
      notes.add("needs a restart");
    }
    return notes;
  }

  static String state(Replica replica) {
    if (replica.getInSync()) {
      return "in sync";
    }
    if (replica.getExpired()) {
      return "expired";
    }
    return replica.getFollowing() ? "following" : "not following";
  }

  /** Returns the state of a member's copy, or an empty string if it has none. */
  static String state(Member member) {
    if (!member.hasReplica()) {
      return "";
    }
    return member.getEpoch() != 0 && !ListTables.isGone(member)
        ? "primary"
        : state(member.getReplica());
  }

  /** Returns the section of {@code baton explain} that lists every recorded copy. */
  static String explain(String group, ExplainResponse response, Display display) {
    GroupReplication replication = response.getReplication();
    List<String> lines = new ArrayList<>();
    lines.add("Replication: " + summary(replication));
    lines.add(
        new Table<Replica>()
            .text("MEMBER", Replica::getMember)
            .text("PRESENT", r -> r.getPresent() ? "yes" : "no")
            .text("DATA", r -> r.getMember().equals(response.getHolder()) ? "primary" : state(r))
            .number("LINEAGE", Replica::getLineage)
            .optional()
            .number("OFFSET", Replica::getOffset)
            .optional()
            .number("LAG", ReplicationText::lag)
            .number("APPLIED LAG", ReplicationText::appliedLag)
            .omitIfEmpty()
            .message(
                "A FAILOVER TO IT LOSES",
                r -> r.getMember().equals(response.getHolder()) ? "" : loss(response, r))
            .render(replication.getReplicasList(), display));
    if (response.getHolder().isEmpty()) {
      lines.addAll(advice(group, response));
    }
    return String.join("\n", lines);
  }

  private static List<String> advice(String group, ExplainResponse response) {
    List<String> lines = new ArrayList<>();
    if (!isUnverified(response)) {
      ReplicationHealth.waitReason(response.getReplication())
          .ifPresent(reason -> lines.add("\nThe group is " + reason + "."));
    }
    bestOverride(response)
        .ifPresent(member ->
            lines.add(
                ("To promote %s anyway, and accept the loss:\n  baton failover %s --to %s --accept-data-loss\n"
                        + "To recover the lost writes later, copy the former primary's data before it rejoins.")
                    .formatted(member, group, member)));
    return lines;
  }

  /** Returns the member with the best position, unless the slot can be filled without a loss. */
  private static Optional<String> bestOverride(ExplainResponse response) {
    boolean unverified = isUnverified(response);
    boolean resolvesItself =
        !response.getChosen().isEmpty()
            || Set.of(RuleNames.AWAITING_POSITIONS, RuleNames.CATCHING_UP)
                .contains(response.getHeldBack());
    if (resolvesItself && !unverified) {
      return Optional.empty();
    }
    List<String> members =
        response.getCandidatesList().stream()
            .filter(c ->
                OVERRIDABLE.contains(c.getRule())
                    || (unverified && !NEVER_PROMOTED.contains(c.getRule())))
            .map(Candidate::getMember)
            .toList();
    return response.getReplication().getReplicasList().stream()
        .filter(replica -> members.contains(replica.getMember()))
        .max(Comparator.comparingLong(Replica::getLineage).thenComparingLong(Replica::getOffset))
        .map(Replica::getMember);
  }

  private static boolean isUnverified(ExplainResponse response) {
    return response.getHeldBack().equals(RuleNames.DATA_UNVERIFIED);
  }

  /** Says what promoting a copy would lose, as a phrase that follows the word "loses". */
  public static String loss(ExplainResponse response, Replica replica) {
    String primary = response.getReplication().getPrimary();
    if (isUnverified(response)) {
      return "an unknown amount: the records may be stale";
    }
    // The rule also excludes a member of the set whose offset has gone back.
    boolean excluded =
        response.getCandidatesList().stream()
            .anyMatch(c ->
                c.getMember().equals(replica.getMember())
                    && c.getRule().equals(RuleNames.NOT_IN_SYNC));
    if (replica.getInSync() && !excluded) {
      return "no acknowledged write";
    }
    if (primary.isEmpty()) {
      return "any data that only other members have";
    }
    if (!replica.hasLag()) {
      return replica.getMember().equals(primary)
          ? "possibly everything: its data was replaced or reloaded since it was the primary"
          : "possibly everything: no known history in common with " + primary;
    }
    if (replica.getLag() == 0 && replica.getMember().equals(primary)) {
      return "no reported write";
    }
    return (replica.getLag() == 0 ? "" : "its lag of " + replica.getLag() + ", and ")
        + "any writes since the last report of "
        + primary;
  }
}
