package io.baton.spring.internal.listeners;

import io.baton.spring.internal.ConfigurationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether a listener that could lose messages fails startup, or only gets a warning. */
record MessageLossPolicy(boolean allowed) {
  static final String PROPERTY = "baton.listeners.allow-message-loss";

  private static final Logger LOG = LoggerFactory.getLogger(MessageLossPolicy.class);

  void report(String listener, String problem, String fix) {
    if (!allowed) {
      throw new ConfigurationException(
          listener, problem, fix + " If losing messages is acceptable, set " + PROPERTY + "=true.");
    }
    LOG.warn("{} can lose messages: {}. {}", listener, problem, fix);
  }
}
