package io.baton.spring.internal.listeners;

import io.baton.spring.internal.Invocations;
import io.baton.spring.internal.listeners.DeliveryRefusedException.Signal;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.amqp.rabbit.listener.api.RabbitListenerErrorHandler;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Puts the gate in front of a RabbitMQ container's advice chain, and carries refusals past the
 * application's advices. A retry advice would otherwise count a refusal as a failed attempt, and
 * finally reject or republish the message.
 */
record RabbitAdviceChain(DeliveryGate gate) {
  private static final ThreadLocal<Throwable> HIDDEN_REFUSAL = new ThreadLocal<>();

  /**
   * Returns the error handler for a listener with {@code returnExceptions} but no handler of its
   * own. Such a listener would send a refusal to the caller as its reply, and acknowledge the
   * request.
   */
  static RabbitListenerErrorHandler rethrowingErrorHandler() {
    return (amqpMessage, channel, message, failure) -> {
      throw failure.getCause() instanceof Exception cause ? cause : failure;
    };
  }

  Advice[] around(Advice[] advices) {
    List<Advice> chain = new ArrayList<>();
    chain.add((MethodInterceptor) this::deliver);
    for (Advice advice : advices) {
      if (advice instanceof TransactionInterceptor) {
        chain.add(advice); // This advice must see the refusal to roll back.
      } else {
        chain.add((MethodInterceptor) this::rethrowRefusal);
        chain.add(advice);
        chain.add((MethodInterceptor) this::hideRefusal);
      }
    }
    return chain.toArray(Advice[]::new);
  }

  /**
   * Delivers a message through the gate, and requeues it if it is refused. The requeue exception
   * has no cause, because the container searches the causes for exceptions that request a different
   * handling.
   */
  @SuppressWarnings("UnusedException")
  private @Nullable Object deliver(MethodInvocation call) throws Throwable {
    try {
      gate.deliver(() -> Invocations.proceed(call));
      return null;
    } catch (DeliveryRefusedException e) {
      throw new ImmediateRequeueAmqpException(e.getMessage());
    }
  }

  private @Nullable Object hideRefusal(MethodInvocation call) throws Throwable {
    try {
      return call.proceed();
    } catch (Exception | Signal failure) {
      if (!gate.isRefusal(failure)) {
        throw failure;
      }
      HIDDEN_REFUSAL.set(failure);
      return null;
    }
  }

  private @Nullable Object rethrowRefusal(MethodInvocation call) throws Throwable {
    HIDDEN_REFUSAL.remove(); // An error may have left one behind.
    try {
      Object result = call.proceed();
      Throwable refusal = HIDDEN_REFUSAL.get();
      if (refusal != null) {
        throw new Signal(refusal);
      }
      return result;
    } finally {
      HIDDEN_REFUSAL.remove();
    }
  }
}
