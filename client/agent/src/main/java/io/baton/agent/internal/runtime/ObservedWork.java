package io.baton.agent.internal.runtime;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.WorkFacts;
import io.baton.agent.internal.stuck.GroupWork;
import io.baton.agent.internal.stuck.ThreadStack;
import org.jspecify.annotations.Nullable;

/**
 * Tells the core what the threads of the agent's groups are doing. Called under the agent's lock.
 */
record ObservedWork(AgentGroups groups) implements WorkFacts {
  @Override
  public boolean hasTasksInFlight(LeaseLifecycle lifecycle) {
    return groupRuntime(lifecycle).lease(lifecycle).hasTasksInFlight();
  }

  @Override
  public boolean isSlotTaskRunning(LeaseLifecycle lifecycle) {
    return groupRuntime(lifecycle).awaitsOwnTasks(lifecycle);
  }

  @Override
  public boolean stopsAtDeadline(LeaseLifecycle lifecycle) {
    GroupWork work = groups.get(lifecycle.group()).work();
    return work.sawTasks() && !work.isClosed();
  }

  @Override
  public boolean opensLater(LeaseLifecycle lifecycle) {
    return groupRuntime(lifecycle).opensLater();
  }

  @Override
  public @Nullable String hangingPredecessor(LeaseLifecycle lifecycle) {
    return groups.get(lifecycle.group()).hangs().obstacleTo(lifecycle.slot());
  }

  @Override
  public String describeSlowStart(LeaseLifecycle lifecycle) {
    return groups.get(lifecycle.group()).describeSlowStart(lifecycle);
  }

  @Override
  public String locateWork(LeaseLifecycle lifecycle) {
    return groups
        .get(lifecycle.group())
        .stackOf(lifecycle)
        .map(ThreadStack::firstFrames)
        .orElse("");
  }

  @Override
  public long lastProgress(LeaseLifecycle lifecycle) {
    return groupRuntime(lifecycle).lease(lifecycle).progressAt();
  }

  @Override
  public long lastStartProgress(LeaseLifecycle lifecycle) {
    return groupRuntime(lifecycle).listener().lastStartProgress();
  }

  private GroupRuntime groupRuntime(LeaseLifecycle lifecycle) {
    return groups.get(lifecycle.group()).runtime();
  }
}
