package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.InterruptNotice;
import io.baton.cli.rebalance.Move;
import io.baton.cli.rebalance.RebalancePlan;
import io.baton.cli.rebalance.RebalanceReport;
import io.baton.cli.rebalance.RebalanceReport.Outcome;
import io.baton.operator.ExitCode;
import io.baton.operator.Switchover;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.operator.internal.handover.HandoverTracker;
import io.baton.operator.internal.handover.RunningSwitchover;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.SwitchoverRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Carries out a {@link RebalancePlan} as switchovers, one at a time. The first successor on each
 * host must settle before the run continues. Later ones settle while the next leases move, so that
 * the run does not last one settle time per group. Not thread-safe.
 */
final class RebalanceRun {

  /** A switchover that has begun, for the move at {@code index} of the plan. */
  private record Begun(int index, RunningSwitchover switchover) {

    SwitchoverRequest request() {
      return switchover.request();
    }
  }

  private final CliContext context;
  private final ClusterClient cluster;
  private final String reason;
  private final RebalancePlan plan;
  private final RebalanceReport report;
  private final Set<String> provenDestinations = new HashSet<>();

  /**
   * The switchovers whose successors have started but may still fail, with their results so far.
   */
  private final Map<Begun, Switchover.Result> settling = new LinkedHashMap<>();

  RebalanceRun(
      CliContext context,
      ClusterClient cluster,
      String reason,
      RebalancePlan plan,
      RebalanceReport report) {
    this.context = context;
    this.cluster = cluster;
    this.reason = reason;
    this.plan = plan;
    this.report = report;
  }

  /** Makes the moves, and throws the first failure once the moves before it have an outcome. */
  void execute() {
    try {
      for (int i = 0; i < plan.moves().size(); i++) {
        move(i, plan.moves().get(i));
      }
      List.copyOf(settling.keySet()).forEach(this::settle);
    } catch (CommandFailure failure) {
      throw withRemainingOutcomes(failure);
    }
  }

  private CommandFailure withRemainingOutcomes(CommandFailure first) {
    CommandFailure all = first;
    ExitCode last = first.code();
    for (Begun begun : List.copyOf(settling.keySet())) {
      if (Outcome.ofFailure(last) == Outcome.UNKNOWN) {
        break;
      }
      try {
        settle(begun);
      } catch (CommandFailure failure) {
        last = failure.code();
        all = all.withSuffix(String.join("; ", failure.lines()));
      }
    }
    return all;
  }

  private void move(int index, Move move) {
    List.copyOf(settling.keySet()).stream()
        .filter(earlier -> earlier.request().getGroup().equals(move.group()))
        .forEach(this::settle);
    GetStatusResponse status = new PagedLister(cluster, false).status();
    List.copyOf(settling.keySet()).forEach(earlier -> review(earlier, status));
    SwitchoverRequest request =
        SwitchoverRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(move.group())
            .setSlot(move.slot())
            .setFrom(move.from())
            .setTo(move.to())
            .build();
    Optional<String> obstacle = RebalancePlan.obstacle(status, move);
    if (obstacle.isPresent()) {
      throw new CommandFailure(
          ExitCode.PRECONDITION,
          "cannot move "
              + label(request)
              + " any more: "
              + obstacle.get()
              + "; run the command again for a new plan");
    }
    printProgress("Moving " + label(request) + ".");
    RunningSwitchover switchover =
        (RunningSwitchover)
            recordFailure(index, () -> context.operator(cluster).switchover(request));
    Begun begun = new Begun(index, switchover);
    boolean first = provenDestinations.add(plan.destination(move));
    Switchover.Result result =
        await(begun, first ? switchover : switchover.untilStarted(), this::printProgress);
    if (first || result.forcedStop().isPresent()) {
      finish(begun, result);
    } else {
      settling.put(begun, result);
      report.set(index, Outcome.UNKNOWN);
    }
  }

  /** Ends a settling move if the status shows that its successor works, or has failed. */
  private void review(Begun begun, GetStatusResponse status) {
    Switchover.Result started = Objects.requireNonNull(settling.get(begun));
    Optional<Lease> lease =
        status.getGroupsList().stream()
            .filter(group -> group.getName().equals(begun.request().getGroup()))
            .flatMap(group -> group.getLeasesList().stream())
            .filter(each -> each.getEpoch() == started.epoch() && each.getRevokedAtRevision() == 0)
            .findFirst();
    if (lease.isEmpty()) {
      settle(begun);
    } else if (!lease.get().getUnconfirmed()) {
      settling.remove(begun);
      finish(begun, started);
    }
  }

  /** Waits for the outcome of a settling move. Its steps up to the start were already printed. */
  private void settle(Begun begun) {
    settling.remove(begun);
    printProgress(
        "Waiting for "
            + begun.request().getTo()
            + " to settle in "
            + begun.request().getGroup()
            + ".");
    finish(begun, await(begun, begun.switchover().fromNow(), step -> {}));
  }

  private void finish(Begun begun, Switchover.Result result) {
    printProgress(
        HandoverTracker.slotLabel(begun.request())
            + ": "
            + HandoverTracker.summary(begun.request(), result)
            + "\n");
    report.set(begun.index(), result.forcedStop().isPresent() ? Outcome.FORCED : Outcome.DONE);
    if (result.forcedStop().isPresent()) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "stopped because the handover of "
              + label(begun.request())
              + " was forced: "
              + result.forcedStop().get().reason());
    }
  }

  private Switchover.Result await(Begun begun, Switchover switchover, Consumer<String> progress) {
    Duration timeout = context.timeoutOr(Duration.ZERO);
    Consumer<Switchover.Step> steps = step -> progress.accept(step.text());
    List<String> notice =
        List.of(
            "interrupted; only the current handover continues: "
                + HandoverTracker.watchCommand(begun.request(), switchover.response()));
    return recordFailure(
        begun.index(),
        () ->
            InterruptNotice.during(
                context,
                notice,
                () ->
                    timeout.isZero()
                        ? switchover.awaitWhileHolderFinishes(
                            SwitchoverCommand.defaultTimeout(Duration.ZERO), steps)
                        : switchover.await(timeout, steps)));
  }

  private <T> T recordFailure(int index, Supplier<T> step) {
    try {
      return step.get();
    } catch (CommandFailure failure) {
      report.set(index, Outcome.ofFailure(failure.code()));
      throw failure;
    }
  }

  private static String label(SwitchoverRequest request) {
    return HandoverTracker.slotLabel(request)
        + " from "
        + request.getFrom()
        + " to "
        + request.getTo();
  }

  private void printProgress(String text) {
    if (!context.isMachineReadable()) {
      context.printText(text);
    }
  }
}
