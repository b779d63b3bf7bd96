package io.baton.operator.internal.handover;

import io.baton.health.GroupHealth;
import io.baton.health.ReleaseDescriptions;
import io.baton.health.TakeoverText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.ReportSchedule;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Produces the progress and error messages while a caller waits for a drain. Only the waiting
 * thread uses it.
 */
public final class DrainProgress {
  private static final int MAX_LISTED = 20;

  private final ClusterClient cluster;
  private final DrainRequest request;
  private final Consumer<String> progress;
  private final Set<String> shown = new HashSet<>();
  private ReportSchedule schedule = new ReportSchedule();

  DrainProgress(ClusterClient cluster, DrainRequest request, Consumer<String> progress) {
    this.cluster = cluster;
    this.request = request;
    this.progress = progress;
  }

  /** Returns a hint with the commands that force or abort this drain. */
  public static String options(DrainRequest request) {
    return ReleaseDescriptions.options(repeatCommand(request), command(request));
  }

  /** Includes {@code --parallel}, because a drain that is repeated without it becomes serial. */
  private static String repeatCommand(DrainRequest request) {
    int parallel = request.getParallel();
    return command(request) + (parallel > 1 ? " --parallel " + parallel : "");
  }

  private static String command(DrainRequest request) {
    if (request.hasZone()) {
      return "baton drain --zone " + request.getZone();
    }
    return "baton drain "
        + (request.hasHost()
            ? "--host " + request.getHost()
            : request.getMember().getGroup() + " " + request.getMember().getMember());
  }

  static boolean isReleasing(Move move) {
    return holdsLease(move) && GroupHealth.isReleasing(move.getLease());
  }

  private static boolean holdsLease(Move move) {
    return move.getLease().getMember().equals(move.getFrom());
  }

  /** Reports each change at once, and a long wait from time to time. */
  void update(List<Move> remaining, MoveWait wait) {
    List<String> holders =
        remaining.stream()
            .filter(DrainProgress::holdsLease)
            .map(DrainProgress::holder)
            .distinct()
            .toList();
    int more = holders.size() - MAX_LISTED;
    if (!holders.isEmpty()) {
      showOnce(
          "waiting for "
              + holders.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
              + (more > 0 ? " and " + more + " more" : ""),
          wait.timeoutSuffix());
    }
    boolean due = schedule.takeIfDue();
    for (Move move : remaining) {
      if (move.getBlockedSuccessorsCount() > 0) {
        showOnce(describeBlocked(move), "");
      } else if (isReleasing(move) && due) {
        progress.accept(describeWait(move));
        showOnce(options(request), "");
      } else if (!holdsLease(move) && (shown.add(move.getGroup()) || due)) {
        progress.accept(describeWait(move) + wait.timeoutSuffix());
      }
    }
  }

  private void showOnce(String line, String suffix) {
    if (shown.add(line)) {
      progress.accept(line + suffix);
      schedule = new ReportSchedule();
    }
  }

  private static String holder(Move move) {
    return MoveText.holder(move.getGroup(), move.getFrom());
  }

  private String describeWait(Move move) {
    String awaited = move.getLease().getDrainWaitsFor();
    String wait =
        switch (move.getPhase()) {
          case MOVE_PHASE_RELEASING, MOVE_PHASE_STOP_OVERDUE -> MoveText.finishing(move, "");
          case MOVE_PHASE_REVOKED, MOVE_PHASE_VACANT, MOVE_PHASE_STARTING, MOVE_PHASE_CONFIRMING ->
              MoveText.awaited(cluster, move);
          default ->
              awaited.isEmpty()
                  ? "no member can take over yet" + MoveText.explainHint(move)
                  : "waiting for group " + awaited + " to be drained first";
        };
    return (holdsLease(move) ? holder(move) : move.getGroup())
        + (move.getSlots() > 1 ? ", " + move.getSlots() + " slots: " : ": ")
        + wait
        + (move.getFailedStartsCount() == 0 ? "" : "; " + MoveText.failedStarts(move));
  }

  /** Returns a line that names a blocked holder and the obstacles of its successors. */
  public static String describeBlocked(Move move) {
    int more = move.getBlockedSuccessorsCount() - GroupHealth.MAX_NAMES;
    return holder(move)
        + " keeps the role, because "
        + move.getBlockedSuccessorsList().stream()
            .limit(GroupHealth.MAX_NAMES)
            .map(
                member -> EnumNames.printable(member.getId() + " " + TakeoverText.obstacle(member)))
            .collect(Collectors.joining("; "))
        + (more > 0 ? "; and " + more + " more cannot take over" : "");
  }

  /** Returns lines that say why the holders keep their roles, and what to do. */
  public static List<String> explain(DrainRequest request, List<Move> blocked) {
    List<String> lines = new ArrayList<>();
    blocked.forEach(move -> lines.add(describeBlocked(move)));
    lines.add(
        "repair and restart a standby, or add one"
            + (blocked.stream().allMatch(move -> move.getForcedTarget().isEmpty())
                ? ""
                : "; to move the role anyway: " + repeatCommand(request) + " --force"));
    return lines;
  }

  CommandFailure blocked(List<Move> blocked) {
    List<String> lines = explain(request, blocked);
    lines.add(
        "%s stays drained, and hands over as soon as a successor can work; to cancel that: %s --abort"
            .formatted(name(), command(request)));
    return new CommandFailure(ExitCode.FAILED, lines);
  }

  /** Returns the error for a move that has failed, or whose holder does not stop. */
  CommandFailure failure(Move move) {
    if (move.getOutcome() == MoveOutcome.MOVE_OUTCOME_UNSPECIFIED) {
      return MoveText.stopOverdue(move, repeatCommand(request));
    }
    String why = MoveText.detour(move, "").orElse("no standby could take over, or keep working");
    String outcome =
        move.getOutcome() == MoveOutcome.MOVE_OUTCOME_ABORTED
            ? "the handover of " + move.getGroup() + MoveText.aborted(move)
            : "the role in %s returned to %s, because %s%s"
                .formatted(move.getGroup(), move.getFrom(), why, MoveText.explainHint(move));
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            name() + " still holds leases: " + outcome, "to try again: " + repeatCommand(request)));
  }

  CommandFailure timedOut(List<Move> remaining, Duration timeout) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (remaining.stream().anyMatch(DrainProgress::holdsLease)
                ? "%s still holds leases after %s; the drain continues. Remaining holders:"
                : "%s holds no lease, but no successor has started after %s, so the role may still return; the drain continues")
            .formatted(name(), TimeFormats.setting(timeout.toMillis())));
    remaining.stream().limit(MAX_LISTED).forEach(move -> lines.add("  " + describeWait(move)));
    if (remaining.size() > MAX_LISTED) {
      lines.add(
          "  and " + (remaining.size() - MAX_LISTED) + " more; to list all, run: baton leases");
    }
    remaining.stream()
        .map(move -> move.getLease().getDrainWaitsFor())
        .filter(
            group -> !group.isEmpty() && remaining.stream().noneMatch(DrainProgress::isReleasing))
        .findFirst()
        .ifPresent(group ->
            lines.add(
                "if %s cannot start elsewhere, repair it, or pass over it with: %s"
                    .formatted(group, repeatCommand(request))));
    if (remaining.stream().anyMatch(DrainProgress::isReleasing)) {
      lines.add(options(request));
    }
    return new CommandFailure(ExitCode.OUTCOME_OPEN, lines);
  }

  private String name() {
    if (request.hasZone()) {
      return "Zone " + request.getZone();
    }
    return request.hasHost()
        ? "Host " + request.getHost()
        : MoveText.holder(request.getMember().getGroup(), request.getMember().getMember());
  }
}
