package io.baton.jepsen.net;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Undoes one fault without affecting others. Further calls have no effect. Thread-safe. */
@FunctionalInterface
public interface FaultRepair {
  /** Undoes the fault, and returns when it is no longer in effect. */
  void repair();

  /** Returns a repair that runs the action at most once. */
  static FaultRepair once(Runnable action) {
    AtomicBoolean done = new AtomicBoolean();
    return () -> {
      if (done.compareAndSet(false, true)) {
        action.run();
      }
    };
  }

  /** Returns a repair that runs the given repairs in order. */
  static FaultRepair all(List<FaultRepair> repairs) {
    List<FaultRepair> each = List.copyOf(repairs);
    return () -> each.forEach(FaultRepair::repair);
  }
}
