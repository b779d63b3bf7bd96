package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Need;
import io.baton.testing.Requires;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;

/** JMS listeners on an Artemis queue. */
@Requires(Need.ARTEMIS)
final class JmsListenerTest extends BrokerListenerContract {
  /** Spring's own defaults: AUTO_ACKNOWLEDGE, on Spring Boot's caching connection factory. */
  private static final String BARE_FACTORY = "test.factory=bare";

  @Retention(RetentionPolicy.RUNTIME)
  @JmsListener(
      id = "orders",
      destination = "${test.destination}",
      concurrency = "${test.concurrency:1}",
      containerFactory = "${test.factory:jmsListenerContainerFactory}")
  @interface OrdersListener {}

  static class Plain {
    private final Inbox inbox;
    private final Inbox.Worker worker;

    Plain(Inbox inbox, Inbox.Worker worker) {
      this.inbox = inbox;
      this.worker = worker;
    }

    @OrdersListener
    void receive(TextMessage message) throws JMSException {
      if (message.getIntProperty("JMSXDeliveryCount") > 1) {
        inbox.redelivered.add(message.getText());
      }
      worker.handle(message.getText());
    }
  }

  static class Guarded extends Plain {
    Guarded(Inbox inbox, Inbox.Worker worker) {
      super(inbox, worker);
    }

    @Override
    @OrdersListener
    @OnlyWhileActive
    void receive(TextMessage message) throws JMSException {
      super.receive(message);
    }
  }

  /** Spring Boot does not give JMS listeners virtual threads by itself. */
  final class FactoryCustomizer implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (bean instanceof DefaultJmsListenerContainerFactory factory) {
        factory.setErrorHandler(failure -> inbox.deadLetters.add(failure.toString()));
        if (virtualThreads) {
          factory.setTaskExecutor(new VirtualThreadTaskExecutor());
        }
      }
      return bean;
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
  List<String> brokerProperties() {
    return List.of(
        "spring.artemis.broker-url=" + Servers.artemis().url(),
        "spring.jms.template.delivery-mode=non_persistent");
  }

  @Override
  void registerBrokerBeans(GenericApplicationContext beans) {
    beans.registerBean(FactoryCustomizer.class, FactoryCustomizer::new);
    beans.registerBean(
        "bare",
        DefaultJmsListenerContainerFactory.class,
        () -> {
          DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
          factory.setConnectionFactory(beans.getBean(ConnectionFactory.class));
          return factory;
        });
  }

  @Override
  void send(ConfigurableApplicationContext context, List<String> messages) {
    JmsTemplate template = context.getBean(JmsTemplate.class);
    messages.forEach(message -> template.convertAndSend(destination, message));
  }

  @Override
  int backlog() {
    return 100;
  }

  @Override
  Lifecycle container(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(
        context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("orders"));
  }

  @Test
  void aCachedConsumerDoesNotKeepItsPrefetchedMessages() {
    assertCleanSwitchover(Guarded.class, BARE_FACTORY);
  }

  @Test
  void autoAcknowledgeKeepsARefusedMessage() {
    assertSuccessorGetsHeldMessage(Guarded.class, terminatedSession(), BARE_FACTORY);
    // With CLIENT_ACKNOWLEDGE, Artemis also counts the next prefetched message as delivered.
    assertThat(inbox.redelivered).contains(HELD).isSubsetOf(HELD, "m11");
  }

  @Test
  void autoAcknowledgeStillDoesNotRedeliverABadMessage() {
    inbox.hold("bad", terminatedSession());
    inbox.release();

    send(start("a", Guarded.class, BARE_FACTORY), List.of("bad", "good"));

    inbox.awaitAll(List.of("good"));
    assertThat(inbox.messages()).containsExactly("good");
    assertThat(inbox.deadLetters).hasSize(1);
  }
}
