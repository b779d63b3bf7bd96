package io.baton.spring.internal.guard;

import io.baton.spring.BecameActive;
import io.baton.spring.OnActive;
import io.baton.spring.OnlyWhileActive;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.listeners.ListenerMethods;
import io.baton.spring.internal.proxy.SelfCalls;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.Lifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/** Knows which methods are guarded, and refuses those that would also run on a passive instance. */
record GuardedMethods(Supplier<ConfiguredGroups> groups, boolean allScheduled) {
  private static final int NOT_PROXIED = Modifier.PRIVATE | Modifier.FINAL | Modifier.STATIC;

  static boolean isScheduled(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)
        || AnnotatedElementUtils.hasAnnotation(method, Schedules.class);
  }

  /** Returns the name in the method's annotation, which is empty for the default group. */
  static String groupNameOf(Method method) {
    OnlyWhileActive annotation =
        AnnotatedElementUtils.findMergedAnnotation(method, OnlyWhileActive.class);
    return annotation == null ? "" : annotation.group();
  }

  boolean isGuarded(Method method) {
    return (AnnotatedElementUtils.hasAnnotation(method, OnlyWhileActive.class)
            || (allScheduled && isScheduled(method)))
        && !AnnotatedElementUtils.hasAnnotation(method, RunOnce.class);
  }

  /**
   * Only its task can call such a method from outside, so that task is guarded, without a proxy.
   */
  static boolean isPrivateSchedule(Method method) {
    return (method.getModifiers() & NOT_PROXIED) == Modifier.PRIVATE && isScheduled(method);
  }

  /** Returns the guarded methods of a class. */
  Set<Method> of(Class<?> type) {
    ReflectionUtils.MethodFilter filter = this::isGuarded;
    return AnnotationUtils.isCandidateClass(type, OnlyWhileActive.class)
        ? MethodIntrospector.selectMethods(type, filter)
        : Set.of();
  }

  /**
   * Checks the guarded methods of a bean, and returns them.
   *
   * @param asyncIsWoven whether {@code @Async} is in AspectJ mode
   */
  Set<Method> validate(String bean, Class<?> type, boolean asyncIsWoven) {
    Set<Method> methods = of(type);
    if (!methods.isEmpty()) {
      SelfCalls calls = new SelfCalls(type);
      for (Method method : methods) {
        validateDeclaration(method, type);
        validateThreads(method, asyncIsWoven);
        validateCallers(method, bean, calls);
      }
    }
    return methods;
  }

  private void validateDeclaration(Method method, Class<?> type) {
    int modifiers = method.getModifiers();
    if ((modifiers & NOT_PROXIED) != 0 && !isPrivateSchedule(method)) {
      throw new ConfigurationException(
          method.toString(),
          "is private, final or static, so a proxy cannot keep it from running on a standby",
          "Remove that modifier.");
    }
    if ((modifiers & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE)) == 0
        && !method.getDeclaringClass().getPackageName().equals(type.getPackageName())) {
      throw new ConfigurationException(
          method.toString(),
          "is not visible in the package of "
              + type.getName()
              + ", so a proxy cannot keep it from running on a standby",
          "Make it protected or public.");
    }
    if (isRunnerMethod(method, type, CommandLineRunner.class, String[].class)
        || isRunnerMethod(method, type, ApplicationRunner.class, ApplicationArguments.class)) {
      throw new ConfigurationException(
          method.toString(),
          "is called once during startup, before the instance can be active, so it would never run",
          "Use an @OnActive method, or let the runner call GroupHandle.runWhileActive.");
    }
    if (!groupNameOf(method).isEmpty()) {
      groupOf(method);
    }
  }

  private static boolean isRunnerMethod(
      Method method, Class<?> type, Class<?> runner, Class<?> parameter) {
    return runner.isAssignableFrom(type)
        && method.getName().equals("run")
        && List.of(method.getParameterTypes()).equals(List.of(parameter));
  }

  private static void validateThreads(Method method, boolean asyncIsWoven) {
    if (AsyncMethods.canOutliveGuard(method)) {
      throw new ConfigurationException(
          method.toString(),
          "can return before its work is done, so a handover could not wait for that work",
          "Make it a blocking method. It may return a Future only if it is also @Async.");
    }
    if (asyncIsWoven
        && method.getReturnType() == void.class
        && AsyncMethods.hasAsyncAnnotation(method)) {
      throw new ConfigurationException(
          method.toString(),
          "is @Async in AspectJ mode, which switches threads behind the guard",
          "Call the guarded method from an @Async method of another bean.");
    }
  }

  private void validateCallers(Method method, String bean, SelfCalls calls) {
    boolean guardsRegisteredTasks =
        allScheduled
            && (groupNameOf(method).isEmpty()
                || groupOf(method).equals(groups.get().defaultGroup()));
    Set<String> callers =
        calls.unguardedCallersOf(
            method, caller -> followsRole(caller, bean, groupOf(method)), guardsRegisteredTasks);
    if (!callers.isEmpty()) {
      throw new ConfigurationException(
          method.toString(),
          "would run on a standby, because "
              + callers.iterator().next()
              + " calls it from within the same bean, which no proxy sees",
          "Move the method to another bean, or inject an ObjectProvider of this bean and call the"
              + " method on getObject(). A caller that runs it directly may instead be"
              + " @OnlyWhileActive itself.");
    }
  }

  private ConfiguredGroups.Membership groupOf(Method method) {
    return groups.get().named(groupNameOf(method), method);
  }

  /** Returns whether a method runs only under the group's lease, if Spring or Baton calls it. */
  private boolean followsRole(Method method, String bean, ConfiguredGroups.Membership group) {
    if (isGuarded(method)) {
      return groupOf(method).equals(group);
    }
    OnActive onActive = AnnotatedElementUtils.findMergedAnnotation(method, OnActive.class);
    if (onActive != null) {
      return groups.get().named(onActive.group(), method).equals(group);
    }
    if (List.of(method.getParameterTypes()).equals(List.of(BecameActive.class))) {
      return group.equals(groups.get().defaultGroup());
    }
    List<String> listeners = group.settings().whileActive().listeners();
    return ListenerMethods.followsRole(method, listeners)
        || (listeners.contains(bean)
            && Lifecycle.class.isAssignableFrom(method.getDeclaringClass())
            && method.getName().equals("start"));
  }
}
