package io.baton.spring.internal.listeners;

import io.baton.spring.internal.listeners.DeliveryRefusedException.Signal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.DeliveryAttemptAware;

/**
 * Keeps refused records away from a Kafka container's error handler and after-rollback processor,
 * which would count them as failures and finally skip or dead-letter them. The consumer is rewound
 * to the refused record instead.
 */
final class KafkaErrorHandling {
  private final DeliveryGate gate;

  private KafkaErrorHandling(DeliveryGate gate) {
    this.gate = gate;
  }

  @SuppressWarnings("unchecked")
  static void install(AbstractMessageListenerContainer<?, ?> container, DeliveryGate gate) {
    KafkaErrorHandling handling = new KafkaErrorHandling(gate);
    boolean transactional = isTransactional(container.getContainerProperties());
    CommonErrorHandler handler = container.getCommonErrorHandler();
    if (handler != null || !transactional) {
      container.setCommonErrorHandler(
          (CommonErrorHandler)
              ListenerAdapters.proxy(
                  Objects.requireNonNullElseGet(handler, DefaultErrorHandler::new),
                  handling::aroundErrorHandler,
                  List.of(CommonErrorHandler.class)));
    }
    if (transactional) {
      Object processor = container.getAfterRollbackProcessor();
      container.setAfterRollbackProcessor(
          (AfterRollbackProcessor<Object, Object>)
              ListenerAdapters.proxy(
                  processor,
                  handling::aroundRollbackProcessor,
                  processor instanceof DeliveryAttemptAware
                      ? List.of(AfterRollbackProcessor.class, DeliveryAttemptAware.class)
                      : List.of(AfterRollbackProcessor.class)));
    }
  }

  /**
   * Returns whether the container uses transactions. It avoids the getter of {@code
   * transactionManager}, which is deprecated for removal.
   */
  private static boolean isTransactional(ContainerProperties properties) {
    return properties.getKafkaAwareTransactionManager() != null
        || PrivateFields.find(properties, "transactionManager").isPresent();
  }

  private @Nullable Object aroundErrorHandler(MethodInvocation call) throws Throwable {
    return switch (call.getMethod().getName()) {
      // If this returns true, the container passes the remaining records of the poll to the
      // handler, so the consumer can be rewound to them.
      case "seeksAfterHandling" -> gate.isStopping() || Boolean.TRUE.equals(call.proceed());
      case "handleOne" -> !stopIfRefused(call) && Boolean.TRUE.equals(call.proceed());
      case "handleRemaining", "handleBatch", "handleBatchAndReturnRemaining" -> handleMany(call);
      default -> call.proceed();
    };
  }

  private @Nullable Object handleMany(MethodInvocation call) throws Throwable {
    if (!stopIfRefused(call)) {
      Object[] arguments = call.getArguments();
      if (arguments[arguments.length - 1] instanceof Runnable retry) {
        arguments[arguments.length - 1] = abortingIfRefused(retry);
      }
      try {
        return call.proceed();
      } catch (Signal refusedRetry) {
        gate.refuse(refusedRetry);
      }
    }
    rewind(call);
    // The container commits the offsets if the handler returns normally.
    throw new KafkaException(
        "Records were returned to the broker",
        KafkaException.Level.DEBUG,
        argument(call, Exception.class));
  }

  /**
   * Wraps the retry of a batch so that a refusal aborts it. An error handler would otherwise keep
   * retrying the batch, and pass it to its recoverer after the last attempt.
   */
  private Runnable abortingIfRefused(Runnable retry) {
    return () -> {
      try {
        retry.run();
      } catch (RuntimeException e) {
        if (gate.isRefusal(e)) {
          throw new Signal(e);
        }
        throw e;
      }
    };
  }

  private @Nullable Object aroundRollbackProcessor(MethodInvocation call) throws Throwable {
    if (call.getMethod().getName().startsWith("process") && stopIfRefused(call)) {
      rewind(call);
      return null;
    }
    return call.proceed();
  }

  /**
   * Stops the container if the failure is a refusal, and returns whether it is. This includes
   * failures outside the listener, such as a failed commit of a container transaction.
   */
  private boolean stopIfRefused(MethodInvocation call) {
    Exception failure = argument(call, Exception.class);
    boolean refused = gate.isRefusal(failure);
    if (refused) {
      gate.refuse(failure);
    }
    return refused;
  }

  private static void rewind(MethodInvocation call) {
    Map<TopicPartition, Long> first = new HashMap<>();
    for (Object each : argument(call, Iterable.class)) {
      ConsumerRecord<?, ?> record = (ConsumerRecord<?, ?>) each;
      first.merge(
          new TopicPartition(record.topic(), record.partition()), record.offset(), Math::min);
    }
    Consumer<?, ?> consumer = argument(call, Consumer.class);
    first.keySet().retainAll(consumer.assignment());
    first.forEach(consumer::seek);
  }

  private static <T> T argument(MethodInvocation call, Class<T> type) {
    for (Object argument : call.getArguments()) {
      if (type.isInstance(argument)) {
        return type.cast(argument);
      }
    }
    throw new IllegalStateException(call.getMethod() + " has no argument of " + type);
  }
}
