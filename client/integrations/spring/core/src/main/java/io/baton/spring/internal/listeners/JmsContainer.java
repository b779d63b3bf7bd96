package io.baton.spring.internal.listeners;

import io.baton.agent.runtime.BackgroundLog;
import io.baton.spring.internal.Invocations;
import io.baton.spring.internal.SafeCallbacks;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.util.ErrorHandler;

/**
 * Adapts the listener containers of Spring JMS. A broker counts every message that is rolled back
 * towards its redelivery limit, so a message that was received during a stop is still processed.
 */
final class JmsContainer implements ListenerContainer {
  private static final Logger LOG = LoggerFactory.getLogger(JmsContainer.class);

  private final AbstractMessageListenerContainer container;
  private final JmsSettings settings;
  private final List<Method> handlerMethods;
  private volatile boolean replacedAutoAcknowledge;

  JmsContainer(SmartLifecycle container) {
    this.container = (AbstractMessageListenerContainer) container;
    this.settings = new JmsSettings(this.container);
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
    Object listener = container.getMessageListener();
    if (listener != null) {
      List<Class<?>> types =
          Stream.<Class<?>>of(SessionAwareMessageListener.class, MessageListener.class)
              .filter(type -> type.isInstance(listener))
              .toList();
      container.setMessageListener(
          ListenerAdapters.proxy(listener, call -> deliver(call, gate), types));
    }
  }

  private @Nullable Object deliver(MethodInvocation call, DeliveryGate gate) throws Throwable {
    if (!call.getMethod().getName().equals("onMessage")) {
      return call.proceed();
    }
    try {
      gate.deliver(() -> Invocations.proceed(call));
      return null;
    } catch (Exception e) {
      if (replacedAutoAcknowledge
          && !(e instanceof DeliveryRefusedException)
          && call.getArguments()[0] instanceof Message message) {
        // The application expects AUTO_ACKNOWLEDGE, which does not redeliver a failed message.
        message.acknowledge();
      }
      throw e;
    }
  }

  @Override
  public void prepareForHandovers() {
    container.setAcceptMessagesWhileStopping(true);
    hideRefusalsFromErrorHandler();
    if (container.getConnectionFactory() instanceof CachingConnectionFactory caching) {
      // A cached consumer stays open after a stop, and keeps the messages that it has prefetched.
      caching.setCacheConsumers(false);
    }
    if (!settings.isTransacted()
        && container.getSessionAcknowledgeMode() == Session.AUTO_ACKNOWLEDGE) {
      container.setSessionAcknowledgeMode(Session.CLIENT_ACKNOWLEDGE);
      replacedAutoAcknowledge = true;
    }
  }

  private void hideRefusalsFromErrorHandler() {
    ErrorHandler handler = container.getErrorHandler();
    container.setErrorHandler(failure -> {
      if (failure instanceof DeliveryRefusedException) {
        return;
      }
      if (handler != null) {
        handler.handleError(failure);
      } else {
        BackgroundLog.submit(
            () -> LOG.warn("A JMS message listener failed, and it has no ErrorHandler", failure));
      }
    });
  }

  /**
   * Stops the container, and detects completion from its number of active consumers. The
   * container's stop callback is not used, because it is never called if a stop immediately follows
   * a restart.
   */
  @Override
  public BooleanSupplier stop() {
    if (!(container instanceof DefaultMessageListenerContainer polling)) {
      return ListenerContainer.super.stop();
    }
    boolean failed = polling.isRunning() && !SafeCallbacks.runAndLogFailure(polling::stop);
    return () -> failed || polling.getActiveConsumerCount() == 0;
  }

  @Override
  public Optional<Hazard> hazard() {
    return settings.hazard();
  }

  @Override
  public boolean isBroadcast() {
    return settings.isBroadcast();
  }
}
