package io.baton.spring.internal.listeners;

import io.baton.agent.Lease;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.LeaseGuard;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Starts and stops the listeners that run only while the instance is active in one group.
 * Thread-safe.
 */
public final class GroupListeners {
  private final LeaseGuard guard;

  // Guarded by this object's monitor, which is never held while waiting for a listener.
  private final Set<ManagedListener> listeners = new LinkedHashSet<>();
  private final Map<ManagedListener, ListenerRunner> runners = new HashMap<>();
  private final Map<ManagedListener, ListenerRunner> earlierRunners = new HashMap<>();
  private @Nullable Lease lease;
  private @Nullable Runnable keepJvmAlive;

  GroupListeners(LeaseGuard guard) {
    this.guard = guard;
  }

  /** Finds the group's listeners. Called before any lifecycle bean has started. */
  public static GroupListeners of(
      ConfiguredGroups.Membership group, ConfigurableListableBeanFactory beans) {
    return beans.getBean(ListenerCatalog.class).listenersOf(group.group());
  }

  /** Returns whether the group has no listeners. */
  public synchronized boolean isEmpty() {
    return listeners.isEmpty();
  }

  /**
   * Declares that the agent reports this group's role changes, so listeners may join later.
   *
   * @param keepAlive called if the first listener joins later. Once that listener is stopped, the
   *     JVM may have no other non-daemon thread
   */
  public synchronized void allowLateListeners(Runnable keepAlive) {
    keepJvmAlive = keepAlive;
  }

  synchronized boolean allowsLateListeners() {
    return keepJvmAlive != null;
  }

  /** Adds a listener unless it has already been added, and starts it if the instance is active. */
  synchronized void add(ManagedListener listener) {
    if (listeners.isEmpty() && keepJvmAlive != null) {
      keepJvmAlive.run();
    }
    if (listeners.add(listener) && lease != null) {
      runnerOf(listener, lease);
    }
  }

  /** Starts the listeners one after the other. */
  public void start(Lease granted) throws InterruptedException, ExecutionException {
    List<ManagedListener> all;
    synchronized (this) {
      lease = granted;
      all = List.copyOf(listeners);
    }
    for (ManagedListener listener : all) {
      granted.assertHeld();
      runnerOf(listener, granted).awaitStart();
    }
  }

  private synchronized ListenerRunner runnerOf(ManagedListener listener, Lease granted) {
    return runners.computeIfAbsent(
        listener,
        any -> ListenerRunner.start(granted, listener, guard, earlierRunners.remove(listener)));
  }

  /**
   * Returns when no listener can process a message any more, with the thread's interrupt status
   * cleared.
   */
  public void stop() {
    List<ListenerRunner> all;
    synchronized (this) {
      lease = null;
      all = List.copyOf(runners.values());
      earlierRunners.putAll(runners);
    }
    all.forEach(ListenerRunner::requestStop);
    all.forEach(ListenerRunner::awaitStop);
    synchronized (this) {
      runners.clear(); // last, so that a failed stop can be repeated
    }
    Thread.interrupted();
  }

  /**
   * Stops the listeners unless the instance is active. This is needed because a listener registry
   * that is restarted starts its containers regardless of the role.
   */
  public void stopUnlessActive() {
    List<ManagedListener> all;
    synchronized (this) {
      all = lease == null ? List.copyOf(listeners) : List.of();
    }
    all.stream().map(ManagedListener::stop).toList().forEach(ContainerRun::awaitStopped);
  }
}
