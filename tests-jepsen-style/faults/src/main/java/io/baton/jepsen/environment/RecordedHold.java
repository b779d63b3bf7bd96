package io.baton.jepsen.environment;

import io.baton.jepsen.machine.ProcessSuspension;
import java.util.function.BooleanSupplier;

/**
 * A suspension that records the end of the freeze in the {@link OutageLog}.
 *
 * @param stillFrozen returns whether another suspension still keeps the process frozen
 */
record RecordedHold(
    ProcessSuspension delegate, BooleanSupplier stillFrozen, OutageLog outages, String host)
    implements ProcessSuspension {
  @Override
  public void release() {
    delegate.release();
    if (!stillFrozen.getAsBoolean()) {
      outages.recordThaw(host);
    }
  }

  @Override
  public boolean runWhileFrozen(Runnable action) {
    return delegate.runWhileFrozen(action);
  }
}
