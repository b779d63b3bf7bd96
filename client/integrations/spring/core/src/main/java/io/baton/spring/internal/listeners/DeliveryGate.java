package io.baton.spring.internal.listeners;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.health.Work;
import io.baton.agent.internal.runtime.ScheduledCalls;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.fence.FencedException;
import io.baton.spring.internal.LeaseGuard;
import io.baton.spring.internal.listeners.DeliveryRefusedException.Signal;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Runs one listener's deliveries under the lease, and decides which of them go back to the broker.
 * Returning a message to the broker is called a refusal. The gate always stops the container before
 * a refusal, so the container neither retries the message nor acknowledges a later one.
 * Thread-safe.
 *
 * <p>If a listener has no group and a guarded method refuses one of its messages, the listener is
 * assigned to that method's group.
 */
final class DeliveryGate {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryGate.class);
  private static final int MAX_CAUSES = 100;

  /** The framework's call of the listener. */
  interface Invocation {
    void proceed() throws Exception;
  }

  private final ManagedListener listener;
  private final LeaseGuard guard;
  private final Function<String, GroupListeners> groups;
  private final AtomicBoolean reportedHazard = new AtomicBoolean();

  DeliveryGate(
      ManagedListener listener, LeaseGuard guard, Function<String, GroupListeners> groups) {
    this.listener = listener;
    this.guard = guard;
    this.groups = groups;
  }

  /**
   * Delivers one message or batch.
   *
   * @throws DeliveryRefusedException if the message must go back to the broker
   */
  void deliver(Invocation invocation) throws Exception {
    MessageDelivery delivery = MessageDelivery.begin(listener.isOnEveryInstance());
    try (delivery) {
      boolean processed;
      try {
        processed = process(invocation);
      } catch (Exception | Signal failure) {
        if (isRefusal(failure)) {
          throw refuse(failure);
        }
        throw failure;
      }
      if (!processed) {
        throw refuse(null);
      }
      if (listener.group() != null && listener.currentRun().isEnding()) {
        listener.stop();
      }
    }
  }

  /**
   * Calls the listener. Returns false if the message was not admitted, or if the lease ended during
   * processing. A normal return does not prove success in the second case, because the listener may
   * have caught the exception that reported the end of the lease.
   */
  private boolean process(Invocation invocation) throws Exception {
    if (listener.group() == null) {
      invocation.proceed();
      return true;
    }
    ContainerRun run = listener.currentRun();
    Lease lease = run.enter();
    if (lease == null) {
      return false;
    }
    boolean covered;
    try {
      guard.runUnder(lease, any -> proceedWatched(lease, invocation));
    } finally {
      covered = run.exit();
    }
    run.markProcessed();
    return covered;
  }

  private void proceedWatched(Lease lease, Invocation invocation) throws Exception {
    Work.Scope watched = Work.under(lease);
    try (watched) {
      invocation.proceed();
      ScheduledCalls.recordMessage(lease, listener.id(), null);
    } catch (Exception e) {
      ScheduledCalls.recordMessage(lease, listener.id(), e);
      throw e;
    }
  }

  /** Returns whether a failure is due to the instance's role rather than to the message. */
  boolean isRefusal(Throwable failure) {
    boolean refused = causes(failure).anyMatch(DeliveryGate::signalsRefusal);
    if (listener.group() != null) {
      return refused || listener.currentRun().isInDoubt();
    }
    return refused && MessageDelivery.lastGuardedGroup().filter(this::tryToJoin).isPresent();
  }

  private static boolean signalsRefusal(Throwable cause) {
    return cause instanceof NotActiveException
        || cause instanceof FencedException
        || cause instanceof DeliveryRefusedException
        || cause instanceof Signal;
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause).limit(MAX_CAUSES);
  }

  private boolean tryToJoin(String groupName) {
    GroupListeners group = groups.apply(groupName);
    Optional<String> obstacle =
        group.allowsLateListeners()
            ? listener.hazard().map(hazard -> hazard.problem() + ". " + hazard.fix())
            : Optional.of("the application has its own Agent bean. Use an AgentStarter instead.");
    if (obstacle.isEmpty()) {
      BackgroundLog.submit(() ->
          LOG.warn(
              "Listener \"{}\" called an @OnlyWhileActive method while this instance was not active."
                  + " From now on it runs only while the instance is active in group {}."
                  + " Add @OnlyWhileActive to the listener method, or name the listener in"
                  + " baton.listeners.on-every-instance if each instance gets its own messages.",
              listener.id(),
              groupName));
      listener.assign(group);
    } else if (reportedHazard.compareAndSet(false, true)) {
      BackgroundLog.submit(() ->
          LOG.error(
              "Listener \"{}\" called an @OnlyWhileActive method while this instance was not active."
                  + " Such messages go to its error handler and may be lost, because {}"
                  + " Also add @OnlyWhileActive to the listener method.",
              listener.id(),
              obstacle.get()));
    }
    return obstacle.isEmpty();
  }

  /** Returns whether the container was requested to stop. */
  boolean isStopping() {
    return listener.group() != null && listener.currentRun().isStopRequested();
  }

  /** Stops the container, and returns the exception that sends the message back. */
  DeliveryRefusedException refuse(@Nullable Throwable failure) {
    if (!isStopping() || listener.currentRun().wasRestarted()) {
      BackgroundLog.submit(() ->
          LOG.warn(
              "Listener \"{}\" is stopping and returns its message to the broker: {}",
              listener.id(),
              failure == null
                  ? "this instance is not active"
                  : NestedExceptionUtils.getMostSpecificCause(failure).toString()));
    }
    listener.stop();
    GroupListeners group = listener.group();
    if (group != null) {
      group.add(listener);
    }
    return new DeliveryRefusedException(listener.id(), failure);
  }
}
