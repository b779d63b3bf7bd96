package io.baton.agent.internal.protocol;

import java.util.function.Consumer;

/**
 * The callback and the tasks that run under a lease.
 *
 * @param interruption interrupts the work
 */
record LeaseWork(LeaseLifecycle lease, Consumer<CoreEffects> interruption)
    implements OverrunEscalation.Work {
  /** Returns the work to escalate against once the lease has ended, which makes the stop forced. */
  static LeaseWork afterEndOf(LeaseLifecycle lease) {
    return new LeaseWork(
        lease,
        effects -> {
          lease.markForced(OverrunEscalation.OVERRUN_REASON);
          effects.interrupt(lease);
        });
  }

  @Override
  public void interrupt(CoreEffects effects) {
    interruption.accept(effects);
  }

  @Override
  public void onStuck(CoreEffects effects) {
    effects.runEmergencyHook(lease);
  }

  @Override
  public void halt(CoreEffects effects) {
    effects.halt(lease);
  }
}
