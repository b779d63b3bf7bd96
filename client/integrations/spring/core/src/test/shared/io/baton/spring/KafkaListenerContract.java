package io.baton.spring;

import io.baton.testing.Need;
import io.baton.testing.Requires;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** What Kafka's record and batch listeners have in common. */
@Requires(Need.KAFKA)
abstract class KafkaListenerContract extends BrokerListenerContract {
  /** The number of retries after a failure. */
  int retries = 0;

  @Override
  List<String> brokerProperties() {
    return List.of(
        "spring.kafka.bootstrap-servers=" + Servers.kafka().address(),
        "spring.kafka.consumer.group-id=" + destination,
        "spring.kafka.consumer.auto-offset-reset=earliest",
        "spring.kafka.listener.concurrency=${test.concurrency:1}");
  }

  @Override
  void registerBrokerBeans(GenericApplicationContext beans) {
    beans.registerBean(NewTopic.class, () -> new NewTopic(destination, 3, (short) 1));
    beans.registerBean(
        DefaultErrorHandler.class,
        () -> new DefaultErrorHandler(this::deadLetter, new FixedBackOff(0, retries)));
    KafkaListenerErrorHandler swallowing =
        (message, failure) -> inbox.deadLetters.add(String.valueOf(message.getPayload()));
    beans.registerBean("swallowing", KafkaListenerErrorHandler.class, () -> swallowing);
  }

  void deadLetter(ConsumerRecord<?, ?> record, Exception failure) {
    inbox.deadLetters.add(record.value() + ": " + failure.getCause());
  }

  @Override
  @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"})
  void send(ConfigurableApplicationContext context, List<String> messages) {
    KafkaTemplate<String, String> template = context.getBean(KafkaTemplate.class);
    Runnable sendAll = () -> messages.forEach(each -> template.send(destination, each, each));
    if (template.isTransactional()) {
      template.executeInTransaction(operations -> {
        sendAll.run();
        return true;
      });
    } else {
      sendAll.run();
      template.flush();
    }
  }

  @Override
  int backlog() {
    return 600;
  }

  @Override
  Lifecycle container(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(
        context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("orders"));
  }

  @Test
  void theListenersOwnErrorHandlerSeesNoRefusal() {
    assertFencedMessageIsRetried(guardedListener(), "test.error-handler=swallowing");
  }
}
