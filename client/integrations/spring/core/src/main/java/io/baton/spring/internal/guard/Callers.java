package io.baton.spring.internal.guard;

import io.baton.spring.internal.RunScope;
import io.baton.spring.internal.listeners.MessageDelivery;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.scheduling.support.DelegatingErrorHandlingRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/**
 * Decides whether a passive instance may skip a call instead of throwing. A skipped call looks like
 * a success, so a consumer would acknowledge its message. Only a scheduler loses nothing, because
 * it calls on the active instance too. The caller is read from the stack, since applications create
 * schedulers that no bean reveals.
 */
final class Callers {
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private static final Set<String> SCHEDULERS =
      Set.of(
          ScheduledMethodRunnable.class.getName(),
          DelegatingErrorHandlingRunnable.class.getName(),
          "java.util.TimerThread",
          "org.quartz.core.JobRunShell");

  private static final Set<String> REPEATING =
      Set.of(
          ScheduledMethodRunnable.class.getName(),
          "org.springframework.scheduling.concurrent.ReschedulingRunnable");

  /** These frameworks also deliver messages on a scheduler's thread, if they poll for them. */
  private static final List<String> MESSAGING =
      List.of(
          "org.springframework.messaging.",
          "org.springframework.integration.",
          "org.springframework.cloud.stream.",
          "org.apache.camel.");

  private Callers() {}

  /** Returns whether the current call of the guarded method may be skipped. */
  static boolean maySkip(Method method) {
    if (RunScope.current().isPresent()) {
      return false; // No other instance repeats a job's run.
    }
    List<StackFrame> frames = STACK.walk(Stream::toList);
    Optional<StackFrame> caller = callerOf(method, frames);
    if (method.getReturnType() != void.class) {
      return caller
          .filter(frame -> frame.getDeclaringClass() == ScheduledMethodRunnable.class)
          .isPresent();
    }
    Optional<MessageDelivery> delivery = MessageDelivery.current();
    if (delivery.isPresent()) {
      return delivery.get().isOnEveryInstance();
    }
    // The caller of an asynchronous method has returned, and would not get the exception.
    return caller.filter(Callers::switchedThreads).isPresent() || isInScheduledTask(frames);
  }

  /**
   * Returns whether a schedule makes the current call, so that a failure is the member's. A task
   * that may run only once counts if it passes no arguments, since those may come from a client.
   */
  static boolean isScheduler(Method method) {
    if (RunScope.current().isPresent() || MessageDelivery.current().isPresent()) {
      return false;
    }
    List<StackFrame> frames = STACK.walk(Stream::toList);
    if (callerOf(method, frames).filter(Callers::switchedThreads).isPresent()) {
      return GuardedMethods.isScheduled(method);
    }
    return isInScheduledTask(frames)
        && (method.getParameterCount() == 0 || frames.stream().anyMatch(Callers::repeats));
  }

  private static boolean repeats(StackFrame frame) {
    return isPeriodic(frame) || REPEATING.contains(frame.getClassName());
  }

  /** Returns the nearest frame that belongs neither to the guard nor to the bean's proxies. */
  private static Optional<StackFrame> callerOf(Method method, List<StackFrame> frames) {
    return frames.stream()
        .filter(frame -> switchedThreads(frame) || !isProxy(frame, method))
        .findFirst();
  }

  private static boolean isProxy(StackFrame frame, Method method) {
    Class<?> type = frame.getDeclaringClass();
    return (SpringProxy.class.isAssignableFrom(type)
            && frame.getMethodName().equals(method.getName()))
        || type == Callers.class
        || Advice.class.isAssignableFrom(type)
        || type.getName().startsWith("org.springframework.aop.");
  }

  private static boolean switchedThreads(StackFrame frame) {
    return frame.getDeclaringClass() == AsyncExecutionInterceptor.class;
  }

  private static boolean isInScheduledTask(List<StackFrame> frames) {
    boolean async = frames.stream().anyMatch(Callers::switchedThreads);
    for (StackFrame frame : frames) {
      if (MESSAGING.stream().anyMatch(frame.getClassName()::startsWith)) {
        return false;
      }
      if (SCHEDULERS.contains(frame.getClassName())
          || isPeriodic(frame)
          || (async && isScheduledMethod(frame))) {
        return true;
      }
    }
    return false;
  }

  /** Libraries also use a {@code ScheduledExecutorService} for tasks that run once, at once. */
  private static boolean isPeriodic(StackFrame frame) {
    return frame.getDeclaringClass() == FutureTask.class
        && frame.getMethodName().equals("runAndReset");
  }

  private static boolean isScheduledMethod(StackFrame frame) {
    Method method = ReflectionUtils.findMethod(frame.getDeclaringClass(), frame.getMethodName());
    return method != null && GuardedMethods.isScheduled(method);
  }
}
