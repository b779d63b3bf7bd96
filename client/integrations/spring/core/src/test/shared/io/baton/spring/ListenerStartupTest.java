package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Cause;
import io.baton.testing.Tier;
import io.baton.testkit.FakeAgent;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.PartitionOffset;
import org.springframework.kafka.annotation.TopicPartition;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties.AssignmentCommitOption;
import org.springframework.scheduling.annotation.Async;

/** Which listener configurations stop the application's start. No container here has a broker. */
@Tag(Tier.SLOW)
final class ListenerStartupTest {
  private static final String ORDERS = "baton.while-active.listeners=orders";

  private final FakeAgent agent = new FakeAgent("reports", "a");
  private final ConcurrentKafkaListenerContainerFactory<Object, Object> kafkaFactory =
      new ConcurrentKafkaListenerContainerFactory<>();
  private final ApplicationContextRunner withoutAgent =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(BatonAutoConfiguration.class))
          .withPropertyValues("baton.group=reports");
  private ApplicationContextRunner application =
      withoutAgent.withBean(FakeAgent.class, () -> agent);

  @EnableKafka
  static class Guarded {
    @OnlyWhileActive
    @KafkaListener(
        id = "orders",
        topics = "orders",
        autoStartup = "${test.auto-startup:true}",
        properties = "${test.consumer:client.rack=a}")
    void receive(String message) {}
  }

  @EnableKafka
  static class ReturnsAFuture {
    @KafkaListener(id = "orders", topics = "orders")
    CompletableFuture<String> receive(String message) {
      return new CompletableFuture<>();
    }
  }

  @EnableKafka
  static class OnAnotherThread {
    @Async
    @OnlyWhileActive
    @KafkaListener(id = "orders", topics = "orders")
    void receive(String message) {}
  }

  @EnableKafka
  static class AssignedPartition {
    @OnlyWhileActive
    @KafkaListener(
        id = "orders",
        idIsGroup = false,
        groupId = "${test.group:}",
        topicPartitions =
            @TopicPartition(
                topic = "orders",
                partitionOffsets = @PartitionOffset(partition = "0", initialOffset = "-1")))
    void receive(String message) {}
  }

  @EnableKafka
  @KafkaListener(id = "orders", topics = "orders")
  static class TwoGroups {
    @KafkaHandler
    @OnlyWhileActive
    void receive(String message) {}

    @KafkaHandler(isDefault = true)
    @OnlyWhileActive(group = "audit")
    void receiveOther(Object message) {}
  }

  @EnableJms
  static class InAnUnknownContainer {
    @OnlyWhileActive
    @JmsListener(id = "orders", destination = "orders")
    void receive(String message) {}
  }

  private ApplicationContextRunner kafka(Class<?> listener, Map<String, Object> consumer) {
    kafkaFactory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(consumer));
    return application
        .withBean(
            "kafkaListenerContainerFactory",
            ConcurrentKafkaListenerContainerFactory.class,
            () -> kafkaFactory)
        .withBean(listener);
  }

  private ApplicationContextRunner kafka(Class<?> listener) {
    return kafka(listener, Map.of());
  }

  private ApplicationContextRunner rabbit(AcknowledgeMode mode) {
    SimpleMessageListenerContainer container =
        new SimpleMessageListenerContainer(
            unusable(org.springframework.amqp.rabbit.connection.ConnectionFactory.class));
    container.setQueueNames("incoming");
    container.setAcknowledgeMode(mode);
    return named(container);
  }

  private ApplicationContextRunner jms(Consumer<DefaultMessageListenerContainer> settings) {
    DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
    container.setConnectionFactory(unusable(ConnectionFactory.class));
    container.setDestinationName("incoming");
    settings.accept(container);
    return named(container);
  }

  private ApplicationContextRunner named(SmartLifecycle container) {
    return application
        .withBean("orders", SmartLifecycle.class, () -> container)
        .withPropertyValues(ORDERS);
  }

  private static <T> T unusable(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              throw new UnsupportedOperationException("this test has no broker");
            }));
  }

  private static void assertFails(ApplicationContextRunner runner, String... parts) {
    runner.run(context -> {
      for (String part : parts) {
        assertThat(context).getFailure().hasStackTraceContaining(part);
      }
    });
  }

  private static void assertStarts(ApplicationContextRunner runner) {
    runner.run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void kafkaAutoCommitIsRejectedWithTheListenerTheReasonAndTheFix() {
    assertFails(
        kafka(Guarded.class, Map.of("enable.auto.commit", true)),
        "Listener \"orders\" (Guarded.receive): enable.auto.commit is true",
        "Remove spring.kafka.consumer.enable-auto-commit");
  }

  @Test
  void aListenersOwnAutoCommitSettingTakesPrecedence() {
    assertFails(
        kafka(Guarded.class).withPropertyValues("test.consumer=enable.auto.commit=true"),
        "enable.auto.commit is true");
    assertStarts(
        kafka(Guarded.class, Map.of("enable.auto.commit", true))
            .withPropertyValues("test.consumer=enable.auto.commit=false"));
  }

  @Test
  void aKafkaListenerThatWouldNotContinueAtItsPredecessorsOffsetIsRejected() {
    assertFails(kafka(AssignedPartition.class), "it has no consumer group");
    assertFails(kafka(AssignedPartition.class, Map.of("group.id", "orders")), "seeks forward");
    kafkaFactory.getContainerProperties().setAssignmentCommitOption(AssignmentCommitOption.NEVER);
    assertFails(kafka(Guarded.class), "assignmentCommitOption is NEVER");
  }

  @Test
  void anAsynchronousListenerIsRejected() {
    assertFails(kafka(ReturnsAFuture.class).withPropertyValues(ORDERS), "receive is asynchronous");
    assertFails(kafka(OnAnotherThread.class), "receive is asynchronous");
  }

  @Test
  void aListenerInTwoGroupsIsRejected() {
    application = withoutAgent.withPropertyValues("baton.local=true");
    assertFails(
        kafka(TwoGroups.class).withPropertyValues("baton.groups.audit.enabled=true"),
        "it is assigned to two groups");
  }

  @Test
  void aGuardedListenerThatIsCreatedLateIsRejected() {
    kafka(Object.class)
        .run(context ->
            assertThatThrownBy(
                    () -> context.getAutowireCapableBeanFactory().createBean(Guarded.class))
                .hasStackTraceContaining("is created after the application has started"));
  }

  @Test
  void aGuardedMethodInAnUnknownContainerNeedsThatContainerToFollowTheRole() {
    JmsListenerContainerFactory<?> factory =
        endpoint -> new PauseTest.RecordingContainer("a", new Diary());
    ApplicationContextRunner unknown =
        application
            .withBean(
                "jmsListenerContainerFactory", JmsListenerContainerFactory.class, () -> factory)
            .withBean(InAnUnknownContainer.class);

    assertFails(unknown, "InAnUnknownContainer.receive: Baton cannot guard");
    assertStarts(unknown.withPropertyValues(ORDERS));
  }

  @Test
  void anAnnotationDoesNotOverrideAutoStartup() {
    kafka(Guarded.class)
        .withPropertyValues("test.auto-startup=false")
        .run(context -> {
          agent.activate();
          var registry = context.getBean(KafkaListenerEndpointRegistry.class);
          assertThat(Objects.requireNonNull(registry.getListenerContainer("orders")).isRunning())
              .isFalse();
          agent.passivate(Cause.RESIGNED);
        });
  }

  @Test
  void rabbitWithoutAcknowledgementsIsRejected() {
    assertFails(rabbit(AcknowledgeMode.NONE), "Listener \"orders\": its acknowledge mode is NONE");
    assertStarts(rabbit(AcknowledgeMode.MANUAL));
  }

  @Test
  void aRabbitQueueThatIsDeletedWithItsLastConsumerIsRejected() {
    assertFails(
        rabbit(AcknowledgeMode.AUTO)
            .withBean(Queue.class, () -> new Queue("incoming", true, false, true)),
        "auto-delete queue \"incoming\"");
  }

  @Test
  void aJmsModeThatAcknowledgesEarlyIsRejectedUnlessItIsTheDefault() {
    assertFails(
        jms(container -> container.setSessionAcknowledgeMode(Session.DUPS_OK_ACKNOWLEDGE)),
        "acknowledges messages that were not processed",
        "spring.jms.listener.session.transacted=true");
    jms(container -> {})
        .run(context ->
            assertThat(
                    context
                        .getBean(DefaultMessageListenerContainer.class)
                        .getSessionAcknowledgeMode())
                .isEqualTo(Session.CLIENT_ACKNOWLEDGE));
  }

  @Test
  void artemisPreAcknowledgeIsRejected() {
    try (var artemis = new ActiveMQConnectionFactory("tcp://127.0.0.1:0?preAcknowledge=true")) {
      assertFails(
          jms(container -> container.setConnectionFactory(new CachingConnectionFactory(artemis))),
          "has preAcknowledge set");
    }
  }

  @Test
  void aJmsTopicNeedsADurableSubscription() {
    assertFails(jms(container -> container.setPubSubDomain(true)), "is not durable");
    assertStarts(jms(container -> container.setSubscriptionDurable(true)));
  }

  @Test
  void aSimpleJmsContainerIsRejectedBecauseItKeepsPrefetchedMessages() {
    var container = new org.springframework.jms.listener.SimpleMessageListenerContainer();
    container.setConnectionFactory(unusable(ConnectionFactory.class));
    container.setDestinationName("incoming");
    container.setSessionTransacted(true);
    container.setConnectLazily(true);

    assertFails(named(container), "prefetched", "DefaultJmsListenerContainerFactory");
  }

  @Test
  void aListenerThatRunsOnEveryInstanceSkipsGuardedMethodsWhilePassive() {
    Diary diary = new Diary();
    AtomicReference<PauseTest.GuardedJob> job = new AtomicReference<>();
    MessageListener listener =
        message -> {
          job.get().run(() -> diary.add("writes"));
          diary.add("updates its cache");
        };
    DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
    container.setConnectionFactory(unusable(ConnectionFactory.class));
    container.setDestinationName("prices-of-a");
    container.setAutoStartup(false);
    container.setMessageListener(listener);

    application
        .withBean("prices", SmartLifecycle.class, () -> container)
        .withBean(PauseTest.GuardedJob.class)
        .withPropertyValues("baton.listeners.on-every-instance=prices")
        .run(context -> {
          job.set(context.getBean(PauseTest.GuardedJob.class));
          ((MessageListener) Objects.requireNonNull(container.getMessageListener()))
              .onMessage(unusable(Message.class));
        });

    assertThat(diary.lines()).containsExactly("updates its cache");
  }
}
