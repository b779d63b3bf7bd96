package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.backoff.FixedBackOff;

/** Kafka listeners that receive one record at a time. */
final class KafkaRecordListenerTest extends KafkaListenerContract {
  private static final String TRANSACTIONS =
      "spring.kafka.producer.transaction-id-prefix=${test.destination}-${baton.member}-";

  private Consumer<ConcurrentMessageListenerContainer<Object, Object>> customization = any -> {};

  static class Plain {
    private final Inbox.Worker worker;

    Plain(Inbox.Worker worker) {
      this.worker = worker;
    }

    @KafkaListener(
        id = "orders",
        idIsGroup = false,
        topics = "${test.destination}",
        errorHandler = "${test.error-handler:}")
    void receive(String message) {
      worker.handle(message);
    }
  }

  static class Guarded extends Plain {
    Guarded(Inbox.Worker worker) {
      super(worker);
    }

    @Override
    @OnlyWhileActive
    void receive(String message) {
      super.receive(message);
    }
  }

  static class WithRetryTopics extends Plain {
    WithRetryTopics(Inbox.Worker worker) {
      super(worker);
    }

    @Override
    @RetryableTopic(attempts = "2")
    void receive(String message) {
      super.receive(message);
    }
  }

  @KafkaListener(topics = "${test.destination}")
  static class ClassLevel {
    private final Inbox.Worker worker;

    ClassLevel(Inbox.Worker worker) {
      this.worker = worker;
    }

    @KafkaHandler
    @OnlyWhileActive(orThrow = true)
    void receive(String message, Acknowledgment acknowledgment) {
      worker.handle(message);
      acknowledgment.acknowledge();
    }
  }

  /** A subclass, because Spring Boot finds the customizer by its type arguments. */
  final class Customizer
      implements ContainerCustomizer<
          Object, Object, ConcurrentMessageListenerContainer<Object, Object>> {
    @Override
    public void configure(ConcurrentMessageListenerContainer<Object, Object> container) {
      customization.accept(container);
    }
  }

  @Override
  Class<?> plainListener() {
    return Plain.class;
  }

  @Override
  Class<?> guardedListener() {
    return Guarded.class;
  }

  @Override
  void registerBrokerBeans(GenericApplicationContext beans) {
    super.registerBrokerBeans(beans);
    beans.registerBean(Customizer.class, Customizer::new);
  }

  @Test
  void aClassLevelListenerWithManualAcknowledgementStopsAfterTheMessageInHand() {
    assertCleanSwitchover(ClassLevel.class, "spring.kafka.listener.ack-mode=manual");
  }

  @Test
  void theDefaultErrorHandlerSkipsNothing() {
    customization = container -> container.setCommonErrorHandler(null);
    assertSuccessorGetsHeldMessage(Guarded.class, terminatedSession());
  }

  @Test
  void anErrorHandlerThatDoesNotSeekSeesNoRefusal() {
    DefaultErrorHandler handler = new DefaultErrorHandler(this::deadLetter, new FixedBackOff(0, 0));
    handler.setSeekAfterError(false);
    customization = container -> container.setCommonErrorHandler(handler);
    assertFencedMessageIsRetried(Guarded.class);
  }

  @Test
  void aRefusedRecordIsNotSentToARetryTopic() {
    assertSuccessorGetsHeldMessage(
        WithRetryTopics.class, terminatedSession(), "baton.while-active.listeners=orders");
    // A record that came through the retry topic would have arrived on another thread.
    assertThat(inbox.processed())
        .filteredOn(each -> each.member().equals("b"))
        .extracting(Inbox.Processed::thread)
        .containsOnly(inbox.processed().get(inbox.processed().size() - 1).thread());
  }

  @Test
  void theAfterRollbackProcessorSeesNoRefusal() {
    customization =
        container -> {
          container.setCommonErrorHandler(null);
          container.setAfterRollbackProcessor(
              new DefaultAfterRollbackProcessor<>(this::deadLetter, new FixedBackOff(0, 0)));
        };
    assertFencedMessageIsRetried(Guarded.class, TRANSACTIONS);
  }

  @Test
  void fixTxOffsetsDoesNotCommitTheRestOfThePoll() {
    customization = container -> container.getContainerProperties().setFixTxOffsets(true);
    assertCleanSwitchover(Guarded.class, "spring.kafka.listener.ack-mode=record");
  }
}
