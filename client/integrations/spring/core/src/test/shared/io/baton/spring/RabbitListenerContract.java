package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.api.RabbitListenerErrorHandler;
import org.springframework.amqp.rabbit.retry.MessageRecoverer;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.messaging.handler.annotation.Header;

/** What RabbitMQ's simple and direct containers have in common. */
@Requires(Need.RABBITMQ)
abstract class RabbitListenerContract extends BrokerListenerContract {
  /** Longer than the 5 s after which a stopping container gives up on its listener. */
  private static final Duration LONG_MESSAGE = Duration.ofSeconds(7);

  private Duration messageInHand = Duration.ZERO;

  @Retention(RetentionPolicy.RUNTIME)
  @RabbitListener(
      id = "orders",
      queues = "${test.destination}",
      concurrency = "${test.concurrency:1}",
      errorHandler = "${test.error-handler:}",
      returnExceptions = "${test.return-exceptions:false}")
  @interface OrdersListener {}

  record Plain(Inbox.Worker worker) {
    @OrdersListener
    void receive(String message) {
      worker.handle(message);
    }
  }

  static class Guarded {
    private final Inbox.Worker worker;

    Guarded(Inbox.Worker worker) {
      this.worker = worker;
    }

    @OrdersListener
    @OnlyWhileActive
    void receive(String message) {
      worker.handle(message);
    }
  }

  @RabbitListener(queues = "${test.destination}", ackMode = "MANUAL")
  static class ClassLevel {
    private final Inbox.Worker worker;

    ClassLevel(Inbox.Worker worker) {
      this.worker = worker;
    }

    @RabbitHandler
    @OnlyWhileActive
    void receive(String message, Channel channel, @Header(AmqpHeaders.DELIVERY_TAG) long tag)
        throws IOException {
      worker.handle(message);
      channel.basicAck(tag, false);
    }
  }

  /** The value of {@code spring.rabbitmq.listener.type}. */
  abstract String type();

  @Override
  Class<?> plainListener() {
    return Plain.class;
  }

  @Override
  Class<?> guardedListener() {
    return Guarded.class;
  }

  /** Spring Boot 3 counts attempts, and Spring Boot 4 counts retries. */
  @Override
  List<String> brokerProperties() {
    String prefix = "spring.rabbitmq.listener." + type();
    return List.of(
        "spring.rabbitmq.host=127.0.0.1",
        "spring.rabbitmq.port=" + Servers.rabbitMq().port(),
        "spring.rabbitmq.listener.type=" + type(),
        prefix + ".default-requeue-rejected=false",
        prefix + ".retry.enabled=${test.retry:true}",
        prefix + ".retry.max-attempts=1",
        prefix + ".retry.max-retries=0");
  }

  @Override
  void registerBrokerBeans(GenericApplicationContext beans) {
    beans.registerBean(Queue.class, () -> new Queue(destination));
    MessageRecoverer recoverer =
        (message, failure) ->
            inbox.deadLetters.add(new String(message.getBody(), StandardCharsets.UTF_8));
    beans.registerBean(MessageRecoverer.class, () -> recoverer);
    RabbitListenerErrorHandler swallowing =
        (message, channel, converted, failure) -> inbox.deadLetters.add(message.toString());
    beans.registerBean("swallowing", RabbitListenerErrorHandler.class, () -> swallowing);
  }

  /** The reply address is a queue that does not exist, so the broker drops replies. */
  @Override
  void send(ConfigurableApplicationContext context, List<String> messages) {
    RabbitTemplate template = context.getBean(RabbitTemplate.class);
    for (String each : messages) {
      template.convertAndSend(
          destination,
          (Object) each,
          message -> {
            message.getMessageProperties().setReplyTo(destination + "-replies");
            return message;
          });
    }
  }

  @Override
  int backlog() {
    return 300;
  }

  @Override
  Lifecycle container(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(
        context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainer("orders"));
  }

  @Override
  void whileHandoverWaits() {
    await().during(messageInHand).until(() -> !instances.cluster.active(GROUP).contains("b"));
  }

  @Test
  void aLongMessageIsNotCutOffByTheContainersShutdownTimeout() {
    messageInHand = LONG_MESSAGE;
    assertCleanSwitchover(Guarded.class);
  }

  @Test
  void aClassLevelListenerWithManualAcknowledgementKeepsARefusedMessage() {
    assertSuccessorGetsHeldMessage(ClassLevel.class, terminatedSession());
  }

  @Test
  void aRefusedMessageIsRequeuedAlthoughRejectedMessagesAreNot() {
    assertFencedMessageIsRetried(Guarded.class, "test.retry=false");
  }

  @Test
  void theListenersOwnErrorHandlerSeesNoRefusal() {
    assertFencedMessageIsRetried(Guarded.class, "test.error-handler=swallowing");
  }

  @Test
  void aRefusalIsNotReturnedAsAReply() {
    assertFencedMessageIsRetried(Guarded.class, "test.return-exceptions=true");
    assertThat(inbox.messages()).containsOnlyOnce(HELD);
  }
}
