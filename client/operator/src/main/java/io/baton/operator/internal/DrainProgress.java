package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Produces the progress and error messages while a caller waits for a drain. Only the waiting thread uses it.
 */
public final class DrainProgress {
  private final DrainRequest order;
  private final Consumer<String> progress;
  private ReportSchedule schedule = new ReportSchedule();
  private boolean optionsShown;

  DrainProgress(DrainRequest order, Consumer<String> progress) {
    this.order = order;
    this.progress = progress;
  }

  /**
   * Returns the command line that addresses this drain, to which {@code --force} or {@code --abort} can be appended.
   */
  public static String command(DrainRequest order) {
    return "baton drain "
        + (order.hasHost()
            ? "--host " + order.getHost()
            : order.getMember().getGroup() + " " + order.getMember().getMember());
  }

  void update(RemainingLeases before, RemainingLeases left) {
    List<String> changes = left.since(before);
    changes.forEach(progress);
    if (!changes.isEmpty()) {
      schedule = new ReportSchedule();
    }
    if (left.releasing().isEmpty() || !schedule.takeIfDue()) {
      return;
    }
    left.releaseLines(System.currentTimeMillis()).forEach(progress);
    if (!optionsShown) {
      optionsShown = true;
      progress.accept(ReleaseDescriptions.options(command(order)));
    }
  }

  CommandFailure timedOut(RemainingLeases left, Duration patience) {
    List<String> lines = new ArrayList<>();
    lines.add(
        name() + " still holds leases after " + TimeFormats.setting(patience.toMillis()) + "; the drain continues. Remaining holders:");
    lines.addAll(left.lines(System.currentTimeMillis()));
    if (!left.releasing().isEmpty()) {
      lines.add(ReleaseDescriptions.options(command(order)));
    }
    return new CommandFailure(ExitCode.OUTCOME_OPEN, lines);
  }

  CommandFailure aborted(Event abort) {
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            name() + " still holds leases: the handover of " + abort.getGroup() + " was aborted " + StopEvents.abortedBy(abort) + "; " + abort.getMember() + " keeps the role, under a new epoch if it had begun to stop",
            "to try again: " + command(order)));
  }

  private String name() {
    return order.hasHost()
        ? "Host " + order.getHost()
        : RemainingLeases.holder(order.getMember().getGroup(), order.getMember().getMember());
  }
}
