package io.baton.spring.internal.listeners;

import io.baton.spring.internal.SafeCallbacks;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Adapts one messaging framework's listener container. The default methods describe a lifecycle
 * bean that can only be started and stopped.
 */
interface ListenerContainer {
  /** A setting that could lose messages at a handover, and a sentence on how to correct it. */
  record Hazard(String problem, String fix) {
    static Optional<Hazard> of(String problem, String fix) {
      return Optional.of(new Hazard(problem, fix));
    }
  }

  /** A lifecycle bean whose deliveries, if it has any, Baton cannot intercept. */
  record Plain(SmartLifecycle lifecycle) implements ListenerContainer {}

  /** Picks the adapter by class name, because the messaging libraries are optional. */
  static ListenerContainer of(SmartLifecycle bean, ListableBeanFactory beans) {
    for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
      switch (type.getName()) {
        case "org.springframework.kafka.listener.AbstractMessageListenerContainer" -> {
          return new KafkaContainer(bean);
        }
        case "org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer" -> {
          return new RabbitContainer(bean, beans);
        }
        case "org.springframework.jms.listener.AbstractMessageListenerContainer" -> {
          return new JmsContainer(bean);
        }
        default -> {}
      }
    }
    return new Plain(bean);
  }

  SmartLifecycle lifecycle();

  /** Returns the annotated methods that receive this container's messages. */
  default List<Method> handlerMethods() {
    return List.of();
  }

  /** Returns the id of the main listener, if this is the container of a Kafka retry topic. */
  default Optional<String> mainListenerId() {
    return Optional.empty();
  }

  /** Routes every delivery through the gate. Called once, before the container first starts. */
  default void intercept(DeliveryGate gate) {}

  /** Replaces the framework defaults that are unsuitable for handovers. */
  default void prepareForHandovers() {}

  /** Returns the first setting that could lose messages. */
  default Optional<Hazard> hazard() {
    return Optional.empty();
  }

  /** Returns whether each instance is known to receive its own copy of every message. */
  default boolean isBroadcast() {
    return false;
  }

  /**
   * Returns whether the container interrupts a listener that is still running some time after a
   * stop.
   */
  default boolean interruptsOnStop() {
    return false;
  }

  /**
   * Returns whether a message that arrives during a stop should be processed rather than handed
   * back.
   */
  default boolean acceptsWhileStopping() {
    return true;
  }

  default void start() {
    lifecycle().start();
  }

  /**
   * Requests the container to stop. Adapters must support a call from a listener's own thread.
   *
   * @return whether the container has finished stopping
   */
  default BooleanSupplier stop() {
    AtomicBoolean stopped = new AtomicBoolean();
    if (!lifecycle().isRunning()
        || !SafeCallbacks.runAndLogFailure(() -> lifecycle().stop(() -> stopped.set(true)))) {
      stopped.set(true);
    }
    return stopped::get;
  }
}
