package io.baton.spring.internal.role;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.spring.OnActive;
import io.baton.spring.OnPassive;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.TransactionFencing;
import io.baton.spring.internal.listeners.GroupListeners;
import io.baton.spring.internal.role.RoleMethods.RoleMethod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Holds the role listener of each group. It starts in the earliest lifecycle phase, so it finds the
 * role methods and message listeners before any listener has received a message.
 */
public final class ApplicationRoles implements SmartLifecycle, AutoCloseable {
  private final ConfiguredGroups groups;
  private final RoleUsage usage;
  private final ConfigurableListableBeanFactory beans;
  private final Map<String, GroupRole> roles = new LinkedHashMap<>();
  private final Set<String> attached = ConcurrentHashMap.newKeySet();
  private final CountDownLatch destroyed = new CountDownLatch(1);
  private volatile boolean started;

  /** Creates a listener for each group. */
  public ApplicationRoles(
      ConfiguredGroups groups,
      ConfigurableApplicationContext context,
      Supplier<TransactionFencing> fencing) {
    this.groups = groups;
    this.usage = new RoleUsage(groups, context);
    this.beans = context.getBeanFactory();
    for (ConfiguredGroups.Membership each : groups.all()) {
      // The events do not name a group, so only the default group publishes them.
      ApplicationEventPublisher events = each.equals(groups.defaultGroup()) ? context : event -> {};
      roles.put(each.group(), new GroupRole(events, fencing));
    }
  }

  /** Returns the listener of a group, which the caller must register with the agent. */
  public RoleListener attach(String group) {
    attached.add(group);
    return role(group);
  }

  /** Returns the lease whose {@code @OnActive} methods have returned, until the demotion begins. */
  public Optional<Lease> preparedLease(String group) {
    return role(group).prepared();
  }

  private GroupRole role(String group) {
    return Objects.requireNonNull(roles.get(group), group);
  }

  void stopListenersUnlessActive() {
    roles.values().forEach(GroupRole::stopListenersUnlessActive);
  }

  @Override
  public void start() {
    List<RoleMethod> onActive = RoleMethods.find(OnActive.class, Lease.class, groups, beans);
    List<RoleMethod> onPassive = RoleMethods.find(OnPassive.class, Cause.class, groups, beans);
    boolean anyParticipant = false;
    for (ConfiguredGroups.Membership each : groups.all()) {
      GroupRole.Participants participants =
          new GroupRole.Participants(
              ofGroup(onActive, each), ofGroup(onPassive, each), GroupListeners.of(each, beans));
      if (!participants.isEmpty() && !attached.contains(each.group())) {
        throw new ConfigurationException(
            "The application's own Agent bean",
            "would never call @OnActive methods or start listeners",
            "Remove that bean, and declare an AgentStarter instead.");
      }
      if (attached.contains(each.group())) {
        participants.listeners().allowLateListeners(this::keepJvmAlive);
      }
      anyParticipant |= !participants.isEmpty();
      role(each.group()).setParticipants(participants, usage.existsIn(each));
    }
    if (anyParticipant) {
      keepJvmAlive();
    }
    started = true;
  }

  private static List<RoleMethod> ofGroup(
      List<RoleMethod> methods, ConfiguredGroups.Membership membership) {
    return methods.stream().filter(method -> method.group().equals(membership.group())).toList();
  }

  /**
   * Keeps the JVM from exiting. A standby whose listeners are stopped may have no other non-daemon
   * thread.
   */
  private void keepJvmAlive() {
    Thread thread = new Thread(this::awaitDestruction, "baton-standby");
    thread.setDaemon(false);
    thread.start();
  }

  private void awaitDestruction() {
    try {
      destroyed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    destroyed.countDown();
  }

  /**
   * Does nothing. The role methods and listeners stay registered, because a demotion can happen
   * after the context has stopped.
   */
  @Override
  public void stop() {}

  @Override
  public boolean isRunning() {
    return started;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
