package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.InboundMessage.Overdue;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the {@linkplain AwaitedStop stops} of one group that have outlasted {@code
 * demote-deadline}: it interrupts their work, escalates, and says where the work is. It never ends
 * a lease, so no successor starts beside that work.
 */
final class OverdueStops {
  static final String TIMED_OUT = "the work did not stop within demote-deadline";

  /**
   * What the member reports about a stop that its interrupt has not ended.
   *
   * @param blocksListener whether the callbacks of other slots would have to wait for it
   */
  record Evidence(String detail, boolean blocksListener) {
    static final Evidence NONE = new Evidence("", false);
  }

  private final CoreContext context;
  private final CallbackQueue callbacks;

  /** One lease stands for all, because there may be thousands. */
  private @Nullable LeaseLifecycle described;

  private Evidence evidence = Evidence.NONE;

  OverdueStops(CoreContext context, CallbackQueue callbacks) {
    this.context = context;
    this.callbacks = callbacks;
  }

  /** Obeys the coordinators' instruction, if there is a new one. */
  void obey(LeaseLifecycle lease, long now) {
    AwaitedStop stop = lease.stop();
    if (stop.order() == null || stop.escalation() != null || !lease.isRenewed()) {
      return;
    }
    boolean mayResume =
        stop.order() == Overdue.INTERRUPT
            && lease.isStartingOrActive()
            && context.work().hasTasksInFlight(lease);
    if (!mayResume) {
      begin(lease, now);
    } else if (!stop.areTasksInterrupted()) {
      stop.onTasksInterrupted();
      lease.markForced(TIMED_OUT);
      context.effects().interruptTasks(lease);
    }
  }

  /** Interrupts the work, which then has as long as after a revocation. */
  void begin(LeaseLifecycle lease, long now) {
    if (!lease.stop().areTasksInterrupted()) { // else onPassive has to clean up after them
      lease.requestInterrupt(TIMED_OUT);
    }
    long stopBy = now + lease.remainingToStopAt(now);
    long demoteBy = now + lease.demoteNanos();
    long margin = lease.membership().margin();
    lease.stop().escalate(new OverrunEscalation(stopBy, now, margin, demoteBy));
    onInterrupted(lease, now);
  }

  /**
   * Schedules the evidence early enough for the operator's command, which fails after one more
   * {@code demote-deadline}.
   */
  void onInterrupted(LeaseLifecycle lease, long now) {
    lease.stop().describeBy(now + lease.demoteNanos() / 4 * 3);
  }

  /** Takes the further steps that are due. */
  void escalate(LeaseLifecycle lease, long now) {
    OverrunEscalation escalation = lease.stop().escalation();
    if (!lease.isRenewed()) {
      return;
    }
    if (escalation != null) {
      lease.grace().limitTo(escalation.halfway());
      LeaseWork work = new LeaseWork(lease, effects -> interrupt(lease, effects));
      var _ = escalation.run(work, now, context.effects(), context.haltWhenStuck());
    }
    if (described == null && now >= lease.stop().describeAt()) {
      described = lease;
      evidence = new Evidence(describe(lease), callbacks.blocksOtherSlots(lease));
      context.effects().stopIsOverdue(lease);
    }
  }

  /** Leaves the callbacks of other leases alone, because this lease is still renewed. */
  private void interrupt(LeaseLifecycle lease, CoreEffects effects) {
    if (callbacks.isRunning(lease)) {
      callbacks.markStopsForced(TIMED_OUT);
      effects.interrupt(lease);
    } else {
      effects.interruptTasks(lease);
    }
  }

  private String describe(LeaseLifecycle lease) {
    String frames = context.work().locateWork(lease);
    String error = lease.stop().lastError();
    if (!frames.isEmpty()) {
      return "still running at " + frames;
    }
    return error == null ? "the stop has not completed" : "onPassive keeps failing: " + error;
  }

  /** Drops the evidence once its work has stopped, or nobody waits for it any more. */
  void refresh() {
    if (described != null && !described.isRenewed()) {
      described = null;
      evidence = Evidence.NONE;
    }
  }

  Evidence evidence() {
    return evidence;
  }

  long nextWake(LeaseLifecycle lease) {
    OverrunEscalation escalation = lease.stop().escalation();
    if (!lease.isRenewed()) {
      return NanoTimes.NEVER;
    }
    return Math.min(
        escalation == null ? NanoTimes.NEVER : escalation.nextWake(),
        described == null ? lease.stop().describeAt() : NanoTimes.NEVER);
  }
}
