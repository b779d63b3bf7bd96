package io.baton.spring.internal.fence;

import io.baton.fence.internal.FenceLock;
import io.baton.fence.internal.FencedTransaction;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FenceScope;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;

/**
 * Replaces the {@linkplain DataSourceSelection selected} {@code DataSource} beans with proxies that
 * hand out fenced connections. A proxy keeps the bean's class if it can, because applications
 * inject types such as {@code HikariDataSource}. Of a scoped bean, each object gets a proxy.
 */
final class FencedDataSources implements BeanPostProcessor, PriorityOrdered {
  private static final String REFRESH_SCOPE = "refresh";

  private final ConfigurableListableBeanFactory beans;
  private final DataSourceSelection selection;
  private final Supplier<ConfiguredGroups> groups;
  private final boolean createTable;
  private final Map<String, DatabaseFences> wrapped = new ConcurrentHashMap<>();

  FencedDataSources(
      ConfigurableListableBeanFactory beans,
      DataSourceSelection selection,
      Supplier<ConfiguredGroups> groups,
      boolean createTable) {
    this.beans = beans;
    this.selection = selection;
    this.groups = groups;
    this.createTable = createTable;
  }

  /**
   * Orders this post-processor first, so that it also wraps a data source that another
   * post-processor depends on.
   */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE + 10;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String definition) {
    if (!(bean instanceof DataSource database) || isScopedProxy(definition)) {
      return bean;
    }
    String name =
        ScopedProxyUtils.isScopedTarget(definition)
            ? ScopedProxyUtils.getOriginalBeanName(definition)
            : definition;
    if (!selection.names().contains(name)) {
      return bean;
    }
    DatabaseFences fences = new DatabaseFences(name, database, groups, createTable);
    wrapped.put(name, fences);
    ProxyFactory factory = new ProxyFactory(bean);
    factory.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
    MethodInterceptor fencing = call -> intercept(call, fences);
    factory.addAdvice(fencing);
    return factory.getProxy(beans.getBeanClassLoader());
  }

  private static @Nullable Object intercept(MethodInvocation call, DatabaseFences fences)
      throws Throwable {
    Object[] arguments = call.getArguments();
    if (arguments.length == 1 && DatabaseFences.class.equals(arguments[0])) {
      return call.getMethod().getName().equals("unwrap") ? fences : true;
    }
    if (call.getMethod().getReturnType() != Connection.class || fences.isFencedByTargets()) {
      return call.proceed();
    }
    // The claim comes first, so that it needs no second connection, and precedes any snapshot.
    fences.claimUnlessClaimed(FenceScope.allTokens());
    Supplier<List<FenceLock>> locks =
        () ->
            FenceScope.allTokens().stream()
                .<FenceLock>map(token -> new GrantLock(fences, token))
                .toList();
    return call.proceed() instanceof Connection connection
        ? new FencedTransaction(connection, locks).connection()
        : null;
  }

  private boolean isScopedProxy(String name) {
    return beans.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name));
  }

  /**
   * Returns the present fences of the named beans, and creates lazy and refreshed ones. It omits a
   * bean of a request or a session, whose epochs are claimed when it is used.
   */
  List<DatabaseFences> fencesOf(List<String> names) {
    return names.stream().map(this::fencesOf).filter(Objects::nonNull).toList();
  }

  private @Nullable DatabaseFences fencesOf(String name) {
    String target = ScopedProxyUtils.getTargetBeanName(name);
    if (isScopedProxy(name)) {
      return REFRESH_SCOPE.equals(beans.getBeanDefinition(target).getScope())
          ? DatabaseFences.behind((DataSource) beans.getBean(target)).orElse(null)
          : null;
    }
    return wrapped.get(name);
  }

  /** Throws if the application has a data source that should be fenced, but is not. */
  void requireAllFenced() {
    for (String name : selection.names()) {
      if (!isScopedProxy(name) && !wrapped.containsKey(name)) {
        throw unfenced(name, "was created outside of this context's post-processing");
      }
    }
    if (selection.includesAll()
        && beans.getParentBeanFactory() instanceof ListableBeanFactory parent) {
      BeanFactoryUtils.beansOfTypeIncludingAncestors(parent, DataSource.class, false, false)
          .forEach((name, inherited) -> {
            if (!beans.containsLocalBean(name) && DatabaseFences.behind(inherited).isEmpty()) {
              throw unfenced(name, "belongs to a parent context");
            }
          });
    }
  }

  private static ConfigurationException unfenced(String name, String reason) {
    return new ConfigurationException(
        "baton.fence.enabled",
        "the DataSource bean \"" + name + "\" cannot be fenced, because it " + reason,
        "Declare it with a @Bean method in the context of Baton's starter. If guarded work does not"
            + " write to it, list the others in baton.fence.data-sources."
            + JdbcFencing.OPT_OUT);
  }

  DataSourceSelection selection() {
    return selection;
  }
}
