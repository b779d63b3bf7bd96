package io.baton.spring.internal.listeners;

import io.baton.agent.Lease;
import io.baton.spring.internal.Groups;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/** The listeners that run only while the instance is active in one group. */
public final class GroupListeners {
  private final PausedListeners listeners;
  private final List<Shift> shifts = new CopyOnWriteArrayList<>();

  private GroupListeners(PausedListeners listeners) {
    this.listeners = listeners;
  }

  /** Finds the group's listeners. Called before any lifecycle bean has started. */
  public static GroupListeners of(Groups.Membership group, ConfigurableListableBeanFactory beans) {
    return new GroupListeners(
        PausedListeners.named(group.settings().whileActive().listeners(), beans));
  }

  /** Whether the group has no listeners. */
  public boolean isEmpty() {
    return listeners.isEmpty();
  }

  /** Starts the listeners one after the other. */
  public void start(Lease lease) throws InterruptedException, ExecutionException {
    for (SmartLifecycle listener : listeners.all()) {
      lease.assertHeld();
      Shift shift = Shift.begin(lease, listener);
      shifts.add(shift);
      shift.awaitStart();
    }
  }

  /** Returns when all listeners have stopped. */
  public void stop() {
    shifts.forEach(Shift::end);
    shifts.clear();
  }

  /** A listener registry that is restarted starts all of its listeners, whatever the role. */
  public void stopUnlessActive() {
    if (shifts.isEmpty()) {
      listeners.stop();
    }
  }
}
