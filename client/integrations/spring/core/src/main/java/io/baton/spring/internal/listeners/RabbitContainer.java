package io.baton.spring.internal.listeners;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.adapter.MessagingMessageListenerAdapter;
import org.springframework.amqp.rabbit.listener.api.RabbitListenerErrorHandler;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/** Adapts the simple and direct listener containers of Spring AMQP. */
final class RabbitContainer implements ListenerContainer {
  private static final long STOP_MARGIN_MILLIS = 1_000;

  private final AbstractMessageListenerContainer container;
  private final ListableBeanFactory beans;
  private final List<Method> handlerMethods;

  RabbitContainer(SmartLifecycle container, ListableBeanFactory beans) {
    this.container = (AbstractMessageListenerContainer) container;
    this.beans = beans;
    this.handlerMethods = ListenerAdapters.handlerMethods(this.container.getMessageListener());
  }

  @Override
  public SmartLifecycle lifecycle() {
    return container;
  }

  @Override
  public List<Method> handlerMethods() {
    return handlerMethods;
  }

  @Override
  public void intercept(DeliveryGate gate) {
    if (container.getMessageListener() instanceof MessagingMessageListenerAdapter adapter) {
      Object handler = PrivateFields.get(adapter, "errorHandler");
      if (handler == null && Boolean.TRUE.equals(PrivateFields.get(adapter, "returnExceptions"))) {
        handler = RabbitAdviceChain.rethrowingErrorHandler();
      }
      if (handler != null) {
        PrivateFields.set(
            adapter,
            "errorHandler",
            ListenerAdapters.hideRefusalsFrom(handler, RabbitListenerErrorHandler.class, gate));
      }
    }
    Advice[] advices =
        (Advice[]) Objects.requireNonNull(PrivateFields.get(container, "adviceChain"));
    container.setAdviceChain(new RabbitAdviceChain(gate).around(advices));
    // The chain is applied when the container initializes, which it does again after a shutdown.
    container.shutdown();
  }

  /**
   * Makes a simple container stop after the current message, instead of after all prefetched
   * messages. A direct container is handled in {@link #stop}.
   */
  @Override
  public void prepareForHandovers() {
    container.setForceStop(!isDirect());
  }

  @Override
  public boolean interruptsOnStop() {
    return true;
  }

  /**
   * Starts the container. A direct container discards its scheduler when it stops, so it must be
   * initialized again first.
   */
  @Override
  public void start() {
    if (isDirect() && !container.isRunning()) {
      container.shutdown();
    }
    container.start();
  }

  /**
   * Stops the container. With {@code forceStop}, a direct container never notices that an idle
   * consumer could stop. So its consumers are cancelled normally, and {@code stopNow} makes the
   * busy consumers close their channels after the current message, which requeues the prefetched
   * messages.
   */
  @Override
  public BooleanSupplier stop() {
    if (!isDirect() || !container.isRunning()) {
      return ListenerContainer.super.stop();
    }
    AtomicBoolean stopNow =
        (AtomicBoolean) Objects.requireNonNull(PrivateFields.get(container, "stopNow"));
    long timeoutMillis =
        (Long) Objects.requireNonNull(PrivateFields.get(container, "shutdownTimeout"));
    BooleanSupplier stopped = ListenerContainer.super.stop();
    // This must not happen earlier, because cancelling a consumer whose channel is closed would
    // open the channel again.
    stopNow.set(true);
    long begun = System.nanoTime();
    return () -> {
      // A direct container whose consumers have not started never reports that it has stopped.
      long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
      boolean done = stopped.getAsBoolean() || elapsedMillis - STOP_MARGIN_MILLIS > timeoutMillis;
      if (done) {
        stopNow.set(false);
      }
      return done;
    };
  }

  private boolean isDirect() {
    return container instanceof DirectMessageListenerContainer;
  }

  @Override
  public Optional<Hazard> hazard() {
    if (container.getAcknowledgeMode() == AcknowledgeMode.NONE) {
      return Hazard.of(
          "its acknowledge mode is NONE, so RabbitMQ discards messages before they are processed",
          "Use AUTO or MANUAL, in spring.rabbitmq.listener.*.acknowledge-mode or the listener's"
              + " ackMode.");
    }
    return queues()
        .filter(Queue::isAutoDelete)
        .findFirst()
        .flatMap(queue ->
            Hazard.of(
                "RabbitMQ deletes its auto-delete queue \""
                    + queue.getName()
                    + "\", with all messages, when the listener stops",
                "Declare a named, durable queue with autoDelete=false."));
  }

  @Override
  public boolean isBroadcast() {
    return container.getQueueNames().length > 0
        && queues().filter(Queue::isExclusive).count() == container.getQueueNames().length;
  }

  /** Returns those of the container's queues that the application declares. */
  private Stream<Queue> queues() {
    List<String> names = List.of(container.getQueueNames());
    return Stream.concat(
            beans.getBeansOfType(Queue.class, false, false).values().stream(),
            beans.getBeansOfType(Declarables.class, false, false).values().stream()
                .flatMap(declarables -> declarables.getDeclarablesByType(Queue.class).stream()))
        .filter(queue -> names.contains(queue.getActualName()));
  }
}
