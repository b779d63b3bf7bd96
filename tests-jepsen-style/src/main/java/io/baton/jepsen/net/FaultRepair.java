package io.baton.jepsen.net;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Takes back one fault, and no other; a second time it does nothing. Any thread. */
@FunctionalInterface
public interface FaultRepair {
  /** Returns when the fault is over. */
  void repair();

  /** Does that once. */
  static FaultRepair once(Runnable action) {
    AtomicBoolean done = new AtomicBoolean();
    return () -> {
      if (done.compareAndSet(false, true)) {
        action.run();
      }
    };
  }

  /** All of these, one after the other. */
  static FaultRepair all(List<FaultRepair> repairs) {
    List<FaultRepair> each = List.copyOf(repairs);
    return () -> each.forEach(FaultRepair::repair);
  }
}
