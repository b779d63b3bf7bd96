package io.baton.spring.internal.listeners;

import io.baton.spring.internal.listeners.DeliveryRefusedException.Signal;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;

/** Works with the adapters that Kafka, RabbitMQ and JMS put around an annotated listener method. */
final class ListenerAdapters {
  /** The fields that lead from a container's listener to its methods, in any of the frameworks. */
  private static final List<String> PATH =
      List.of(
          "delegate",
          "handlerMethod",
          "handlerAdapter",
          "invokerHandlerMethod",
          "delegatingHandler",
          "handlers",
          "defaultHandler");

  private ListenerAdapters() {}

  /** Returns the application's methods behind a container's listener. */
  static List<Method> handlerMethods(@Nullable Object listener) {
    return Stream.ofNullable(listener).flatMap(ListenerAdapters::methodsOf).distinct().toList();
  }

  private static Stream<Method> methodsOf(Object part) {
    if (part instanceof InvocableHandlerMethod handler) {
      Class<?> type = AopProxyUtils.ultimateTargetClass(handler.getBean());
      return Stream.of(AopUtils.getMostSpecificMethod(handler.getMethod(), type));
    }
    if (part instanceof Collection<?> parts) {
      return parts.stream().flatMap(ListenerAdapters::methodsOf);
    }
    return PATH.stream()
        .flatMap(name -> PrivateFields.find(part, name).stream())
        .flatMap(ListenerAdapters::methodsOf);
  }

  /**
   * Wraps the handler that a listener annotation names in its {@code errorHandler} attribute, so
   * that the handler does not receive refused deliveries. That handler runs inside the adapter, and
   * the message counts as processed if it returns normally.
   */
  static Object hideRefusalsFrom(Object errorHandler, Class<?> type, DeliveryGate gate) {
    return proxy(
        errorHandler,
        call -> {
          for (Object argument : call.getArguments()) {
            if (argument instanceof Exception failure && gate.isRefusal(failure)) {
              throw new Signal(failure);
            }
          }
          return call.proceed();
        },
        List.of(type));
  }

  /**
   * Creates a proxy. Unlike a hand-written wrapper, a proxy also forwards the methods that only
   * newer versions of an interface have.
   */
  static Object proxy(Object target, MethodInterceptor interceptor, List<Class<?>> interfaces) {
    ProxyFactory factory = new ProxyFactory();
    factory.setTarget(target);
    interfaces.forEach(factory::addInterface);
    factory.addAdvice(interceptor);
    return factory.getProxy(interfaces.get(0).getClassLoader());
  }
}
