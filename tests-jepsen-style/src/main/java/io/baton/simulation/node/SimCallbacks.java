package io.baton.simulation.node;

import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the callbacks of one process, which run one at a time. A callback takes a random time, can fail, and usually responds to an interrupt. As in the real runtime, {@code onPassive} does not return before the tasks in flight have finished.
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

  /**
   * Receives the result of each callback. A call is identified by its first lease.
   */
  interface Listener {
    /**
     * Reports that a callback has returned. The error is null on success.
     */
    void returned(LeaseLifecycle first, CallbackType which, @Nullable String error);

    /**
     * Reports that {@code onPassive} threw a {@code ForcedStopException}.
     */
    void stoppedByForce(LeaseLifecycle first);
  }

  /**
   * Creates an instance with no callback running.
   * @param process runs an action in the agent's process, as soon as that is not paused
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

  /**
   * Interrupts the lease's callback, or a graceful stop that the lease is waiting for.
   */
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
