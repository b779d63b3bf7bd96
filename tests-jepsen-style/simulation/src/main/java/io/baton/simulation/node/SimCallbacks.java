package io.baton.simulation.node;

import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.run.core.Outcome;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.supervised.SimSupervisor;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the callbacks of one membership, which run one at a time. A callback takes a random
 * time, can fail, and usually responds to an interrupt. As in the real runtime, {@code onPassive}
 * does not return before the tasks in flight have finished.
 */
final class SimCallbacks {
  private final SimulatedCluster cluster;
  private final SimWork work;
  private final Consumer<Runnable> process;
  private final Listener listener;
  private @Nullable RunningCall running;
  private @Nullable Runnable afterTasks;
  private CallbackSteps steps = CallbackSteps.NONE;
  private @Nullable SimSupervisor supervisor;
  private boolean serviceReturned;
  private long calls;

  private record RunningCall(List<LeaseLifecycle> lifecycles, CallbackType type, long number) {}

  /** Receives the result of each callback. A call is identified by its first lease. */
  interface Listener {
    /** Reports that a callback has returned. The error is null on success. */
    void returned(LeaseLifecycle first, CallbackType type, @Nullable String error);

    /** Reports that {@code onPassive} threw a {@code ForcedStopException}. */
    void stoppedByForce(LeaseLifecycle first);

    /** Reports that {@code onAssigned} has turned to the next slot of its list. */
    void turnedToSlot();
  }

  /**
   * Creates an instance with no callback running.
   *
   * @param process runs an action in the agent's process, as soon as that is not paused
   */
  SimCallbacks(
      SimulatedCluster cluster, SimWork work, Consumer<Runnable> process, Listener listener) {
    this.cluster = cluster;
    this.work = work;
    this.process = process;
    this.listener = listener;
  }

  void surroundWith(CallbackSteps runtimeSteps) {
    steps = runtimeSteps;
  }

  /** Lets a supervisor take the place of the service. */
  void forwardTo(SimSupervisor batonRun) {
    supervisor = batonRun;
  }

  void begin(List<LeaseLifecycle> lifecycles, CallbackType type) {
    RunningCall call = new RunningCall(List.copyOf(lifecycles), type, ++calls);
    running = call;
    serviceReturned = false;
    steps.before(
        lifecycles.get(0),
        type,
        error -> {
          if (supervisor != null) {
            callSupervisor(supervisor, call);
          } else if (error == null) {
            callService(call);
          } else {
            end(call, error);
          }
        });
  }

  private void callSupervisor(SimSupervisor batonRun, RunningCall call) {
    LeaseLifecycle lease = call.lifecycles.get(0);
    Consumer<Outcome> reply =
        outcome ->
            process.accept(() -> {
              if (call.equals(running)) {
                boolean forced =
                    call.type == CallbackType.ON_PASSIVE && outcome.kind() == Outcome.Kind.KILLED;
                finish(call, outcome.isDone() || forced ? null : outcome.text(), forced);
              }
            });
    if (call.type == CallbackType.ON_ACTIVE) {
      batonRun.onActive(lease, reply);
    } else {
      work.beginSupervisedStop(lease);
      batonRun.onPassive(lease, Objects.requireNonNull(lease.cause()), reply);
    }
  }

  private void callService(RunningCall call) {
    boolean starts = call.type == CallbackType.ON_ACTIVE;
    if (starts && cluster.badSlots().affect(call.lifecycles.get(0))) {
      open(call, 0);
      return;
    }
    boolean fails =
        starts ? cluster.faults().shouldFailCallback() : work.stopThrows(call.lifecycles.get(0));
    long nanos = starts ? cluster.faults().callbackNanos() : work.beginStop(call.lifecycles);
    cluster.scheduler().after(nanos, () -> end(call, fails ? "simulated" : null));
  }

  /** Opens the slots of a call in turn, and fails at a bad one. */
  private void open(RunningCall call, int index) {
    if (!call.equals(running)) {
      return;
    } else if (index == call.lifecycles.size()) {
      end(call, null);
      return;
    }
    BadSlots slots = cluster.badSlots();
    int slot = call.lifecycles.get(index).slot();
    listener.turnedToSlot();
    Runnable opened =
        () -> {
          if (slots.isBad(slot)) {
            slots.invariant().onBadSlot(call.lifecycles.size() == 1);
            end(call, "bad slot");
          } else {
            open(call, index + 1);
          }
        };
    cluster.scheduler().after(slots.openNanos(slot), () -> process.accept(opened));
  }

  /** Interrupts the lease's callback, or a graceful stop that the lease is waiting for. */
  void interrupt(LeaseLifecycle lifecycle) {
    RunningCall call = running;
    if (call == null
        || !(call.lifecycles.contains(lifecycle) || call.lifecycles.get(0).isReleaseRequested())) {
      return;
    }
    if (call.type == CallbackType.ON_PASSIVE) {
      call.lifecycles.forEach(work::interrupted);
    }
    call.lifecycles.forEach(work::interruptTask);
    steps.interrupt();
    if (supervisor != null && call.type == CallbackType.ON_PASSIVE) {
      supervisor.onPassiveInterrupted();
    } else if (supervisor != null || cluster.random().nextInt(5) != 0) {
      cluster.scheduler().after(SimScheduler.MILLI, () -> end(call, "interrupted"));
    }
  }

  void taskReturned() {
    Runnable waiting = afterTasks;
    afterTasks = null;
    if (waiting != null) {
      waiting.run();
    }
  }

  boolean isStarting(LeaseLifecycle lifecycle) {
    RunningCall call = running;
    return call != null
        && call.type == CallbackType.ON_ACTIVE
        && call.lifecycles.contains(lifecycle);
  }

  private void end(RunningCall call, @Nullable String error) {
    process.accept(() -> {
      if (!call.equals(running) || serviceReturned) {
        return;
      }
      boolean stops = call.type == CallbackType.ON_PASSIVE;
      if (stops && call.lifecycles.stream().anyMatch(work::hasTask)) {
        afterTasks = () -> end(call, error);
        return;
      }
      serviceReturned = true;
      boolean forced = stops && error == null && work.stopsByForce();
      steps.after(
          call.lifecycles.get(0),
          call.type,
          error == null && !forced,
          stepError -> finish(call, error != null ? error : stepError, forced));
    });
  }

  private void finish(RunningCall call, @Nullable String error, boolean forced) {
    running = null;
    if (call.type == CallbackType.ON_PASSIVE && (error == null || forced)) {
      work.endStop(call.lifecycles, !forced);
    } else if (call.type == CallbackType.ON_PASSIVE) {
      work.failStop(call.lifecycles);
    }
    if (forced) {
      listener.stoppedByForce(call.lifecycles.get(0));
    } else {
      listener.returned(call.lifecycles.get(0), call.type, error);
    }
  }
}
