package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.operator.Switchover;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Follows a switchover through the history events, and turns its outcome into a result or an error.
 */
@SuppressWarnings("deprecation") // response() delegates to the released method begun()
record RunningSwitchover(
    Supplier<ClusterClient> clients,
    SwitchoverRequest order,
    Deadline sent,
    SwitchoverResponse begun)
    implements Switchover {
  /** With less time left than this, the group's deadline is looked up without delay. */
  private static final Duration URGENT = Duration.ofSeconds(5);

  @Override
  public Result await(Duration patience, Consumer<Step> steps) {
    return follow(patience, false, steps);
  }

  @Override
  public Result awaitWhileHolderFinishes(Duration patience, Consumer<Step> steps) {
    return follow(patience, true, steps);
  }

  private Result follow(Duration patience, boolean extend, Consumer<Step> steps) {
    HandoverTracker handover = new HandoverTracker(order, begun.getEpoch());
    ReleaseMonitor monitor = new ReleaseMonitor(clients.get(), order, begun, handover, steps);
    Deadline end = sent.plus(patience);
    EventStream events = clients.get().events();
    events.afterEachBatch(
        () ->
            monitor
                .poll(extend && end.left().compareTo(URGENT) < 0)
                .filter(needed -> extend)
                .ifPresent(needed -> events.extendTo(Deadline.in(needed.plus(patience)))));
    boolean ended =
        events.follow(
            begun.getRevision(), order.getGroup(), end, event -> goesOn(handover, event, steps));
    if (!ended) {
      Duration waited = extend ? sent.elapsed().truncatedTo(ChronoUnit.SECONDS) : patience;
      throw outOfTime(handover.state(), waited);
    }
    judge(handover);
    return new Result(
        handover.active(),
        handover.epoch(),
        Duration.ofMillis(handover.tookMillis()),
        Duration.ofMillis(handover.freeMillis()),
        handover.forcedStop());
  }

  private static boolean goesOn(HandoverTracker handover, Event event, Consumer<Step> steps) {
    String line = handover.on(event);
    if (line != null) {
      steps.accept(new Step(line, handover.state() == HandoverTracker.State.WAITING));
    }
    return handover.isOpen();
  }

  private CommandFailure outOfTime(HandoverTracker.State state, Duration patience) {
    if (state == HandoverTracker.State.RELEASING) {
      return new CommandFailure(
          ExitCode.OUTCOME_OPEN,
          List.of(
              begun.getFrom()
                  + " is still finishing its work after "
                  + TimeFormats.setting(patience.toMillis())
                  + "; the handover of "
                  + HandoverTracker.where(order)
                  + " continues: "
                  + HandoverTracker.watch(order, begun),
              ReleaseDescriptions.options(HandoverTracker.command(order, begun))));
    }
    boolean waits = state == HandoverTracker.State.WAITING;
    return new CommandFailure(
        ExitCode.OUTCOME_OPEN,
        "the handover of "
            + HandoverTracker.where(order)
            + (waits ? " has not begun after " : " is not complete after ")
            + TimeFormats.setting(patience.toMillis())
            + (waits ? "; it may still begin: " : "; it may still complete: ")
            + HandoverTracker.watch(order, begun));
  }

  private void judge(HandoverTracker handover) {
    String group = order.getGroup();
    String to = order.getTo();
    int slot = order.getSlot();
    if (handover.state() == HandoverTracker.State.GROUP_DELETED) {
      throw new CommandFailure(
          ExitCode.FAILED, "group " + group + " was deleted during the switchover");
    }
    if (handover.state() == HandoverTracker.State.ABORTED) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "the handover of "
              + HandoverTracker.where(order)
              + " was aborted "
              + handover.why()
              + "; "
              + begun.getFrom()
              + " keeps the role, under a new epoch if it had begun to stop");
    }
    if (handover.state() == HandoverTracker.State.NOT_BEGUN) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "the switchover of "
              + HandoverTracker.where(order)
              + " did not begin: "
              + handover.why()
              + "; for details, run: baton explain "
              + group
              + (slot == 0 ? "" : " --slot " + slot));
    }
    boolean asAsked =
        to.isEmpty() ? !handover.active().equals(begun.getFrom()) : handover.active().equals(to);
    if (!asAsked) {
      throw new CommandFailure(
          ExitCode.FAILED,
          handover.active()
              + " is active"
              + (slot == 0 ? "" : " in slot " + slot)
              + (to.isEmpty() ? " again" : ", not " + to)
              + "; for details, run: baton history "
              + group);
    }
  }
}
