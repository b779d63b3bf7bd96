package io.baton.simulation.node;

import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The callbacks of one process, one at a time: they take their time, fail, and most of them mind an
 * interrupt. As in the real runtime, onPassive does not return before the tasks in flight have.
 */
final class SimCallbacks {
  private final SimulatedCluster world;
  private final SimWork work;
  private final Consumer<Runnable> process;
  private final Listener listener;
  private @Nullable Running running;
  private @Nullable Runnable afterTasks;
  private long calls;

  private record Running(List<LeaseLifecycle> tenures, CallbackType which, long number) {}

  /** Is told how one ended; a call goes by its first tenure. */
  interface Listener {
    /** With an error, or without. */
    void returned(LeaseLifecycle first, CallbackType which, @Nullable String error);

    /** onPassive threw a {@code ForcedStopException}. */
    void stoppedByForce(LeaseLifecycle first);
  }

  /**
   * None yet.
   *
   * @param process does something as that process, when it runs
   */
  SimCallbacks(
      SimulatedCluster world, SimWork work, Consumer<Runnable> process, Listener listener) {
    this.world = world;
    this.work = work;
    this.process = process;
    this.listener = listener;
  }

  void begin(List<LeaseLifecycle> tenures, CallbackType which) {
    Running call = new Running(List.copyOf(tenures), which, ++calls);
    running = call;
    boolean starts = which == CallbackType.ON_ACTIVE;
    boolean fails = starts && world.faults().callbackFails();
    long nanos = starts ? world.faults().callbackNanos() : work.beginStop(tenures);
    world.scheduler().after(nanos, () -> end(call, fails ? "simulated" : null));
  }

  /** Interrupts the tenure's call, or a graceful stop that the tenure is waiting for. */
  void interrupt(LeaseLifecycle tenure) {
    Running call = running;
    if (call == null
        || !(call.tenures.contains(tenure) || call.tenures.get(0).isReleaseRequested())) {
      return;
    }
    if (call.which == CallbackType.ON_PASSIVE) {
      call.tenures.forEach(work::interrupted);
    }
    call.tenures.forEach(work::interruptTask);
    if (world.random().nextInt(5) != 0) {
      world.scheduler().after(SimScheduler.MILLI, () -> end(call, "interrupted"));
    }
  }

  void taskReturned() {
    Runnable waiting = afterTasks;
    afterTasks = null;
    if (waiting != null) {
      waiting.run();
    }
  }

  boolean isStarting(LeaseLifecycle tenure) {
    Running call = running;
    return call != null && call.which == CallbackType.ON_ACTIVE && call.tenures.contains(tenure);
  }

  private void end(Running call, @Nullable String error) {
    process.accept(
        () -> {
          if (!call.equals(running)) {
            return;
          }
          if (call.which == CallbackType.ON_ACTIVE) {
            running = null;
            listener.returned(call.tenures.get(0), call.which, error);
          } else if (call.tenures.stream().anyMatch(work::hasTask)) {
            afterTasks = () -> end(call, error);
          } else {
            running = null;
            stopped(call.tenures, error);
          }
        });
  }

  private void stopped(List<LeaseLifecycle> tenures, @Nullable String error) {
    boolean forced = error == null && work.stopsByForce();
    work.endStop(tenures, error == null && !forced);
    if (forced) {
      listener.stoppedByForce(tenures.get(0));
    } else {
      listener.returned(tenures.get(0), CallbackType.ON_PASSIVE, error);
    }
  }
}
