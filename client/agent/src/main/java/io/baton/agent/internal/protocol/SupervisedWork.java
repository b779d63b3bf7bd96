package io.baton.agent.internal.protocol;

/**
 * Work that the agent has started under a lock or a run, and stops if that claim is lost.
 *
 * @param haltsWhenStuck whether the process is halted if the work ignores the interrupt
 * @param interrupt interrupts the work. It may block, so the core never calls it
 */
public record SupervisedWork(LockClaim claim, boolean haltsWhenStuck, Runnable interrupt) {
  @Override
  public String toString() {
    return (claim.terms().job() == null ? "lock " : "job ")
        + claim.terms().name()
        + ", epoch "
        + claim.epoch();
  }
}
