package io.baton.spring.internal.listeners;

import io.baton.spring.internal.listeners.ListenerContainer.Hazard;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.support.ResourceTransactionManager;

/** Checks whether the settings of a JMS container could lose messages at a handover. */
record JmsSettings(AbstractMessageListenerContainer container) {
  private static final int ARTEMIS_PRE_ACKNOWLEDGE = 100;

  Optional<Hazard> hazard() {
    if (isTopic() && !container.isSubscriptionDurable()) {
      return Hazard.of(
          "its topic subscription is not durable, so messages sent during a handover would be lost",
          "Use a queue, or a durable subscription that all instances share.");
    }
    if (!(container instanceof DefaultMessageListenerContainer)) {
      return Hazard.of(
          "a stopped "
              + container.getClass().getSimpleName()
              + " keeps its prefetched messages from the active instance",
          "Use a DefaultJmsListenerContainerFactory.");
    }
    if (isPreAcknowledged(container.getConnectionFactory())) {
      return Hazard.of(
          "its connection factory has preAcknowledge set, so the broker discards messages before"
              + " they are processed",
          "Remove preAcknowledge from the broker URL or the connection factory.");
    }
    if (!isTransacted() && acknowledgesEarly(container.getSessionAcknowledgeMode())) {
      return Hazard.of(
          "its sessions are not transacted, and their acknowledge mode ("
              + container.getSessionAcknowledgeMode()
              + ") acknowledges messages that were not processed",
          "Set spring.jms.listener.session.transacted=true, or use the acknowledge mode CLIENT.");
    }
    return Optional.empty();
  }

  /**
   * Returns whether the mode acknowledges a message too early for a safe handover. The number of
   * Artemis's PRE_ACKNOWLEDGE mode counts only with Artemis, because other providers use the same
   * number for safe modes.
   */
  private boolean acknowledgesEarly(int mode) {
    return mode == Session.AUTO_ACKNOWLEDGE
        || mode == Session.DUPS_OK_ACKNOWLEDGE
        || (mode == ARTEMIS_PRE_ACKNOWLEDGE
            && artemisLocator(container.getConnectionFactory()).isPresent());
  }

  private static boolean isPreAcknowledged(@Nullable ConnectionFactory factory) {
    return artemisLocator(factory)
        .map(locator -> PrivateFields.find(locator, "config").orElse(locator))
        .flatMap(config -> PrivateFields.find(config, "preAcknowledge"))
        .filter(Boolean.TRUE::equals)
        .isPresent();
  }

  /**
   * Returns the Artemis server locator behind the factory, after unwrapping Spring's connection
   * factory wrappers and pooled-jms.
   */
  private static Optional<Object> artemisLocator(@Nullable Object factory) {
    if (factory == null) {
      return Optional.empty();
    }
    return PrivateFields.find(factory, "serverLocator")
        .or(() ->
            PrivateFields.find(factory, "targetConnectionFactory")
                .or(() -> PrivateFields.find(factory, "connectionFactory"))
                .flatMap(JmsSettings::artemisLocator));
  }

  /**
   * Returns whether messages are received in a transaction. A transaction manager that manages only
   * another resource, such as a database, does not count.
   */
  boolean isTransacted() {
    return container.isSessionTransacted()
        || PrivateFields.find(container, "transactionManager")
            .filter(manager ->
                manager instanceof JmsTransactionManager
                    || !(manager instanceof ResourceTransactionManager))
            .isPresent();
  }

  boolean isBroadcast() {
    return isTopic() && !container.isSubscriptionDurable() && !container.isSubscriptionShared();
  }

  private boolean isTopic() {
    return container.isPubSubDomain() || container.getDestination() instanceof Topic;
  }
}
