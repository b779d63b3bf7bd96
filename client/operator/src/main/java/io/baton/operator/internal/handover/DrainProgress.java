package io.baton.operator.internal.handover;

import io.baton.health.ReleaseDescriptions;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.ReportSchedule;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Produces the progress and error messages while a caller waits for a drain. Only the waiting
 * thread uses it.
 */
public final class DrainProgress {
  private final DrainRequest request;
  private final Consumer<String> progress;
  private ReportSchedule schedule = new ReportSchedule();
  private ReportSchedule successorSchedule = new ReportSchedule();
  private Set<String> awaitedGroups = Set.of();
  private final Set<String> obstaclesShown = new HashSet<>();
  private boolean optionsShown;

  DrainProgress(DrainRequest request, Consumer<String> progress) {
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

  void update(RemainingLeases before, RemainingLeases remaining) {
    List<String> changes = remaining.changesSince(before);
    changes.forEach(progress);
    if (!changes.isEmpty()) {
      schedule = new ReportSchedule();
    }
    if (remaining.releasing().isEmpty() || !schedule.takeIfDue()) {
      return;
    }
    remaining.releaseLines(System.currentTimeMillis()).forEach(progress);
    if (!optionsShown) {
      optionsShown = true;
      progress.accept(options(request));
    }
  }

  void update(DrainSuccessors successors) {
    boolean changed = !awaitedGroups.equals(successors.groups());
    if (changed) {
      awaitedGroups = successors.groups();
      successorSchedule = new ReportSchedule();
    }
    if (changed || successorSchedule.takeIfDue()) {
      successors.lines().forEach(progress);
    }
  }

  void update(List<BlockedHolder> blocked) {
    for (BlockedHolder holder : blocked) {
      if (obstaclesShown.add(holder.describe())) {
        progress.accept(holder.describe());
      }
    }
  }

  CommandFailure blocked(List<BlockedHolder> blocked) {
    List<String> lines = new ArrayList<>(explain(request, blocked));
    lines.add(
        "a failed start counts for 10 minutes, even after a repair, unless the member restarts");
    lines.add(
        name()
            + " stays drained, and hands over as soon as a successor can work; to cancel that: "
            + command(request)
            + " --abort");
    return new CommandFailure(ExitCode.FAILED, lines);
  }

  /** Returns lines that say why the holders keep their roles, and what to do. */
  public static List<String> explain(DrainRequest request, List<BlockedHolder> blocked) {
    List<String> lines = new ArrayList<>();
    blocked.forEach(holder -> lines.add(holder.describe()));
    lines.add(
        "repair and restart a standby, or add one"
            + (blocked.stream().allMatch(BlockedHolder::sharded)
                ? ""
                : "; to move the role anyway: " + repeatCommand(request) + " --force"));
    return lines;
  }

  CommandFailure stalled(ClusterClient cluster, Lease lease) {
    return StalledStop.failure(
        cluster, lease.getGroup(), lease.getMember(), repeatCommand(request));
  }

  CommandFailure returned(String description) {
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            name() + " still holds leases: " + description,
            "to try again: " + repeatCommand(request)));
  }

  CommandFailure timedOut(DrainSuccessors successors, Duration timeout) {
    List<String> lines = new ArrayList<>();
    lines.add(
        name()
            + " holds no lease, but no successor has started after "
            + TimeFormats.setting(timeout.toMillis())
            + ", so the role may still return; the drain continues");
    lines.addAll(successors.lines());
    return new CommandFailure(ExitCode.OUTCOME_OPEN, lines);
  }

  CommandFailure timedOut(RemainingLeases remaining, Duration timeout) {
    List<String> lines = new ArrayList<>();
    lines.add(
        name()
            + " still holds leases after "
            + TimeFormats.setting(timeout.toMillis())
            + "; the drain continues. Remaining holders:");
    lines.addAll(remaining.lines(System.currentTimeMillis()));
    if (!remaining.releasing().isEmpty()) {
      lines.add(options(request));
    } else {
      remaining
          .awaitedGroup()
          .ifPresent(group ->
              lines.add(
                  "if %s cannot start elsewhere, repair it, or pass over it with: %s"
                      .formatted(group, repeatCommand(request))));
    }
    return new CommandFailure(ExitCode.OUTCOME_OPEN, lines);
  }

  CommandFailure aborted(Event abort) {
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            name()
                + " still holds leases: the handover of "
                + abort.getGroup()
                + " was aborted "
                + StopEvents.abortedBy(abort)
                + "; "
                + abort.getMember()
                + " keeps the role. If it had already begun to stop, it gets a new epoch",
            "to try again: " + repeatCommand(request)));
  }

  private String name() {
    if (request.hasZone()) {
      return "Zone " + request.getZone();
    }
    return request.hasHost()
        ? "Host " + request.getHost()
        : RemainingLeases.holder(request.getMember().getGroup(), request.getMember().getMember());
  }
}
