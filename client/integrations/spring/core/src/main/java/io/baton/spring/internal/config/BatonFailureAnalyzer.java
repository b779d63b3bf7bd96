package io.baton.spring.internal.config;

import io.baton.agent.Agent;
import io.baton.agent.lock.Locks;
import io.baton.spring.internal.ConfigurationException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Reports a configuration mistake as a description and an action, without a stack trace. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class BatonFailureAnalyzer implements FailureAnalyzer {
  private final Environment environment;

  BatonFailureAnalyzer(Environment environment) {
    this.environment = environment;
  }

  @Override
  public @Nullable FailureAnalysis analyze(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConfigurationException mistake) {
        return new FailureAnalysis(mistake.description(), mistake.fix(), mistake);
      }
      if (cause instanceof NoSuchBeanDefinitionException missing && isDisabledBean(missing)) {
        return new FailureAnalysis(
            "baton.enabled: is false, so the application has no Agent or Locks bean, but needs one",
            "To run without coordinators, remove baton.enabled and set baton.local=true.",
            missing);
      }
    }
    return null;
  }

  private boolean isDisabledBean(NoSuchBeanDefinitionException missing) {
    return !environment.getProperty("baton.enabled", Boolean.class, true)
        && (Agent.class.equals(missing.getBeanType()) || Locks.class.equals(missing.getBeanType()));
  }
}
