package io.baton.spring.internal.listeners;

import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.Invocations;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.AcknowledgingConsumerAwareMessageListener;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.BatchAcknowledgingConsumerAwareMessageListener;
import org.springframework.kafka.listener.BatchAcknowledgingMessageListener;
import org.springframework.kafka.listener.BatchConsumerAwareMessageListener;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConsumerAwareMessageListener;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AssignmentCommitOption;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;
import org.springframework.kafka.listener.adapter.KafkaBackoffAwareMessageListenerAdapter;
import org.springframework.kafka.listener.adapter.MessagingMessageListenerAdapter;
import org.springframework.kafka.support.TopicPartitionOffset;

/** Adapts the listener containers of Spring for Apache Kafka. */
final class KafkaContainer implements ListenerContainer {
  /**
   * The listener interfaces. The container decides how to call a listener by which of them the
   * listener implements.
   */
  private static final List<Class<?>> LISTENER_TYPES =
      List.of(
          MessageListener.class,
          AcknowledgingMessageListener.class,
          ConsumerAwareMessageListener.class,
          AcknowledgingConsumerAwareMessageListener.class,
          BatchMessageListener.class,
          BatchAcknowledgingMessageListener.class,
          BatchConsumerAwareMessageListener.class,
          BatchAcknowledgingConsumerAwareMessageListener.class,
          ConsumerSeekAware.class,
          AsyncRepliesAware.class);

  private final AbstractMessageListenerContainer<?, ?> container;
  private final ContainerProperties properties;
  private final List<Method> handlerMethods;

  KafkaContainer(SmartLifecycle container) {
    this.container = (AbstractMessageListenerContainer<?, ?>) container;
    this.properties = this.container.getContainerProperties();
    this.handlerMethods = ListenerAdapters.handlerMethods(properties.getMessageListener());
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
  public Optional<String> mainListenerId() {
    return Optional.ofNullable(container.getMainListenerId());
  }

  @Override
  public void intercept(DeliveryGate gate) {
    Object listener = properties.getMessageListener();
    if (listener == null || retriesAsynchronously(listener)) {
      return;
    }
    Object innermost = listener;
    while (innermost instanceof DelegatingMessageListener<?> outer) {
      innermost = outer.getDelegate();
    }
    if (innermost instanceof MessagingMessageListenerAdapter<?, ?> adapter
        && PrivateFields.get(adapter, "errorHandler")
            instanceof KafkaListenerErrorHandler handler) {
      PrivateFields.set(
          adapter,
          "errorHandler",
          ListenerAdapters.hideRefusalsFrom(handler, KafkaListenerErrorHandler.class, gate));
    }
    properties.setMessageListener(guarded(listener, gate));
    KafkaErrorHandling.install(container, gate);
  }

  /**
   * Returns whether the listener is asynchronous and uses retry topics. Spring Kafka 3 disables the
   * retry topics of such a listener if it is wrapped in a proxy.
   */
  private boolean retriesAsynchronously(Object listener) {
    return listener instanceof KafkaBackoffAwareMessageListenerAdapter
        && handlerMethods.stream().anyMatch(AsyncMethods::isAsynchronous);
  }

  private static Object guarded(Object listener, DeliveryGate gate) {
    List<Class<?>> types = new ArrayList<>(List.of(DelegatingMessageListener.class));
    LISTENER_TYPES.stream().filter(type -> type.isInstance(listener)).forEach(types::add);
    MethodInterceptor interceptor =
        call ->
            switch (call.getMethod().getName()) {
              case "getDelegate" -> listener;
              case "onMessage" -> {
                gate.deliver(() -> Invocations.proceed(call));
                yield null;
              }
              default -> forward(call, listener);
            };
    return ListenerAdapters.proxy(listener, interceptor, types);
  }

  /**
   * Forwards a call to the listener, or runs the interface's default method if the listener does
   * not implement that interface. Spring Kafka 4 adds such default methods to
   * DelegatingMessageListener.
   */
  private static @Nullable Object forward(MethodInvocation call, Object listener) throws Throwable {
    Method method = call.getMethod();
    if (method.getDeclaringClass().isInstance(listener)) {
      return call.proceed();
    }
    Object proxy = ((ProxyMethodInvocation) call).getProxy();
    return InvocationHandler.invokeDefault(proxy, method, call.getArguments());
  }

  /**
   * Makes the container stop after the current record, instead of after the whole poll. This is not
   * done if {@code fixTxOffsets} is set, because the container would then commit the end offset of
   * the abandoned poll. In that case the gate refuses the next record, which rewinds the consumer.
   */
  @Override
  public void prepareForHandovers() {
    properties.setStopImmediate(!properties.isFixTxOffsets());
  }

  @Override
  public boolean acceptsWhileStopping() {
    return false;
  }

  @Override
  public Optional<Hazard> hazard() {
    if (Boolean.parseBoolean(consumerSetting(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false"))) {
      return Hazard.of(
          "enable.auto.commit is true, so Kafka would commit records that were not processed",
          "Remove spring.kafka.consumer.enable-auto-commit, or set it to false.");
    }
    if (container.getGroupId() == null) {
      return Hazard.of(
          "it has no consumer group, so a successor would not know where to continue",
          "Set spring.kafka.consumer.group-id, or groupId on the listener.");
    }
    TopicPartitionOffset[] partitions = properties.getTopicPartitions();
    if (partitions != null && Stream.of(partitions).anyMatch(KafkaContainer::skipsAhead)) {
      return Hazard.of(
          "it seeks forward at every start, so a successor would skip records",
          "Remove the initial offset or seek position from the listener's partitions.");
    }
    if (properties.getAssignmentCommitOption() == AssignmentCommitOption.NEVER
        && consumerSetting(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest").equals("latest")) {
      return Hazard.of(
          "its assignmentCommitOption is NEVER, so a successor could start at the latest record",
          "Use the default option, or set spring.kafka.consumer.auto-offset-reset=earliest.");
    }
    return Optional.empty();
  }

  private static boolean skipsAhead(@Nullable TopicPartitionOffset partition) {
    if (partition == null) {
      return false;
    }
    long offset = Objects.requireNonNullElse(partition.getOffset(), 0L);
    return partition.getPosition() == TopicPartitionOffset.SeekPosition.END
        || (partition.isRelativeToCurrent() ? offset > 0 : offset < 0);
  }

  private String consumerSetting(String key, String defaultValue) {
    Properties overrides = properties.getKafkaConsumerProperties();
    Object value = overrides.containsKey(key) ? overrides.get(key) : overrides.getProperty(key);
    if (value == null
        && PrivateFields.get(container, "consumerFactory")
            instanceof ConsumerFactory<?, ?> factory) {
      value = factory.getConfigurationProperties().get(key);
    }
    return value == null ? defaultValue : value.toString().trim();
  }
}
