package io.baton.operator.internal.handover;

import io.baton.health.GroupHealth;
import io.baton.health.ReleaseDescriptions;
import io.baton.operator.ExitCode;
import io.baton.operator.ForcedStop;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.FailedStart;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Move;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Puts the facts about a move into the words that switchovers and drains share. */
public final class MoveText {
  private MoveText() {}

  /** Returns the display name of a member, for example {@code pay-1 of payments}. */
  public static String holder(String group, String member) {
    return member + " of " + group;
  }

  static Optional<ForcedStop> forcedStop(Move move) {
    return Optional.of(EnumNames.printable(move.getForcedStop()))
        .filter(reason -> !reason.isEmpty())
        .map(reason ->
            new ForcedStop(
                move.getGroup(), move.getSlot(), move.getFrom(), move.getFromEpoch(), reason));
  }

  static String explainHint(Move move) {
    return "; for details, run: baton explain "
        + move.getGroup()
        + (move.getSlot() == 0 ? "" : " --slot " + move.getSlot());
  }

  static String finishing(Move move, String work) {
    return "still finishing its work%s, %s"
        .formatted(
            work,
            ReleaseDescriptions.progress(move.getLease().getRelease(), System.currentTimeMillis()));
  }

  /** Says what a move waits for, once its former holder no longer has a valid lease. */
  static String awaited(ClusterClient cluster, Move move) {
    return switch (move.getPhase()) {
      case MOVE_PHASE_REVOKED -> "its lease is revoked, but it has not stopped yet";
      case MOVE_PHASE_STARTING -> "waiting for " + move.getLease().getMember() + " to start";
      case MOVE_PHASE_CONFIRMING ->
          "waiting for " + move.getLease().getMember() + " to confirm its start";
      default -> GroupHealth.downReason(readGroup(cluster, move));
    };
  }

  /** Returns a clause such as {@code b failed to start (the command exited with 2)}. */
  static String failedStarts(Move move) {
    return move.getFailedStartsList().stream()
        .map(start ->
            "%s failed to start (%s)"
                .formatted(
                    start.getMember(),
                    start.getDetail().isEmpty()
                        ? EnumNames.of(start.getCause())
                        : start.getDetail()))
        .map(EnumNames::printable)
        .collect(Collectors.joining(" and "));
  }

  /** Says why the role did not go to the target, or to any successor if that is empty. */
  static Optional<String> detour(Move move, String target) {
    if (move.getFailedStartsCount() > 0) {
      List<String> members =
          move.getFailedStartsList().stream().map(FailedStart::getMember).toList();
      return Optional.of(
          "%s; check the log of %s, and repair the service there"
              .formatted(failedStarts(move), String.join(" and ", members)));
    }
    String lag = target.isEmpty() ? "no standby caught up" : target + " did not catch up";
    return Optional.of(lag + " within catch-up-deadline").filter(_ -> move.getCatchUpTimedOut());
  }

  /** Describes an aborted move, as a phrase that follows its name. */
  static String aborted(Move move) {
    Event abort = move.getLastEvent();
    String reason =
        switch (abort.getDetailsOrDefault("reason", "")) {
          case "deadline" ->
              "because "
                  + move.getFrom()
                  + " did not stop within demote-deadline (on-demote-deadline: abort)";
          case "not_stopped" ->
              "because " + move.getFrom() + " did not stop after its work was interrupted";
          case "undrained" -> "because " + operator(abort) + " ended the drain";
          case "spec_changed" -> "because the group's settings changed";
          case "no_successor" -> "because no member can take over";
          default -> "by " + operator(abort);
        };
    return " was aborted %s; %s keeps the role. If it had already begun to stop, it gets a new epoch"
        .formatted(reason, move.getFrom());
  }

  static String operator(Event event) {
    String name = event.getActor().getName();
    String reason = event.getActor().getReason();
    return EnumNames.printable(
        (name.isEmpty() ? "an operator" : name) + (reason.isEmpty() ? "" : " (" + reason + ")"));
  }

  /**
   * Returns the error for a holder that has not stopped.
   *
   * @param command the command line that addresses the move, without {@code --force}
   */
  static CommandFailure stopOverdue(Move move, String command) {
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            holder(move.getGroup(), move.getFrom())
                + " has not confirmed its stop, although its work was interrupted"
                + (move.getStopEvidence().isEmpty()
                    ? ""
                    : " (" + EnumNames.printable(move.getStopEvidence()) + ")"),
            "the handover stays pending, and the successor starts once that work has stopped or "
                + move.getFrom()
                + " has exited",
            "to start the successor now, beside that work: " + command + " --force"));
  }

  /** Reads a group for a progress report. A failed read must not fail the wait. */
  static Group readGroup(ClusterClient cluster, Move move) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(move.getGroup()).build();
    try {
      return cluster.read(false, stub -> stub.getGroup(request)).getGroup();
    } catch (CommandFailure unavailable) {
      return Group.getDefaultInstance();
    }
  }
}
