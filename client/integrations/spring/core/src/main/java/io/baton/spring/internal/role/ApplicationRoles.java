package io.baton.spring.internal.role;

import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.spring.OnActive;
import io.baton.spring.OnPassive;
import io.baton.spring.PerSlot;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.GuardedWork;
import io.baton.spring.internal.LeaseGuard;
import io.baton.spring.internal.SafeCallbacks;
import io.baton.spring.internal.TransactionFencing;
import io.baton.spring.internal.listeners.GroupListeners;
import io.baton.spring.internal.role.RoleMethods.RoleMethod;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Holds the role listener of each group. It starts in the earliest lifecycle phase, so it finds the
 * role methods and message listeners before any listener has received a message.
 */
public final class ApplicationRoles implements SmartLifecycle, GuardedWork, AutoCloseable {
  /** The listener of a sharded group, which has no role. */
  private static final RoleListener NO_ROLE =
      new RoleListener() {
        @Override
        public void onActive(Lease lease) {}

        @Override
        public void onPassive(Cause cause) {}
      };

  private final ConfiguredGroups groups;
  private final RoleUsage usage;
  private final ConfigurableListableBeanFactory beans;
  private final Map<String, GroupRole> roles = new LinkedHashMap<>();
  private final Map<String, GroupSlots> slots = new LinkedHashMap<>();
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
      if (each.settings().sharded()) {
        slots.put(each.group(), new GroupSlots(fencing));
      }
    }
  }

  /** Returns the listener of a group, which the caller must register with the agent. */
  public RoleListener attach(String group) {
    attached.add(group);
    return slots.containsKey(group) ? NO_ROLE : role(group);
  }

  /** Returns the task of a sharded group's slots, which the caller must register with the agent. */
  public Optional<ActiveTask> slotTask(String group) {
    return Optional.ofNullable(slots.get(group));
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

  /** Ends the work of a bean that a refresh is about to destroy. The instance keeps its leases. */
  private void beforeRefresh(String bean) {
    slots.values().forEach(each -> each.beforeRefresh(bean));
    roles.forEach((group, role) ->
        role.activeBeans()
            .filter(active -> active.markRefreshed(bean))
            .ifPresent(active -> changeRoleWork(group, lease -> active.stop(bean))));
  }

  /** Starts the work of the beans that a refresh has replaced. */
  void afterRefresh() {
    slots.values().forEach(GroupSlots::afterRefresh);
    roles.forEach((group, role) ->
        role.activeBeans()
            .filter(ActiveBeans::anyRefreshed)
            .ifPresent(active -> changeRoleWork(group, active::restartRefreshed)));
  }

  /** Runs role methods as guarded work, so that a demotion does not overlap with them. */
  private void changeRoleWork(String group, Consumer<Lease> change) {
    if (role(group).prepared().isPresent()
        && !SafeCallbacks.runAndLogFailure(
            () -> beans.getBean(LeaseGuard.class).runIfActive(group, change::accept))) {
      beans.getBean(Agent.class).group(group).fail("a role method failed during a refresh");
    }
  }

  @Override
  public void start() {
    List<RoleMethod> onActive = RoleMethods.find(OnActive.class, Lease.class, groups, beans);
    List<RoleMethod> onPassive = RoleMethods.find(OnPassive.class, Cause.class, groups, beans);
    List<RoleMethod> perSlot = RoleMethods.find(PerSlot.class, Lease.class, groups, beans);
    beans
        .getBean(RoleBeans.class)
        .register(
            Stream.of(onActive, onPassive, perSlot).flatMap(List::stream).toList(),
            this::beforeRefresh);
    boolean anyParticipant = !perSlot.isEmpty();
    for (ConfiguredGroups.Membership each : groups.all()) {
      GroupRole.Participants participants =
          new GroupRole.Participants(
              ofGroup(onActive, each), ofGroup(onPassive, each), GroupListeners.of(each, beans));
      List<RoleMethod> slotMethods = ofGroup(perSlot, each);
      setSlotMethod(each, slotMethods, !participants.isEmpty() || usage.existsIn(each));
      if (!(participants.isEmpty() && slotMethods.isEmpty()) && !attached.contains(each.group())) {
        throw new ConfigurationException(
            "The application's own Agent bean",
            slotMethods.isEmpty()
                ? "would never call @OnActive methods or start listeners"
                : "would never call the @PerSlot method",
            "Remove that bean, and declare an AgentStarter instead.");
      }
      if (attached.contains(each.group())) {
        participants.listeners().allowLateListeners(this::keepJvmAlive);
      }
      anyParticipant |= !participants.isEmpty();
      // A SchedulingConfigurer registers its tasks after this method has returned.
      role(each.group()).setParticipants(participants, () -> usage.existsIn(each));
    }
    if (anyParticipant) {
      keepJvmAlive();
    }
    started = true;
  }

  private static boolean isTransactional(Method method) {
    return Stream.<AnnotatedElement>of(method, method.getDeclaringClass())
        .map(each -> MergedAnnotations.from(each, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY))
        .anyMatch(found ->
            found.isPresent("org.springframework.transaction.annotation.Transactional")
                || found.isPresent("jakarta.transaction.Transactional"));
  }

  private void setSlotMethod(
      ConfiguredGroups.Membership membership, List<RoleMethod> methods, boolean hasRoleWork) {
    String property = membership.prefix() + ".sharded";
    GroupSlots group = slots.get(membership.group());
    if (group == null && !methods.isEmpty()) {
      throw new ConfigurationException(
          methods.get(0).method().toString(),
          "serves the slots of group " + membership.group() + ", which is not declared as sharded",
          "Set " + property + "=true.");
    } else if (methods.size() > 1) {
      throw new ConfigurationException(
          methods.get(1).method().toString(),
          "is a second @PerSlot method for group " + membership.group(),
          "Keep one, and let it do both jobs, or use another group.");
    } else if (!methods.isEmpty() && isTransactional(methods.get(0).method())) {
      throw new ConfigurationException(
          methods.get(0).method().toString(),
          "is a transactional @PerSlot method, which would not commit until its slot moves",
          "Move @Transactional to the methods of another bean that it calls.");
    } else if (group != null && hasRoleWork) {
      throw new ConfigurationException(
          property,
          "is true, but group "
              + membership.group()
              + " also has work for one active instance, such as an @OnlyWhileActive method, which would run on all of them",
          "Move that work to an active-passive group under baton.groups, or use @PerSlot or OwnedSlots.");
    } else if (group != null) {
      group.setMethod(methods.isEmpty() ? null : methods.get(0));
    }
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
  public boolean hasGuardedWork() {
    return !slots.isEmpty() || roles.values().stream().anyMatch(GroupRole::hasRoleWork);
  }

  @Override
  public boolean isRunning() {
    return started;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
