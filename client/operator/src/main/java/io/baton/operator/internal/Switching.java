package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.operator.Switchover;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Follows a switchover by the history, and judges how it has ended. */
record Switching(
    Supplier<ClusterClient> clients,
    SwitchoverRequest order,
    Deadline sent,
    SwitchoverResponse begun)
    implements Switchover {

  @Override
  public Result await(Duration patience, Consumer<Step> steps) {
    Handover handover = new Handover(order, begun.getEpoch());
    boolean ended =
        clients
            .get()
            .events()
            .follow(
                begun.getRevision(),
                order.getGroup(),
                sent.plus(patience),
                event -> goesOn(handover, event, steps));
    if (!ended) {
      throw outOfTime(handover.state() == Handover.State.WAITING, patience);
    }
    judge(handover);
    return new Result(
        handover.active(),
        handover.epoch(),
        Duration.ofMillis(handover.tookMillis()),
        Duration.ofMillis(handover.freeMillis()));
  }

  private static boolean goesOn(Handover handover, Event event, Consumer<Step> steps) {
    String line = handover.on(event);
    if (line != null) {
      steps.accept(new Step(line, handover.state() == Handover.State.WAITING));
    }
    return handover.isOpen();
  }

  private Failure outOfTime(boolean waits, Duration patience) {
    return new Failure(
        ExitCode.OUTCOME_OPEN,
        "the handover of "
            + Handover.where(order)
            + (waits ? " has not begun after " : " is not complete after ")
            + Times.setting(patience.toMillis())
            + (waits ? "; it may still begin: " : "; it may still complete: ")
            + Handover.watch(order, begun));
  }

  private void judge(Handover handover) {
    String group = order.getGroup();
    String to = order.getTo();
    int slot = order.getSlot();
    if (handover.state() == Handover.State.GROUP_DELETED) {
      throw new Failure(ExitCode.FAILED, "group " + group + " was deleted meanwhile");
    }
    if (handover.state() == Handover.State.NOT_BEGUN) {
      throw new Failure(
          ExitCode.FAILED,
          "the switchover of "
              + Handover.where(order)
              + " did not begin: "
              + handover.why()
              + "; see what is there: baton explain "
              + group
              + (slot == 0 ? "" : " --slot " + slot));
    }
    boolean asAsked =
        to.isEmpty() ? !handover.active().equals(begun.getFrom()) : handover.active().equals(to);
    if (!asAsked) {
      throw new Failure(
          ExitCode.FAILED,
          handover.active()
              + " is active"
              + (slot == 0 ? "" : " in slot " + slot)
              + (to.isEmpty() ? " again" : ", not " + to)
              + "; see why: baton history "
              + group);
    }
  }
}
