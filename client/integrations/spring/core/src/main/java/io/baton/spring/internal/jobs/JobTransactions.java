package io.baton.spring.internal.jobs;

import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.RunScope;
import io.baton.spring.internal.proxy.BeanTypes;
import java.lang.reflect.Method;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Rolls back the transaction of a job's method after any exception. Spring would commit after a
 * checked one, together with the due time, and the retry would then be skipped.
 *
 * <p>It also tells a run about its commits, so that only a job that writes is warned about retries.
 */
final class JobTransactions implements BeanPostProcessor, Ordered {
  private static final TransactionExecutionListener COMMITS =
      new TransactionExecutionListener() {
        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
          if (failure == null && !transaction.isReadOnly()) {
            RunScope.current().ifPresent(RunScope::onCommit);
          }
        }
      };

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager manager) {
      manager.addListener(COMMITS);
    }
    for (Method method : JobMethods.ofBean(bean).keySet()) {
      for (Object layer = bean;
          layer instanceof Advised proxy;
          layer = AopProxyUtils.getSingletonTarget(layer)) {
        addRollback(proxy, method, BeanTypes.behindProxy(bean));
      }
    }
    return bean;
  }

  /** Puts the advice right inside that of the method's transaction, if the proxy has that. */
  private static void addRollback(Advised proxy, Method job, Class<?> type) {
    Advisor[] chain = proxy.getAdvisors();
    for (int i = chain.length - 1; i >= 0; i--) {
      TransactionAttributeSource source =
          chain[i].getAdvice() instanceof TransactionInterceptor transactions
              ? transactions.getTransactionAttributeSource()
              : null;
      TransactionAttribute attribute =
          source == null ? null : source.getTransactionAttribute(job, type);
      if (attribute != null) {
        refuseCommitRules(job, attribute);
        MethodInterceptor advice = JobTransactions::invoke;
        proxy.addAdvisor(i + 1, new DefaultPointcutAdvisor(new OneMethod(job, type), advice));
      }
    }
  }

  private static void refuseCommitRules(Method job, TransactionAttribute attribute) {
    if (attribute instanceof RuleBasedTransactionAttribute rules
        && rules.getRollbackRules().stream().anyMatch(NoRollbackRuleAttribute.class::isInstance)) {
      throw new ConfigurationException(
          job.toString(),
          "has @RunOnce, but its transaction would commit a failed run, which a retry then skips",
          "Remove noRollbackFor or dontRollbackOn, and catch the exception in the method.");
    }
  }

  private static @Nullable Object invoke(MethodInvocation call) throws Throwable {
    try {
      return call.proceed();
    } catch (RuntimeException | Error unchecked) {
      throw unchecked;
    } catch (Throwable checked) {
      TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
      throw checked;
    }
  }

  private static final class OneMethod extends StaticMethodMatcherPointcut {
    private final Method job;
    private final Class<?> type;

    OneMethod(Method job, Class<?> type) {
      this.job = job;
      this.type = type;
    }

    @Override
    public boolean matches(Method method, Class<?> targetClass) {
      return AopUtils.getMostSpecificMethod(method, type).equals(job);
    }
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE - 3;
  }
}
