package io.baton.jepsen.environment;

import io.baton.jepsen.cluster.ProcessSuspension;
import java.util.function.BooleanSupplier;

/**
 * A hold whose end is written down.
 *
 * @param held whether anybody still holds the process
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
