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
import io.baton.operator.internal.handover.RunningSwitchover;
import io.baton.operator.internal.handover.SwitchoverText;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.MovePhase;
import io.baton.proto.v1.SwitchoverRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
      return switchover.text().request();
    }

    boolean isSettling(io.baton.proto.v1.Move move) {
      return move.getPhase() == MovePhase.MOVE_PHASE_CONFIRMING
          && move.getTo().equals(request().getTo())
          && move.getForcedStop().isEmpty();
    }
  }

  private final CliContext context;
  private final ClusterClient cluster;
  private final String reason;
  private final RebalancePlan plan;
  private final RebalanceReport report;
  private final Set<String> provenDestinations = new HashSet<>();

  /** The switchovers whose successors have started, but may still fail. */
  private final Set<Begun> settling = new LinkedHashSet<>();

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
      List.copyOf(settling).forEach(this::settle);
    } catch (CommandFailure failure) {
      throw withRemainingOutcomes(failure);
    }
  }

  private CommandFailure withRemainingOutcomes(CommandFailure first) {
    CommandFailure all = first;
    ExitCode last = first.code();
    for (Begun begun : List.copyOf(settling)) {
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
    List.copyOf(settling).stream()
        .filter(earlier -> earlier.request().getGroup().equals(move.group()))
        .forEach(this::settle);
    List.copyOf(settling).forEach(earlier -> await(earlier, earlier::isSettling, _ -> {}));
    GetStatusResponse status = new PagedLister(cluster, false).status();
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
      throw CommandFailure.precondition(
          "cannot move "
              + label(request)
              + " any more: "
              + obstacle.get()
              + "; run the command again for a new plan");
    }
    context.printProgress("Moving " + label(request) + ".");
    RunningSwitchover switchover =
        (RunningSwitchover)
            recordFailure(index, () -> context.operator(cluster).switchover(request));
    Begun begun = new Begun(index, switchover);
    boolean first = provenDestinations.add(plan.destination(move));
    await(begun, first ? _ -> false : begun::isSettling, context::printProgress);
  }

  /** Waits for the outcome of a settling move. Its steps up to the start were already printed. */
  private void settle(Begun begun) {
    context.printProgress(
        "Waiting for "
            + begun.request().getTo()
            + " to settle in "
            + begun.request().getGroup()
            + ".");
    await(begun, _ -> false, _ -> {});
  }

  private void finish(Begun begun, Switchover.Result result) {
    context.printProgress(
        begun.switchover().text().slotLabel()
            + ": "
            + begun.switchover().text().summary(result, begun.switchover().incident())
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

  /** Waits for the outcome of a move, or leaves it to settle once it has come far enough. */
  private void await(
      Begun begun, Predicate<io.baton.proto.v1.Move> farEnough, Consumer<String> progress) {
    RunningSwitchover switchover = begun.switchover();
    boolean extend = context.timeoutOr(Duration.ZERO).isZero();
    Duration timeout = context.timeoutOr(SwitchoverCommand.defaultTimeout(Duration.ZERO));
    List<String> notice =
        List.of(
            "interrupted; only the current handover continues: "
                + switchover.text().watchCommand(switchover.response()));
    Supplier<Optional<Switchover.Result>> wait =
        () ->
            switchover.awaitUnless(
                farEnough, timeout, extend, step -> progress.accept(step.text()));
    settling.remove(begun);
    report.set(begun.index(), Outcome.UNKNOWN);
    recordFailure(begun.index(), () -> InterruptNotice.during(context, notice, wait))
        .ifPresentOrElse(result -> finish(begun, result), () -> settling.add(begun));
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
    return new SwitchoverText(request).slotLabel()
        + " from "
        + request.getFrom()
        + " to "
        + request.getTo();
  }
}
