package io.baton.jepsen.spring;

import io.baton.agent.Agent;
import io.baton.agent.Role;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;

/**
 * The control: an election without guards. It runs inside the example, whose starter is disabled,
 * and puts {@code if (!isLeader()) return;} in front of the job and the listeners. Nothing stops
 * the listeners, waits for running work, or fences a transaction.
 */
public final class UnguardedLeaderCheck
    implements BeanPostProcessor, EnvironmentAware, PriorityOrdered, SmartLifecycle {
  private Environment environment = new StandardEnvironment();
  private volatile @Nullable Agent agent;

  @Override
  public void setEnvironment(Environment environment) {
    this.environment = environment;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!name.equals("billingJob") && !name.endsWith("PaymentListener")) {
      return bean;
    }
    ProxyFactory proxy = new ProxyFactory(bean);
    proxy.addAdvice((MethodInterceptor) call -> isLeader() ? call.proceed() : null);
    return proxy.getProxy();
  }

  private boolean isLeader() {
    Agent current = agent;
    return current != null && current.group().role() == Role.ACTIVE;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void start() {
    Agent started =
        Agent.builder()
            .endpoints(environment.getRequiredProperty("baton.endpoints", String[].class))
            .group(environment.getRequiredProperty("baton.group"))
            .member(environment.getRequiredProperty("baton.member"))
            .start();
    started.group().ready();
    agent = started;
  }

  @Override
  public void stop() {
    Agent current = agent;
    if (current != null) {
      current.close();
    }
    agent = null;
  }

  @Override
  public boolean isRunning() {
    return agent != null;
  }
}
