package io.baton.simulation.matrix;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import java.util.List;

/** What the runtime of one member's process does for its agent's core. */
interface Service {
  void start();

  void onActive(List<LeaseLifecycle> leases);

  void onPassive(List<LeaseLifecycle> leases, Cause cause);

  void interrupt();

  /** Called every {@link QuietCluster#STEP_MILLIS}. */
  void step();
}
