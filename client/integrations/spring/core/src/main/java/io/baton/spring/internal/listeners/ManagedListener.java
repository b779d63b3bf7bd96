package io.baton.spring.internal.listeners;

import io.baton.agent.Lease;
import io.baton.spring.internal.AsyncMethods;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a message listener container or a lifecycle bean that Baton can start and stop. It records
 * the group whose role the listener follows, and the listener's latest {@link ContainerRun}. A
 * listener that is not assigned to a group runs on every instance. Thread-safe.
 */
final class ManagedListener {
  private final String id;
  private final ListenerContainer container;
  private final AtomicReference<ContainerRun> run;
  private volatile @Nullable GroupListeners group;
  private volatile boolean onEveryInstance;

  ManagedListener(String id, ListenerContainer container) {
    this.id = id;
    this.container = container;
    this.run = new AtomicReference<>(new ContainerRun(container, null));
  }

  String id() {
    return id;
  }

  ListenerContainer container() {
    return container;
  }

  /** Returns whether Baton intercepts the individual deliveries. */
  boolean isIntercepted() {
    return !(container instanceof ListenerContainer.Plain);
  }

  /** Returns the group that the listener runs for, or null if it runs on every instance. */
  @Nullable GroupListeners group() {
    return group;
  }

  /** Declares that every instance gets its own copy of this listener's messages. */
  void runOnEveryInstance() {
    onEveryInstance = true;
  }

  boolean isOnEveryInstance() {
    return onEveryInstance && group == null;
  }

  /** Makes the listener follow a group's role, unless it has a group already. */
  synchronized void assign(GroupListeners newGroup) {
    if (group == null) {
      container.prepareForHandovers();
      group = newGroup;
    }
  }

  /** Returns the first reason why a message could be lost at a handover. */
  Optional<ListenerContainer.Hazard> hazard() {
    return container.handlerMethods().stream()
        .filter(AsyncMethods::isAsynchronous)
        .findFirst()
        .map(method ->
            new ListenerContainer.Hazard(
                "its method "
                    + method.getName()
                    + " is asynchronous, so a handover could not wait for the message",
                "Finish the work before the method returns: remove @Async, suspend, or the"
                    + " Future or reactive return type."))
        .or(container::hazard);
  }

  ContainerRun currentRun() {
    return Objects.requireNonNull(run.get());
  }

  /** Waits for the previous run to end, and admits deliveries under the lease from then on. */
  ContainerRun beginRun(Lease lease) {
    ContainerRun next = new ContainerRun(container, lease);
    ContainerRun previous;
    do {
      previous = stop();
      previous.awaitStopped();
    } while (!run.compareAndSet(previous, next));
    return next;
  }

  /**
   * Requests that the container stop, even if other code started it. Returns the run to wait for.
   */
  ContainerRun stop() {
    ContainerRun current =
        run.updateAndGet(last -> last.wasRestarted() ? new ContainerRun(container, null) : last);
    current.stop();
    return current;
  }
}
