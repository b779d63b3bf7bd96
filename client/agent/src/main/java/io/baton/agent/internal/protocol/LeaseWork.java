package io.baton.agent.internal.protocol;

/** The callback and the tasks that run under a lease. Interrupting them makes the stop forced. */
record LeaseWork(LeaseLifecycle lease) implements OverrunEscalation.Work {
  @Override
  public void interrupt(CoreEffects effects) {
    lease.markForced(OverrunEscalation.OVERRUN_REASON);
    effects.interrupt(lease);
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
