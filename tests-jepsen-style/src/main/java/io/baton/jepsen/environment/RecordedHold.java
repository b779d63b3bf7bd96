package io.baton.jepsen.environment;

import io.baton.jepsen.cluster.ProcessSuspension;
import java.util.function.BooleanSupplier;

/**
 * A suspension that records the end of the freeze in the {@link OutageLog}.
 *
 * @param held returns whether another suspension still keeps the process frozen
 */
record RecordedHold(ProcessSuspension hold, BooleanSupplier held, OutageLog outages, String host)
    implements ProcessSuspension {
  @Override
  public void release() {
    hold.release();
    if (!held.getAsBoolean()) {
      outages.thawed(host);
    }
  }

  @Override
  public boolean during(Runnable action) {
    return hold.during(action);
  }
}
