package io.baton.spring;

import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Tells the application of its role: methods, then the event, then message listeners. As the first
 * to be started it finds all of them, before a listener has had a message.
 */
final class ApplicationRole implements RoleListener, SmartLifecycle, DisposableBean {
  private static final Logger LOG = LoggerFactory.getLogger(ApplicationRole.class);

  private record Parts(
      List<RoleMethods.Found> onActive,
      List<RoleMethods.Found> onPassive,
      PausedListeners listeners) {
    boolean isEmpty() {
      return onActive.isEmpty() && onPassive.isEmpty() && listeners.isEmpty();
    }
  }

  private final ConfigurableListableBeanFactory beans;
  private final ApplicationEventPublisher events;
  private final List<String> listenerNames;
  private final CountDownLatch destroyed = new CountDownLatch(1);
  private volatile @Nullable Parts parts;
  private final List<Shift> shifts = new CopyOnWriteArrayList<>();
  private volatile @Nullable Lease prepared;
  private volatile boolean attached;

  ApplicationRole(
      ConfigurableListableBeanFactory beans,
      ApplicationEventPublisher events,
      List<String> listenerNames) {
    this.beans = beans;
    this.events = events;
    this.listenerNames = listenerNames;
  }

  /** For the agent that will call it. */
  RoleListener attach() {
    attached = true;
    return this;
  }

  @Override
  public void onActive(Lease lease) throws InterruptedException, ExecutionException {
    Parts all = parts;
    if (all == null) {
      throw new IllegalStateException("the application has not started yet");
    }
    Lease outer = CurrentLease.replace(lease);
    try {
      for (RoleMethods.Found method : all.onActive()) {
        lease.assertHeld();
        method.call(lease);
      }
      lease.assertHeld();
      events.publishEvent(new BecameActive(lease));
    } finally {
      CurrentLease.replace(outer);
    }
    prepared = lease;
    for (SmartLifecycle listener : all.listeners().all()) {
      lease.assertHeld();
      Shift shift = Shift.begin(lease, listener);
      shifts.add(shift);
      shift.awaitStart();
    }
  }

  /**
   * The lease for which the application is prepared. Its listeners have messages before the agent
   * calls it active.
   */
  Optional<Lease> prepared() {
    return Optional.ofNullable(prepared);
  }

  /** A registry that is started again starts all of its listeners, whatever they say. */
  void stopListenersUnlessActive() {
    Parts all = parts;
    if (all != null && shifts.isEmpty()) {
      all.listeners().stop();
    }
  }

  @Override
  public void onPassive(Cause cause) {
    Parts all = parts;
    if (all == null) {
      return;
    }
    prepared = null;
    shifts.forEach(Shift::end);
    shifts.clear();
    List<String> failed = new ArrayList<>();
    for (int i = all.onPassive().size() - 1; i >= 0; i--) {
      RoleMethods.Found method = all.onPassive().get(i);
      if (!goOnAfter(() -> method.call(cause))) {
        failed.add(method.bean() + "." + method.method().getName());
      }
    }
    events.publishEvent(new BecamePassive(cause));
    if (!failed.isEmpty()) {
      throw new ForcedStopException("@OnPassive failed: " + String.join(", ", failed));
    }
  }

  /** Whether it went well. What has failed to stop is no reason to leave the rest at work. */
  static boolean goOnAfter(Runnable stop) {
    try {
      stop.run();
      return true;
    } catch (RuntimeException e) {
      LOG.error("a part of the application failed to follow the role", e);
      return false;
    }
  }

  @Override
  public void start() {
    Parts found =
        new Parts(
            RoleMethods.with(OnActive.class, Lease.class, beans),
            RoleMethods.with(OnPassive.class, Cause.class, beans),
            PausedListeners.named(listenerNames, beans));
    if (!found.isEmpty()) {
      if (!attached) {
        throw new IllegalStateException(
            "an Agent bean of the application's own calls no @OnActive and starts no listener:"
                + " declare an AgentStarter instead");
      }
      keepTheJvm();
    }
    parts = found;
  }

  /** A standby may have no other thread that does. */
  private void keepTheJvm() {
    Thread keeper = new Thread(this::awaitDestruction, "baton-standby");
    keeper.setDaemon(false);
    keeper.start();
  }

  private void awaitDestruction() {
    try {
      destroyed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void destroy() {
    destroyed.countDown();
  }

  /** What it has found stays: an onPassive may be late. */
  @Override
  public void stop() {}

  @Override
  public boolean isRunning() {
    return parts != null;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
