package io.baton.simulation.matrix;

import static io.baton.simulation.matrix.QuietCluster.GROUP;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.runtime.ScheduledCalls;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.files.internal.fitness.Condition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Work in the agent's JVM. Each branch makes the calls that the agent's runtime would. */
final class JavaService implements Service {
  private static final long DEADLOCK_FOUND_MILLIS = 3_000;

  private final Machine machine;
  private final QuietAgent agent;
  private final Way way;
  private final CheckModel check;
  private final Map<LeaseLifecycle, Run> runs = new LinkedHashMap<>();
  private LeaseLifecycle starting;
  private ScheduledCalls calls;
  private long deadlockedMillis;

  JavaService(Machine machine, QuietAgent agent) {
    this.machine = machine;
    this.agent = agent;
    this.way = machine.way;
    this.check = new CheckModel(machine, agent);
  }

  @Override
  public void start() {
    if (way == Way.TASK || way == Way.SLOTS) {
      long nanos = DurationVariable.SETTLE_TIME.defaultValue().toNanos();
      agent.drive((core, now) -> core.requireSettling(now, GROUP, nanos, false));
    }
    check.publish();
  }

  @Override
  public void onActive(List<LeaseLifecycle> leases) {
    for (LeaseLifecycle lease : leases) {
      Run run = machine.launch(lease.slot());
      run.active = true;
      runs.put(lease, run);
    }
    LeaseLifecycle first = leases.getFirst();
    if (way == Way.LISTENER) {
      starting = first;
      return;
    }
    String key = ConditionTable.keyOfLease(first.epoch());
    calls =
        new ScheduledCalls(() ->
            agent.drive((core, now) -> {
              if (!first.hasEnded()) {
                core.setConditions(now, GROUP, key, calls.conditions(false));
              }
            }));
    agent.returnFrom(CallbackType.ON_ACTIVE, first, null);
  }

  @Override
  public void onPassive(List<LeaseLifecycle> leases, Cause cause) {
    if (deadlockedMillis > 0) {
      return; // The stop waits for the work.
    }
    for (LeaseLifecycle lease : leases) {
      Run run = runs.remove(lease);
      if (run != null) {
        // Slots move for balance whenever a member has recovered.
        run.active &= way != Way.SLOTS || !lease.isReleaseRequested();
        run.onStoppedByBaton();
        run.end();
      }
    }
    agent.returnFrom(CallbackType.ON_PASSIVE, leases.getFirst(), null);
  }

  @Override
  public void interrupt() {
    endStart("interrupted");
  }

  private void endStart(String error) {
    if (starting != null) {
      agent.returnFrom(CallbackType.ON_ACTIVE, starting, error);
      starting = null;
    }
  }

  @Override
  public void step() {
    check.step();
    if (runs.values().stream().anyMatch(run -> run.hang == Run.Hang.DEADLOCK)) {
      deadlockedMillis += QuietCluster.STEP_MILLIS;
      if (deadlockedMillis == DEADLOCK_FOUND_MILLIS) {
        var hung = List.of(new Condition(Condition.Source.WORK, Condition.Kind.HUNG, "deadlock"));
        agent.drive((core, now) -> core.setConditions(now, GROUP, "watcher", hung));
      }
      return;
    }
    List.copyOf(runs.keySet()).forEach(lease -> step(lease, runs.get(lease)));
  }

  private void call(Run run) {
    try {
      calls.run(
          "call",
          null,
          _ -> {
            if (!run.works()) {
              throw new IllegalStateException("the call has failed");
            }
          });
    } catch (IllegalStateException loggedByTheScheduler) {
      run.crashed = false;
    }
  }

  private void step(LeaseLifecycle lease, Run run) {
    if (way == Way.SCHEDULED) {
      if (machine.cluster.millis() % 1_000 == 0 && lease.isValidAt(agent.nanos())) {
        call(run);
      }
    } else if (run.exit() != Run.Exit.NONE) {
      boolean thrown = run.exit() == Run.Exit.ERROR;
      runs.remove(lease).end();
      if (starting != null) {
        endStart("thrown");
      } else {
        agent.drive((core, now) -> {
          switch (way) {
            case TASK -> {
              if (thrown) {
                core.resign(now, GROUP, lease.epoch(), true, "thrown");
              } else {
                core.onTaskReturned(now, lease);
              }
            }
            case SLOTS -> core.failSlot(now, lease, "thrown");
            default -> core.fail(now, GROUP, "thrown");
          }
        });
      }
    } else if (run.isUp()) {
      endStart(machine.database ? null : "no database");
    }
  }
}
