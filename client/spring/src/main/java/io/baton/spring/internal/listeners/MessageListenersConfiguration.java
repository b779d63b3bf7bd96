package io.baton.spring.internal.listeners;

import org.springframework.context.annotation.Configuration;

/** The beans that keep message listeners from running on a passive instance. */
@Configuration(proxyBeanMethods = false)
public final class MessageListenersConfiguration {
  MessageListenersConfiguration() {}
}
